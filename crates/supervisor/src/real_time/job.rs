//! All processes of one node on Windows: a job object.

use std::process::{Child, Command};
use std::{io, os::windows::io::AsRawHandle};
use win32job::{ExtendedLimitInfo, Job};

/// Windows kills the processes when the job's handle closes, also if this process is killed.
pub struct Group {
    _job: Job,
}

impl Group {
    pub fn spawn(command: &mut Command) -> io::Result<(Self, Child)> {
        let mut limits = ExtendedLimitInfo::new();
        limits.limit_kill_on_job_close();
        let job = Job::create_with_limit_info(&limits).map_err(io::Error::other)?;
        let mut child = command.spawn()?;
        if let Err(error) = job.assign_process(child.as_raw_handle() as isize) {
            child.kill()?;
            return Err(io::Error::other(error));
        }
        Ok((Self { _job: job }, child))
    }
}
