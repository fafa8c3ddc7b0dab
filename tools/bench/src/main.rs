//! The benchmarks that `scripts/README.md` lists: `cargo run --release --package bench -- PART...`.
//!
//! Each part measures its baseline in the same run. For `generation` and `lifecycle` that is another commit, whose programs
//! are in the folder `BASELINE`; for `build`, it is the checkout `BASELINE_SOURCES`.
//!
//! | Question | Modules |
//! | --- | --- |
//! | How does generation do on real and on growing documents? | `corpus`, `growth` |
//! | How long does each command take? | `commands` |
//! | How long does the live test take? | `live` |
//! | What does a provider cost under Terraform? | `workspace`, `share`, `takeover` |
//! | Which server responds to it? | `api` |
//! | Which programs are compared, and how is one measured? | `build`, `baseline`, `process` |

mod api;
mod baseline;
mod build;
mod commands;
mod corpus;
mod growth;
mod live;
mod process;
mod share;
mod takeover;
mod workspace;

use anyhow::{Context, Result};
use std::path::{Path, PathBuf};
use std::process::ExitCode;

const PARTS: &str = "generation, growth, commands, lifecycle, build, corpus, takeover, live";

fn main() -> Result<ExitCode> {
    match share::stand_in() {
        Some(outcome) => outcome,
        None => bench().map(|()| ExitCode::SUCCESS),
    }
}

fn bench() -> Result<()> {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    match arguments.first().map(String::as_str) {
        Some("measured") => process::run_measured(&arguments[1..]),
        Some(_) => {
            let root = root()?;
            arguments.iter().try_for_each(|part| run(part, &root))
        }
        None => anyhow::bail!("name a part: {PARTS}"),
    }
}

fn run(part: &str, root: &Path) -> Result<()> {
    match part {
        "generation" => baseline::generation(root, &baseline::folder().context("set BASELINE")?),
        "lifecycle" => baseline::lifecycle(root, &baseline::folder().context("set BASELINE")?),
        "build" => {
            let other = std::env::var_os("BASELINE_SOURCES").context("set BASELINE_SOURCES")?;
            baseline::build(root, Path::new(&other))
        }
        "growth" => growth::measure(root),
        "commands" => commands::measure(root),
        "corpus" => corpus::measure(root),
        "takeover" => takeover::measure(root),
        "live" => live::measure(root),
        other => anyhow::bail!("`{other}` is not a part: choose from {PARTS}"),
    }
}

fn root() -> Result<PathBuf> {
    let mut folder = std::env::current_dir()?;
    while !folder.join("generator/Cargo.toml").exists() {
        anyhow::ensure!(folder.pop(), "run this inside a checkout of the project");
    }
    Ok(folder)
}
