//! `gen install`: a provider that Terraform can install, without a compiler.

mod address;
mod block;
mod mirror;
mod package;
mod serve;

pub use address::HOSTS;
pub use serve::serve_if_installed;

use super::arguments::{Format, InputArguments};
use super::input::{self, Understood};
use super::{DONE, WRONG, regenerate, report};
use crate::declared;
use crate::evolve::{Change, Lock};
use crate::files::Problem;
use crate::model::Provider;
use address::Address;
use mirror::{Installed, Mirror};
use package::Package;
use std::path::PathBuf;

const EXAMPLES: &str = "\
It prints the `required_providers` block, or writes it to `--out`. Installing again keeps names and
derives state upgrades; a provider that has changed gets the next version, which
`terraform init -upgrade` selects.

Examples:
  gen install --spec openapi.yaml --out versions.tf
  gen install --spec openapi.yaml --mirror providers    # to share, or to use in CI";

#[derive(Debug, clap::Args)]
#[command(after_help = EXAMPLES)]
#[command(mut_arg("lock", |lock| lock.help("A generated crate or an installed package whose names are kept [default: the newest installed version]")))]
pub struct Arguments {
    /// The filesystem mirror to write into [default: ~/.terraform.d/plugins, which needs no configuration]
    #[arg(long, value_name = "FOLDER")]
    mirror: Option<PathBuf>,

    /// Write the `required_providers` block to this file, once the provider is installed [default: print it]
    #[arg(long, value_name = "FILE")]
    out: Option<PathBuf>,

    /// Ignore the installed versions: for a provider that no state depends on
    #[arg(long, conflicts_with = "lock")]
    no_lock: bool,

    #[command(flatten)]
    input: InputArguments,
}

pub fn run(arguments: &Arguments) -> u8 {
    install(arguments).unwrap_or_else(|problem| report::problem(&problem, arguments.input.format))
}

fn install(arguments: &Arguments) -> Result<u8, Problem> {
    let input = &arguments.input;
    let mirror = Mirror::at(arguments.mirror.as_deref())?;
    arguments.out.as_deref().map_or(Ok(()), block::check)?;
    let lock = lock(arguments, &mirror);
    let Some(Understood {
        model, complete, ..
    }) = input::understand_with(input, &lock, &mut Vec::new(), |_, _| {})
    else {
        return Ok(WRONG);
    };
    refuse_hand_written(&model)?;
    let address = Address::parse(&model.registry)?;
    if !arguments.no_lock && input.lock.is_none() {
        mirror.check_previous(&address)?;
    }
    let Some(changes) = regenerate::changes(lock, &model, input, "accept it") else {
        return Ok(WRONG);
    };
    if report::strictly(input, complete, DONE) != DONE {
        report::err(&report::summary(&model, usize::MAX));
        return Ok(WRONG);
    }
    let installed = mirror.install(&address, &Package::of(&model)?)?;
    if let Some(path) = &arguments.out {
        block::write(path, &block::text(&model, &address, &installed))?;
    }
    announce(arguments, &model, &address, &mirror, &installed, &changes);
    // The process ends; freeing a large model takes time.
    std::mem::forget(model);
    Ok(DONE)
}

fn lock(arguments: &Arguments, mirror: &Mirror) -> Lock {
    if arguments.input.lock.is_some() {
        return input::lock(&arguments.input);
    }
    let mirror = mirror.clone();
    let lock = Lock::by_address(move |source| mirror.previous_model(&Address::parse(source).ok()?));
    match arguments.no_lock {
        true => lock.ignored(),
        false => lock,
    }
}

fn refuse_hand_written(model: &Provider) -> Result<(), Problem> {
    let code = declared::hand_written(model);
    if code.is_empty() {
        return Ok(());
    }
    Err(Problem {
        sentence: format!(
            "an installed provider cannot run hand-written Rust, and the mapping names {}",
            code.join(", ")
        ),
        help: "write the crate with `gen provider` and run its `scripts/release.sh install`, or remove `hooks` and \
            `custom` from the mapping; nothing was installed"
            .to_owned(),
    })
}

fn announce(
    arguments: &Arguments,
    model: &Provider,
    address: &Address,
    mirror: &Mirror,
    installed: &Installed,
    changes: &[Change],
) {
    let block = block::text(model, address, installed);
    if arguments.input.format == Format::Json {
        return report::json(&serde_json::json!({
            "source": address.to_string(),
            "version": installed.version.to_string(),
            "mirror": mirror.root().to_string_lossy(),
            "package": installed.folder.to_string_lossy(),
            "written": installed.is_written,
            "changes": changes,
            "required_providers": block,
        }));
    }
    let mut text = report::summary(model, report::shown(arguments.input.verbose));
    if !changes.is_empty() {
        text += &format!(
            "since the previous version: {}\n",
            regenerate::tally(changes)
        );
    }
    let state = match installed.is_written {
        true => "is installed",
        false => "is already installed",
    };
    let (version, folder) = (installed.version, installed.folder.display());
    text += &format!("{address} {version} {state} in {folder}\n");
    let init = match installed.has_predecessor {
        true => "terraform init -upgrade",
        false => "terraform init",
    };
    text += &match arguments.out {
        Some(_) => format!("Next, run `{init}`.\n"),
        None => format!("Put the `terraform` block into a .tf file, and run `{init}`.\n"),
    };
    if arguments.mirror.is_some() || mirror::is_configured_explicitly() {
        text += &format!(
            "Pass it `-plugin-dir={}`, unless the CLI configuration (~/.terraformrc, or the file in \
            TF_CLI_CONFIG_FILE) has this:\n\n",
            mirror.root().display()
        );
        text += &mirror.configuration(address);
    }
    report::err(&format!("{}\n", crate::diagnostic::harmless(&text)));
    if arguments.out.is_none() {
        report::out(&block);
    }
}
