//! Signs the checksums of a release, with gpg or with the author's script. Registries require a detached signature that
//! is not ASCII-armored.

use crate::files::Problem;
use std::io::{self, Write as _};
use std::path::Path;
use std::process::Command;
use std::process::{Output, Stdio};

pub enum Signer<'a> {
    /// With this key.
    Gpg(&'a str),
    Script(&'a Path),
}

impl Signer<'_> {
    pub fn sign(&self, file: &Path, signature: &Path) -> Result<(), Problem> {
        let (program, outcome, help) = match self {
            Self::Gpg(key) => (
                "gpg".to_owned(),
                gpg(key, file, signature),
                "install gpg, check the key with `gpg --list-secret-keys`, and set GPG_PASSPHRASE if it has one",
            ),
            Self::Script(script) => (
                script.display().to_string(),
                Command::new("bash")
                    .args([*script, file, signature])
                    .output(),
                "the script must sign the file of its first argument into that of its second",
            ),
        };
        let what = match outcome {
            Err(error) => format!("cannot be run: {error}"),
            Ok(output) if !output.status.success() => {
                format!(
                    "has failed: {}",
                    String::from_utf8_lossy(&output.stderr).trim()
                )
            }
            Ok(_) if signature.metadata().is_ok_and(|one| one.len() > 0) => return Ok(()),
            Ok(_) => "has written no signature".to_owned(),
        };
        Err(Problem {
            sentence: format!("`{program}` {what}"),
            help: format!("{help}; nothing was written"),
        })
    }
}

fn gpg(key: &str, file: &Path, signature: &Path) -> io::Result<Output> {
    let mut gpg = Command::new("gpg");
    gpg.args([
        "--batch",
        "--yes",
        "--no-armor",
        "--no-textmode",
        "--local-user",
        key,
    ]);
    // A signature has its time, which is all that could differ between two runs.
    if let Ok(time) = std::env::var("SOURCE_DATE_EPOCH") {
        gpg.args(["--faked-system-time", &format!("{time}!")]);
    }
    // Without the variable, gpg's agent asks. A command line would show the passphrase to other users.
    let passphrase = std::env::var("GPG_PASSPHRASE").ok();
    if passphrase.is_some() {
        gpg.args(["--pinentry-mode", "loopback", "--passphrase-fd", "0"]);
    }
    gpg.arg("--output")
        .arg(signature)
        .args(["--detach-sign", "--"])
        .arg(file);
    let mut child = gpg
        .stdin(Stdio::piped())
        .stdout(Stdio::null())
        .stderr(Stdio::piped())
        .spawn()?;
    if let (Some(mut input), Some(passphrase)) = (child.stdin.take(), passphrase) {
        // If gpg has ended already, its own error is the better one.
        let _ = writeln!(input, "{passphrase}");
    }
    child.wait_with_output()
}
