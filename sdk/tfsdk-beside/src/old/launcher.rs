//! Ties the old process to this one, so that it ends even if this one is killed.
//!
//! This program starts itself as a launcher. On Linux the launcher asks the kernel to kill it with its parent, and
//! becomes the old provider. Elsewhere it stays, and kills the old provider when its standard input is closed.

use std::io;
use std::path::{Path, PathBuf};
use std::process::{Command, ExitCode, ExitStatus, Stdio};

const FLAG: &str = "--launch-old-provider";

pub(crate) fn own_path() -> PathBuf {
    // On Linux `current_exe` reads `/proc`, which a chroot may lack.
    let first_argument = || std::env::args_os().next().unwrap_or_default().into();
    std::env::current_exe().unwrap_or_else(|_| first_argument())
}

/// Starts the launcher of `executable`. It must be spawned by a thread that outlives it.
pub(super) fn command(executable: &Path) -> Command {
    let mut command = Command::new(own_path());
    command
        .arg(FLAG)
        .arg(std::process::id().to_string())
        .arg(executable);
    command.stdin(Stdio::piped());
    command
}

/// Runs the old provider if this process was started as its launcher, and otherwise returns `None`.
pub fn launch_if_asked() -> Option<ExitCode> {
    let mut arguments = std::env::args_os().skip(1);
    arguments.next().filter(|first| first == FLAG)?;
    let parent = arguments.next()?.to_str()?.parse().ok()?;
    let mut command = Command::new(arguments.next()?);
    command.stdin(Stdio::null());
    let outcome = replace_self(&mut command, parent).and_then(|()| supervise(command, io::stdin()));
    Some(match outcome {
        Ok(status) => ExitCode::from(
            status
                .code()
                .and_then(|code| u8::try_from(code).ok())
                .unwrap_or(1),
        ),
        Err(error) => {
            // The parent reports this line in place of the handshake.
            println!("{FAILED}{error}");
            ExitCode::FAILURE
        }
    })
}

/// The start of the line by which the launcher reports that the executable cannot run.
pub(super) const FAILED: &str = "cannot launch: ";

/// Returns `Ok` if the system cannot tie a process to its parent.
#[cfg(target_os = "linux")]
fn replace_self(command: &mut Command, parent: u32) -> io::Result<()> {
    use rustix::process::{Signal, set_parent_process_death_signal};
    use std::os::unix::process::{CommandExt as _, parent_id};
    match set_parent_process_death_signal(Some(Signal::KILL)) {
        Ok(()) if parent_id() == parent => Err(command.exec()),
        Ok(()) => Err(io::Error::other("the provider has ended")),
        Err(_) => Ok(()),
    }
}

#[cfg(not(target_os = "linux"))]
fn replace_self(_: &mut Command, _: u32) -> io::Result<()> {
    Ok(())
}

/// Runs `command` until it ends or `lifeline` is closed.
fn supervise(
    command: Command,
    mut lifeline: impl io::Read + Send + 'static,
) -> io::Result<ExitStatus> {
    let runtime = tokio::runtime::Builder::new_current_thread()
        .enable_all()
        .build()?;
    let outcome = runtime.block_on(async {
        let mut child = tokio::process::Command::from(command).spawn()?;
        // Ctrl-C reaches the whole process group, and is Terraform's business.
        tokio::spawn(tokio::signal::ctrl_c());
        let closed = tokio::task::spawn_blocking(move || io::copy(&mut lifeline, &mut io::sink()));
        tokio::select! {
            status = child.wait() => return status,
            _ = closed => child.start_kill()?,
        }
        child.wait().await
    });
    runtime.shutdown_background();
    outcome
}

#[cfg(test)]
#[cfg(unix)]
mod tests {
    use super::{Command, io, supervise};
    use std::os::unix::process::ExitStatusExt as _;

    fn shell(script: &str) -> Command {
        let mut command = Command::new("sh");
        command.args(["-c", script]);
        command
    }

    #[test]
    fn a_supervised_process_ends_by_itself_or_with_the_lifeline() {
        let (open, _writer) = io::pipe().expect("a pipe");
        assert_eq!(
            supervise(shell("exit 3"), open).expect("it runs").code(),
            Some(3)
        );
        let killed = supervise(shell("exec sleep 600"), io::empty()).expect("it runs");
        assert_eq!(killed.signal(), Some(9));
    }
}
