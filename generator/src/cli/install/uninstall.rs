//! `gen uninstall`: removes the packages that `gen install` wrote from the filesystem mirrors.

use super::address::Address;
use super::mirror::Mirror;
use crate::cli::arguments::Format;
use crate::cli::{DONE, report};
use crate::files::Problem;
use std::path::PathBuf;

#[derive(Debug, clap::Args)]
#[command(
    after_help = "The project's lock stays, so a later `gen install` keeps names and versions.\n\n\
    Example:\n  gen uninstall acme/prefect"
)]
pub struct Arguments {
    /// The provider's source address, as in `required_providers`
    source: String,

    /// The filesystem mirror to remove it from [default: those in the home folder]
    #[arg(long, value_name = "FOLDER")]
    mirror: Option<PathBuf>,
}

pub fn run(arguments: &Arguments) -> u8 {
    uninstall(arguments).map_or_else(|problem| report::problem(&problem, Format::Text), |()| DONE)
}

fn uninstall(arguments: &Arguments) -> Result<(), Problem> {
    let address = Address::parse(&arguments.source)?;
    let mut text = String::new();
    for mirror in Mirror::all(arguments.mirror.as_deref()) {
        let root = mirror.root().display();
        let versions = mirror.uninstall(&address).map_err(|error| Problem {
            sentence: format!("cannot remove `{address}` from `{root}`: {error}"),
            help: "check the folder's permissions".to_owned(),
        })?;
        text.extend(
            versions
                .iter()
                .map(|version| format!("removed {address} {version} from {root}\n")),
        );
    }
    if text.is_empty() {
        text = format!(
            "`gen install` has written no package of `{address}` there; `--mirror` names another folder\n"
        );
    }
    report::err(&crate::diagnostic::harmless(&text));
    Ok(())
}
