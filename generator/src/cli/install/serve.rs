//! Serves a provider when Terraform starts the copy of `gen` that `gen install` wrote: it loads the `model.yaml` beside
//! the executable, and runs that.

use super::package::{self, MODEL, PREFIX};
use crate::declared;
use crate::diagnostic::Sink;
use crate::model::{FORMAT_KEY, FORMAT_VERSION, Provider};
use crate::replay;
use crate::source::{Sources, top_level_value};
use std::path::Path;
use std::process::ExitCode;
use tfsdk::Diagnostics;
use tfsdk_beside::OldProvider;
use tfsdk_rest::RestProvider;

const REINSTALL: &str = "Restore the package from a copy. Otherwise run `gen install` again, follow its advice, and run \
    `terraform init -upgrade`.";

/// Serves the installed provider until Terraform stops it. `None` at once unless this executable has a provider's name.
pub fn serve_if_installed() -> Option<ExitCode> {
    // On Linux, `current_exe` needs `/proc`, which a chroot may lack.
    let program = std::env::current_exe()
        .ok()
        .or_else(|| Some(std::env::args_os().next()?.into()))?;
    let name = program.file_name()?.to_str()?.strip_prefix(PREFIX)?;
    let (name, version) = name.split_once("_v").unwrap_or((name, ""));
    let old = start_old_provider(program.parent()?);
    let model = load(program.parent()?);
    let address = model
        .as_ref()
        .map_or(name, |model| &model.registry)
        .to_owned();
    let beside = model.as_ref().ok().and_then(declared::beside);
    let build = || {
        let mut model = model?;
        if !version.is_empty() {
            version.clone_into(&mut model.version);
        }
        Ok(RestProvider::new(declared::provider(&model)).extended(&declared::extensions(&model)))
    };
    Some(match beside {
        Some(beside) => tfsdk_beside::serve(build, &address, &beside, old),
        None => tfsdk::serve::try_serve_wrapped(build, RestProvider::closing, &address),
    })
}

/// Starts the old provider of `--beside`, its folder's only executable. Reading the model takes about as long.
fn start_old_provider(folder: &Path) -> Option<OldProvider> {
    let mut files = super::sorted_entries(&folder.join(tfsdk_beside::FOLDER));
    files.retain(|file| package::is_executable(file));
    match &files[..] {
        [only] => only.file_name().map(OldProvider::packaged),
        _ => None,
    }
}

fn load(folder: &Path) -> Result<Provider, Diagnostics> {
    let path = folder.join(MODEL);
    let failed = |summary: &str, what: String| {
        Diagnostics::from_error(summary, format!("{} {what}. {REINSTALL}", path.display()))
    };
    let damaged = |what: String| failed("The installed provider is damaged", what);
    let is_intact = package::is_intact(folder);
    if let Ok(true) = is_intact
        && let Some(model) = read(&path)
    {
        return Ok(model);
    }
    let format = top_level_value(&path, FORMAT_KEY).and_then(|text| text.parse::<u64>().ok());
    Err(match (format, is_intact) {
        (Some(format), _) if format > FORMAT_VERSION => failed(
            "The provider's model is too new",
            format!(
                "has format version {format}, and the executable beside it reads up to {FORMAT_VERSION}. Upgrade gen"
            ),
        ),
        (_, Err(error)) => damaged(format!("cannot be read: {error}")),
        (_, Ok(false)) => damaged("has changed since it was installed".to_owned()),
        (_, Ok(true)) => failed(
            "The provider's model is too new",
            "was written by another version of gen than the executable beside it".to_owned(),
        ),
    })
}

/// Reads the model without checks, which ran when it was installed. Terraform starts a provider several times in a run,
/// so the file is streamed, skipping the parts that only documentation needs.
fn read(path: &Path) -> Option<Provider> {
    let streamed = gen_stored::stream(path, &mut |owner, field, depth| match field {
        "pages" | "candidates" | "skipped" => depth == 1,
        "example" => owner == "Attribute",
        _ => false,
    });
    match streamed {
        Some(mut model) => model.link().ok().map(|()| model),
        None => {
            let sources = Sources::default();
            let number = sources.read_file(path).ok()?;
            replay::read(&sources, number, &mut Sink::default()).ok()
        }
    }
}
