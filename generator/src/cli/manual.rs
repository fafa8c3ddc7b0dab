//! `gen man`: prints or writes the man pages.

use super::arguments::Format;
use super::{DONE, report};
use crate::files::Problem;
use std::path::PathBuf;

#[derive(Debug, clap::Args)]
#[command(after_help = "Examples:\n  gen man | man -l -\n  gen man --out ~/.local/share/man/man1")]
pub struct Arguments {
    /// Write gen.1 and a page for each command into this folder [default: print gen.1]
    #[arg(long, value_name = "FOLDER")]
    out: Option<PathBuf>,
}

pub fn run(arguments: &Arguments) -> u8 {
    let command = super::command();
    let Some(folder) = &arguments.out else {
        // A closed pipe is no error.
        let _ = clap_mangen::Man::new(command).render(&mut std::io::stdout().lock());
        return DONE;
    };
    match std::fs::create_dir_all(folder).and_then(|()| clap_mangen::generate_to(command, folder)) {
        Ok(()) => DONE,
        Err(error) => {
            let sentence = format!("cannot write into `{}`: {error}", folder.display());
            report::problem(
                &Problem {
                    sentence,
                    help: "check the path and its permissions".to_owned(),
                },
                Format::Text,
            )
        }
    }
}
