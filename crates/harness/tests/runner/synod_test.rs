//! `synod test` as a program of its own, which compiles in seconds.

use std::process::ExitCode;
use synod_harness::Exit;

fn main() -> ExitCode {
    let exit = match synod_harness::command().try_get_matches() {
        Ok(arguments) => synod_harness::test(
            &arguments,
            &|_, line| println!("{}", line.replace(char::is_control, " ")),
            None,
        ),
        Err(error) => {
            println!("{error}");
            if error.use_stderr() { Exit::BadArguments } else { Exit::Valid }
        }
    };
    ExitCode::from(exit as u8)
}
