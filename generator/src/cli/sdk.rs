//! `--sdk`: how the generated crate depends on the SDK.

mod members;
mod origin;
#[cfg(test)]
mod tests;
mod upgrade;

pub use members::nested_workspace;
pub use origin::Origin;

use crate::files::{Destination, Problem};
use crate::model::Provider;
use crate::vendor;
use crate::view::{Inherited, Sdk};
use std::path::{Component, Path, PathBuf};
use toml_edit::{DocumentMut, Item};

/// The SDK of a crate.
pub struct Choice {
    pub sdk: Sdk,
    /// The `source` of the SDK's crates in `Cargo.lock`, if they are in git at the commit of this `gen`. It does not
    /// know the dependencies of any other commit.
    git_source: Option<String>,
    /// Notes and warnings, each after its level.
    pub messages: Vec<(&'static str, Problem)>,
}

impl Choice {
    /// Writes the copy of a vendored SDK, and the crate's first `Cargo.lock` if the SDK is that of this `gen`.
    pub fn write(
        &self,
        model: &Provider,
        destination: &mut impl Destination,
    ) -> Result<(), Problem> {
        match &self.git_source {
            Some(source) => vendor::write_git_lock(model, source, destination),
            None if self.sdk == Sdk::vendored() => vendor::write(model, destination),
            None => Ok(()),
        }
    }
}

/// What `--sdk` means for a crate in `folder`.
///
/// # Errors
/// The SDK is not there, or is too old for the generated code.
pub fn choose(option: &str, folder: &Path, origin: Origin<'_>) -> Result<Choice, Problem> {
    let (mut sdk, mut messages) = (locate(option, folder, origin)?, Vec::new());
    if upgrade::is_from_other_release(folder) {
        let is_chosen = option != "auto";
        messages.extend(upgrade::follow(&mut sdk, is_chosen, folder, origin)?);
    }
    let checkout = match &sdk {
        Sdk::Path(path) if sdk != Sdk::vendored() => Some(resolve(folder, path)),
        Sdk::Workspace(_) => workspace_around(folder).and_then(|around| around.checkout),
        _ => None,
    };
    if let Some(checkout) = checkout {
        refuse_outdated(&checkout)?;
    }
    let mut git_source = None;
    if let Sdk::Git { url, revision } = &sdk {
        let commit = origin.resolve(revision);
        git_source = commit.map(|commit| format!("git+{url}?rev={revision}#{commit}"));
        messages.extend(origin.note(revision, folder).map(|note| ("note", note)));
        messages.extend(origin::credentials(url).map(|warning| ("warning", warning)));
    }
    Ok(Choice {
        sdk,
        git_source,
        messages,
    })
}

fn refuse_outdated(checkout: &Path) -> Result<(), Problem> {
    let needed = api_level(&vendor::embedded("tfsdk-rest.toml")?);
    match manifest(checkout).as_ref().and_then(api_level).zip(needed) {
        Some((found, needed)) if found < needed => Err(Problem {
            sentence: format!("the SDK in `{}` is too old: it has API level {found}, and the generated code needs {needed}", checkout.display()),
            help: "update it to the commit that `gen --version` prints, or pass `--sdk vendored`; nothing was written".to_owned(),
        }),
        _ => Ok(()),
    }
}

fn api_level(manifest: &DocumentMut) -> Option<i64> {
    let metadata = manifest.get("package")?.get("metadata");
    Some(
        metadata
            .and_then(|metadata| metadata.get("api-level")?.as_integer())
            .unwrap_or(1),
    )
}

fn locate(option: &str, folder: &Path, origin: Origin<'_>) -> Result<Sdk, Problem> {
    let workspace = || workspace_around(folder).map(|around| Sdk::Workspace(around.inherited));
    match option {
        "auto" => Ok(automatic(folder, origin)),
        "vendored" if sdk_folder(Path::new(option)).is_none() => Ok(Sdk::vendored()),
        "workspace" => workspace().ok_or_else(|| Problem {
            sentence: format!(
                "no workspace around `{}` has `tfsdk-rest` in `[workspace.dependencies]`",
                folder.display()
            ),
            help: "add it there, or give the SDK's folder or version with `--sdk`".to_owned(),
        }),
        url if url.contains("://") => git(url),
        version
            if version
                .starts_with(|first: char| first.is_ascii_digit() || "=^~".contains(first)) =>
        {
            Ok(Sdk::Version(version.to_owned()))
        }
        path => sdk_folder(Path::new(path))
            .map(|sdk| Sdk::Path(relative(folder, &sdk)))
            .ok_or_else(|| Problem {
                sentence: format!("there is no SDK in `{path}`"),
                help: "pass `--sdk` the folder `sdk` of a checkout of gen, which has the libraries that \
                    providers link, or `--sdk vendored` to copy them into the crate".to_owned(),
            }),
    }
}

/// `--sdk auto`.
fn automatic(folder: &Path, origin: Origin<'_>) -> Sdk {
    if let Some(sdk) = pinned(folder).or_else(|| of_workspace(folder)) {
        return origin.update(sdk);
    }
    // A user may have deleted `Cargo.toml` to get a new one.
    if sdk_folder(&folder.join(Sdk::VENDORED)).is_some() {
        return Sdk::vendored();
    }
    origin.default_sdk()
}

/// Parses `URL#REVISION`. The revision is required: generated code fits only the SDK of the generator that wrote it.
fn git(option: &str) -> Result<Sdk, Problem> {
    match option.split_once('#') {
        Some((url, revision)) if !revision.is_empty() => Ok(Sdk::Git {
            url: url.to_owned(),
            revision: revision.to_owned(),
        }),
        _ => Err(Problem {
            sentence: "the git URL of the SDK has no revision".to_owned(),
            help: "add the commit that `gen` was built from: `--sdk URL#REVISION`".to_owned(),
        }),
    }
}

/// The SDK that the crate already depends on, unless that is a checkout that no longer exists.
fn pinned(folder: &Path) -> Option<Sdk> {
    let sdk = source(manifest(folder)?.get("dependencies")?.get("tfsdk-rest")?)?;
    match &sdk {
        Sdk::Path(path) if sdk != Sdk::vendored() => sdk_folder(&folder.join(path)).and(Some(sdk)),
        _ => Some(sdk),
    }
}

/// Where a dependency in a manifest comes from.
fn source(dependency: &Item) -> Option<Sdk> {
    let key = |key: &str| dependency.get(key)?.as_str().map(str::to_owned);
    if let Some(url) = key("git") {
        let branch = key("branch").map(|name| format!("refs/heads/{name}"));
        let revision = key("rev").or(key("tag")).or(branch)?;
        return Some(Sdk::Git { url, revision });
    }
    let version = key("version").or_else(|| dependency.as_str().map(str::to_owned));
    key("path").map(Sdk::Path).or(version.map(Sdk::Version))
}

fn manifest(folder: &Path) -> Option<DocumentMut> {
    std::fs::read_to_string(folder.join("Cargo.toml"))
        .ok()?
        .parse()
        .ok()
}

fn sdk_folder(path: &Path) -> Option<PathBuf> {
    [
        path.to_owned(),
        path.join("tfsdk-rest"),
        path.join("sdk/tfsdk-rest"),
    ]
    .into_iter()
    .find(|folder| {
        std::fs::read_to_string(folder.join("Cargo.toml"))
            .is_ok_and(|text| text.contains("name = \"tfsdk-rest\""))
    })
}

/// `folder` need not exist yet: its first ancestor that does is made absolute.
fn absolute(folder: &Path) -> PathBuf {
    let folder = std::path::absolute(folder).unwrap_or_else(|_| folder.to_owned());
    for ancestor in folder.ancestors() {
        if let Ok(real) = ancestor.canonicalize() {
            return match folder.strip_prefix(ancestor) {
                Ok(rest) if rest.as_os_str().is_empty() => real,
                Ok(rest) => real.join(rest),
                Err(_) => folder,
            };
        }
    }
    folder
}

/// The relative path from `folder` to `target`, so that both can be moved together.
pub(super) fn relative(folder: &Path, target: &Path) -> String {
    let (folder, target) = (absolute(folder), absolute(target));
    let from: Vec<Component> = folder.components().collect();
    let to: Vec<Component> = target.components().collect();
    let same = from.iter().zip(&to).take_while(|(a, b)| a == b).count();
    let up = from[same..].iter().map(|_| "..".to_owned());
    let down = to[same..]
        .iter()
        .map(|part| part.as_os_str().to_string_lossy().into_owned());
    up.chain(down).collect::<Vec<_>>().join("/")
}

/// Resolves `path` against `folder`, which need not exist yet.
fn resolve(folder: &Path, path: &str) -> PathBuf {
    let mut target = absolute(folder);
    for part in Path::new(path).components() {
        if part != Component::ParentDir || !target.pop() {
            target.push(part);
        }
    }
    target
}

/// The SDK of a workspace around `folder`. Only a member can inherit it; another crate names the same source.
fn of_workspace(folder: &Path) -> Option<Sdk> {
    let around = workspace_around(folder)?;
    match members::workspace_of(folder) == Some(around.root) {
        true => Some(Sdk::Workspace(around.inherited)),
        false => around.sdk,
    }
}

/// A workspace that has the SDK.
struct Around {
    root: PathBuf,
    inherited: Inherited,
    /// Its source, as the crate would name it.
    sdk: Option<Sdk>,
    /// Its folder, if it is local.
    checkout: Option<PathBuf>,
}

fn workspace_around(folder: &Path) -> Option<Around> {
    let folder = absolute(folder);
    folder.ancestors().skip(1).find_map(|ancestor| {
        let manifest = manifest(ancestor)?;
        let workspace = manifest.get("workspace")?;
        let dependencies = workspace.get("dependencies")?;
        let (sdk, checkout) = match source(dependencies.get("tfsdk-rest")?) {
            Some(Sdk::Path(path)) => {
                let checkout = ancestor.join(path);
                (
                    Some(Sdk::Path(relative(&folder, &checkout))),
                    Some(checkout),
                )
            }
            other => (other, None),
        };
        let package = workspace.get("package").and_then(Item::as_table_like);
        let fields = package.into_iter().flat_map(|package| package.iter());
        let inherited = Inherited {
            test_sdk: match dependencies.get("tfsdk-acceptance") {
                Some(_) => None,
                None => sdk.clone().map(Box::new),
            },
            fields: fields.map(|(key, _)| key.to_owned()).collect(),
            lints: Vec::from_iter(workspace.get("lints").map(|_| "lints".to_owned())),
        };
        Some(Around {
            root: ancestor.to_owned(),
            inherited,
            sdk,
            checkout,
        })
    })
}
