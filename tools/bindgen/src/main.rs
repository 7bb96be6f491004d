//! `synod-bindgen OUT_DIR MODULE.wasm...`: writes each module with its JavaScript and TypeScript into a folder.

use std::env::args_os;
use std::error::Error;
use std::path::PathBuf;
use wasm_bindgen_cli_support::Bindgen;

fn main() -> Result<(), Box<dyn Error>> {
    let mut arguments = args_os().skip(1).map(PathBuf::from);
    let out_dir = arguments.next().ok_or("which folder to write into?")?;
    for module in arguments {
        Bindgen::new()
            .web(true)?
            .input_path(&module)
            .remove_name_section(true)
            .demangle(false) // the names are removed anyway
            .remove_producers_section(true)
            .typescript(true)
            .omit_default_module_path(false) // so that JavaScript finds the module beside itself
            .generate(&out_dir)?;
    }
    Ok(())
}
