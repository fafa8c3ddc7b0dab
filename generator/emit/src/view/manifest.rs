//! Computes the generated crate's `Cargo.toml`: the SDK's source, and the fields inherited from a workspace.

use super::docs::prose;
use super::{ManifestView, name};
use crate::model;

const RUNTIME: &str = "tfsdk-rest";

/// Where the generated crate finds the SDK.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Sdk {
    /// Through the workspace around it.
    Workspace(Inherited),
    /// In this folder; the crate is a workspace of its own.
    Path(String),
    /// From the registry; the crate is a workspace of its own.
    Version(String),
    /// From a git repository; the crate is a workspace of its own.
    Git { url: String, revision: String },
}

impl Sdk {
    /// The folder of a crate that holds its copy of the SDK. `cargo vendor` would empty one named `vendor`.
    pub const VENDORED: &str = "vendored-sdk";

    /// The copy in [`Self::VENDORED`].
    pub fn vendored() -> Self {
        Self::Path(format!("{}/{RUNTIME}", Self::VENDORED))
    }
}

/// What a member takes over from its workspace.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Inherited {
    /// Keys of `[workspace.package]`.
    pub fields: Vec<String>,
    /// `lints`, when the workspace has any.
    pub lints: Vec<String>,
    /// Where the SDK is, if the workspace does not list `tfsdk-acceptance`.
    pub test_sdk: Option<Box<Sdk>>,
}

pub fn manifest(provider: &model::Provider, sdk: &Sdk) -> ManifestView {
    let inherited = match sdk {
        Sdk::Workspace(inherited) => inherited.clone(),
        Sdk::Path(_) | Sdk::Version(_) | Sdk::Git { .. } => Inherited::default(),
    };
    let fields = [
        ("edition", "\"2024\""),
        ("rust-version", "\"1.100\""),
        ("publish", "false"),
    ];
    let fields = fields.map(|(field, value)| {
        if inherited.fields.iter().any(|name| name == field) {
            format!("{field}.workspace = true")
        } else {
            format!("{field} = {value}")
        }
    });
    let standalone = match sdk {
        Sdk::Workspace(_) => Vec::new(),
        Sdk::Path(_) | Sdk::Version(_) | Sdk::Git { .. } => vec![name::package(&provider.name)],
    };
    let test_sdk = dependency(
        "tfsdk-acceptance",
        inherited.test_sdk.as_deref().unwrap_or(sdk),
        "",
    );
    let features = Vec::from_iter(provider.features().map(prose::quoted));
    let features = &match features.is_empty() {
        true => String::new(),
        false => format!(", features = [{}]", features.join(", ")),
    };
    ManifestView {
        package: name::package(&provider.name),
        version: prose::quoted(&provider.version),
        description: prose::quoted(&format!("Terraform provider for {}", title(provider))),
        fields: Vec::from(fields),
        standalone,
        excluded: Vec::from_iter((*sdk == Sdk::vendored()).then(|| prose::quoted(Sdk::VENDORED))),
        sdk: dependency(RUNTIME, sdk, features),
        test_sdk: provider.tests.then_some(test_sdk).into_iter().collect(),
        lints: inherited.lints,
    }
}

/// The SDK's crates lie side by side and have the same version. `features` is empty, or that key after a comma.
fn dependency(package: &str, sdk: &Sdk, features: &str) -> String {
    let source = match sdk {
        Sdk::Workspace(_) if features.is_empty() => return format!("{package}.workspace = true"),
        Sdk::Version(version) if features.is_empty() => {
            return format!("{package} = {}", prose::quoted(version));
        }
        Sdk::Workspace(_) => "workspace = true".to_owned(),
        Sdk::Version(version) => format!("version = {}", prose::quoted(version)),
        Sdk::Git { url, revision } => format!(
            "git = {}, rev = {}",
            prose::quoted(url),
            prose::quoted(revision)
        ),
        Sdk::Path(runtime) => {
            let path = match runtime.strip_suffix(RUNTIME) {
                Some(folder) => format!("{folder}{package}"),
                None if package == RUNTIME => runtime.clone(),
                None => format!("{runtime}/../{package}"),
            };
            format!("path = {}", prose::quoted(&path))
        }
    };
    format!("{package} = {{ {source}{features} }}")
}

/// The API's display name.
pub fn title(provider: &model::Provider) -> &str {
    if provider.title.is_empty() {
        &provider.name
    } else {
        &provider.title
    }
}
