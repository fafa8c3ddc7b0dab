//! Signs the checksums of a release, with gpg or with the author's script. Registries require a detached signature that
//! is not ASCII-armored.

use super::openpgp::{self, Content};
use crate::cli::install::Address;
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

/// What registries make of a signature.
pub struct Verdict {
    pub is_signed: bool,
    pub warning: Option<Problem>,
}

/// Fails for OpenPGP data that no registry takes. Another format may serve a mirror.
pub fn judge(signature: &[u8], address: &Address) -> Result<Verdict, Problem> {
    const DETACHED: &str = "sign as `gpg --no-armor --detach-sign` does";
    let problem = |sentence: &str, help: &str| Problem {
        sentence: sentence.to_owned(),
        help: help.to_owned(),
    };
    let refuse = |sentence| {
        Err(problem(
            sentence,
            &format!("{DETACHED}; nothing was written"),
        ))
    };
    let content = openpgp::content(signature);
    let warning = match content {
        Content::Armored => {
            return refuse("the signature is ASCII-armored, so Terraform cannot verify it");
        }
        Content::OtherPacket => return refuse("the signature is not a whole, detached one"),
        Content::NotOpenPgp => Some(problem(
            "the signature is not OpenPGP, so no registry takes it",
            DETACHED,
        )),
        Content::Elliptic if address.may_be_in_terraform_registry() => Some(problem(
            "the signing key is elliptic, and the Terraform Registry takes only RSA and DSA keys",
            "to publish there, sign with an RSA key",
        )),
        Content::Elliptic | Content::RsaOrDsa => None,
    };
    Ok(Verdict {
        is_signed: content != Content::NotOpenPgp,
        warning,
    })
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
