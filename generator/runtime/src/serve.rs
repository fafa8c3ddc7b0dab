//! Serves the model beside this executable to Terraform, with the old provider of `--beside` if the package has one.

use crate::model_file;
use std::env::consts::EXE_SUFFIX;
use std::path::Path;
use std::process::ExitCode;
use tfsdk_beside::OldProvider;
use tfsdk_rest::RestProvider;

/// The start of an executable's name, by which Terraform finds it and the runtime knows that it is in a package.
pub const PREFIX: &str = "terraform-provider-";

/// Serves the provider until Terraform stops it. `None` at once unless this executable has a provider's name, or is
/// asked to launch an old provider.
pub fn serve_if_provider() -> Option<ExitCode> {
    tfsdk_beside::launch_if_asked().or_else(serve)
}

fn serve() -> Option<ExitCode> {
    // On Linux, `current_exe` needs `/proc`, which a chroot may lack.
    let program = std::env::current_exe()
        .ok()
        .or_else(|| Some(std::env::args_os().next()?.into()))?;
    let name = program.file_name()?.to_str()?.strip_prefix(PREFIX)?;
    let name = name.strip_suffix(EXE_SUFFIX).unwrap_or(name);
    let (name, version) = name.split_once("_v").unwrap_or((name, ""));
    let old = start_old_provider(program.parent()?);
    let model = model_file::load(program.parent()?);
    let address = model
        .as_ref()
        .map_or(name, |model| &model.registry)
        .to_owned();
    let beside = model.as_ref().ok().and_then(gen_declared::beside);
    let build = || {
        let mut model = model?;
        if !version.is_empty() {
            version.clone_into(&mut model.version);
        }
        Ok(RestProvider::new(gen_declared::provider(&model)))
    };
    Some(match beside {
        Some(beside) => tfsdk_beside::serve(build, &address, &beside, old),
        None => tfsdk::serve::try_serve_wrapped(build, RestProvider::closing, &address),
    })
}

/// Starts the old provider, its folder's only executable. Reading the model takes about as long.
fn start_old_provider(folder: &Path) -> Option<OldProvider> {
    let entries = folder.join(tfsdk_beside::FOLDER).read_dir().ok()?.flatten();
    let files = entries.map(|entry| entry.path());
    match &Vec::from_iter(files.filter(|file| is_executable(file)))[..] {
        [only] => only.file_name().map(OldProvider::packaged),
        _ => None,
    }
}

#[cfg(unix)]
pub fn is_executable(path: &Path) -> bool {
    use std::os::unix::fs::PermissionsExt as _;
    path.metadata()
        .is_ok_and(|one| one.permissions().mode() & 0o100 != 0)
}

#[cfg(not(unix))]
pub fn is_executable(path: &Path) -> bool {
    path.extension().is_some_and(|one| one == "exe")
}
