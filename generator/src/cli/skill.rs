//! `gen skill`: writes the manual's page on reviews as a skill for coding assistants, by the Agent Skills specification.

use super::arguments::Format;
use super::guide::{self, Topic};
use super::{DONE, report, whole_file};
use crate::files::Problem;
use crate::report::one_line;
use std::path::{Path, PathBuf};

/// The specification wants the folder to have the skill's name.
const NAME: &str = "terraform-provider-from-openapi";
const DESCRIPTION: &str = "Makes a Terraform or OpenTofu provider from an OpenAPI or Swagger document with the gen \
    command, and reviews and corrects it. Use when asked to make, generate, review, correct or regenerate a provider \
    from an API document, or to edit its mapping.yaml.";
const MARKER: &str =
    "<!-- Written by `gen skill`, which replaces this file while it has this line. -->";

const EXAMPLES: &str = "\
Examples:
  gen skill                        # then ask your assistant: \"make a provider from openapi.yaml\"
  gen skill --out .claude/skills   # for an assistant that looks elsewhere";

#[derive(Debug, clap::Args)]
#[command(after_help = EXAMPLES)]
pub struct Arguments {
    /// The folder in which the assistant looks for skills
    #[arg(long, value_name = "FOLDER", default_value = ".agents/skills")]
    out: PathBuf,
}

pub fn run(arguments: &Arguments) -> u8 {
    let folder = arguments.out.join(NAME);
    let path = folder.join("SKILL.md");
    if let Err(problem) = write(&folder, &path) {
        return report::problem(&problem, Format::Text);
    }
    report::out(&format!(
        "{}: written\n",
        one_line(&path.display().to_string())
    ));
    DONE
}

fn write(folder: &Path, path: &Path) -> Result<(), Problem> {
    let is_ours = || std::fs::read_to_string(path).is_ok_and(|text| text.contains(MARKER));
    if path.symlink_metadata().is_ok() && !is_ours() {
        return Err(Problem {
            sentence: format!(
                "`{}` exists, and `gen skill` did not write it",
                path.display()
            ),
            help: "remove it, or choose another folder with `--out`".to_owned(),
        });
    }
    let created = std::fs::create_dir_all(folder);
    created
        .map_err(|error| format!("`{}` cannot be created: {error}", folder.display()))
        .and_then(|()| whole_file::write(path, text()))
        .map_err(|sentence| Problem {
            sentence,
            help: "choose another folder with `--out`".to_owned(),
        })
}

fn text() -> String {
    let version = env!("CARGO_PKG_VERSION");
    format!(
        "---\nname: {NAME}\ndescription: {DESCRIPTION}\n---\n\n{MARKER}\n\n\
        These instructions are for `gen` {version}. If `gen --version` differs, follow `gen guide review` instead.\n\n{}",
        guide::text(Topic::Review)
    )
}
