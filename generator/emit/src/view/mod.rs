//! Computes *views* from the model: structs of finished Rust, TOML and Markdown strings, which the templates print.
//!
//! Templates have no `if`, so an optional part is a `Vec` of length 0 or 1. `provider` assembles the crate from `rust`,
//! which uses `docs`, which uses `examples`. `cases` computes the test data.

mod cases;
mod docs;
mod examples;
#[cfg(test)]
mod kitchen_sink;
mod manifest;
mod name;
mod provider;
mod rust;
mod site;
#[cfg(test)]
mod tests;

use serde::Serialize;

pub use cases::{attribute_case, attribute_cases, cases, checks, lifecycle, never_read, removal};
pub use docs::addition;
pub use docs::custom_page::custom_pages;
pub use docs::guide::authentication_guide;
pub(crate) use docs::index::IndexSections;
pub use docs::prose::plain;
pub use docs::review::{PageFinding, review_pages};
pub use examples::constraints;
pub use examples::example::required_provider;
pub use examples::hcl;
pub use examples::sample::configuration;
pub use examples::usage::{ExampleArguments, example_arguments};
pub use manifest::{Inherited, Sdk};
pub use name::hook_module;
pub(crate) use name::is_module_name;
pub use name::package;
pub use provider::Crate;
pub(crate) use rust::beside::view as beside;

/// The crate-level files, as opposed to those of each resource or data source.
#[derive(Clone, Debug, Serialize)]
pub struct ProviderView {
    /// For folders: `terraform-provider-acme`.
    pub package: String,
    pub name: String,
    pub title: String,
    pub manifest: ManifestView,
    /// The right side of `PROVIDER`.
    pub declaration: String,
    /// The call in `main`.
    pub serve: String,
    pub endpoint: String,
    pub endpoint_environment: String,
    /// Of length 0 when there is nothing to list.
    pub resource_lists: Vec<ListView>,
    pub data_source_lists: Vec<ListView>,
    pub action_lists: Vec<ListView>,
    pub ephemeral_lists: Vec<ListView>,
    /// Of length 0 when no object is shared.
    pub object_lists: Vec<ObjectsView>,
    /// Of length 0 when there are no hooks.
    pub hook_lists: Vec<ObjectsView>,
    /// Of length 0 when no resource has hooks.
    pub key_lists: Vec<ObjectsView>,
    /// Of length 0 when nothing is written by hand.
    pub custom_lists: Vec<CustomView>,
    pub index: IndexView,
}

/// An existing provider that serves some types beside the generated one during a migration.
#[derive(Clone, Debug, Serialize)]
pub(crate) struct BesideView {
    /// The right side of `BESIDE`.
    pub declaration: String,
    /// The lines of `scripts/beside.txt`.
    pub lines: Vec<String>,
}

#[derive(Clone, Debug, Serialize)]
pub struct ObjectsView {
    pub modules: Vec<String>,
}

/// An object that several resources, data sources or other objects have.
#[derive(Clone, Debug, Serialize)]
pub struct SharedView {
    pub module: String,
    pub attributes: String,
    pub objects: Vec<ObjectView>,
}

/// All resources, or all data sources.
#[derive(Clone, Debug, Serialize)]
pub struct ListView {
    pub modules: Vec<String>,
    /// The right side of the list.
    pub list: String,
}

#[derive(Clone, Debug, Serialize)]
pub struct ManifestView {
    pub package: String,
    pub version: String,
    pub description: String,
    pub fields: Vec<String>,
    /// Of length 1 for a crate that is a workspace of its own.
    pub standalone: Vec<String>,
    /// Of length 1 for a crate with a vendored SDK, which `cargo test --workspace` and Clippy should pass over.
    pub excluded: Vec<String>,
    pub sdk: String,
    /// Of length 1 for a crate with tests.
    pub test_sdk: Vec<String>,
    /// Of length 1 for a member of a workspace that has lints.
    pub lints: Vec<String>,
}

#[derive(Clone, Debug, Serialize)]
pub struct ResourceView {
    pub module: String,
    pub type_name: String,
    pub declaration: String,
    pub attributes: String,
    pub objects: Vec<ObjectView>,
    pub binding: String,
    /// Of length 0 without hooks.
    pub hooks: Vec<String>,
    /// Of length 0 without a layout.
    pub layouts: Vec<String>,
    pub page: PageView,
}

#[derive(Clone, Debug, Serialize)]
pub struct DataSourceView {
    pub module: String,
    pub type_name: String,
    pub declaration: String,
    /// Of length 0 when the arguments are none.
    pub arguments: Vec<String>,
    /// Of length 0 when the attributes are those of a resource.
    pub attributes: Vec<String>,
    pub objects: Vec<ObjectView>,
    pub page: PageView,
}

#[derive(Clone, Debug, Serialize)]
pub struct ActionView {
    pub module: String,
    pub type_name: String,
    pub declaration: String,
    /// Of length 0 without arguments.
    pub arguments: Vec<String>,
    pub objects: Vec<ObjectView>,
    pub page: PageView,
}

#[derive(Clone, Debug, Serialize)]
pub struct EphemeralView {
    pub module: String,
    pub type_name: String,
    pub declaration: String,
    pub attributes: String,
    pub objects: Vec<ObjectView>,
    pub page: PageView,
}

/// The stub file for a resource's hand-written hooks.
#[derive(Clone, Debug, Serialize)]
pub struct HookView {
    pub module: String,
    pub type_name: String,
    /// The types that the functions import from `tfsdk_rest::hooks`.
    pub types: String,
    pub functions: Vec<String>,
}

/// The keys by which hooks name the attributes of a resource.
#[derive(Clone, Debug, Serialize)]
pub struct KeysView {
    pub module: String,
    pub type_name: String,
    pub keys: Vec<KeyView>,
}

#[derive(Clone, Debug, Serialize)]
pub struct KeyView {
    /// Of length 0 for an attribute that is in no collection.
    pub docs: Vec<String>,
    pub left: String,
    pub value: String,
}

/// The registration of hand-written resources, data sources and functions.
#[derive(Clone, Debug, Serialize)]
pub struct CustomView {
    pub modules: Vec<String>,
    pub declaration: String,
}

/// The stub file for a hand-written resource, data source or function.
#[derive(Clone, Debug, Serialize)]
pub struct CustomStubView {
    #[serde(skip)]
    pub path: String,
    #[serde(skip)]
    pub template: String,
    pub name: String,
}

#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct ObjectView {
    pub name: String,
    pub attributes: String,
}

/// `docs/index.md`.
#[derive(Clone, Debug, Serialize)]
pub struct IndexView {
    pub page_title: String,
    pub summary: String,
    pub heading: String,
    pub description: String,
    pub source: String,
    pub example: String,
    pub arguments: Vec<String>,
}

/// A page of the registry about a resource or data source.
#[derive(Clone, Debug, Serialize)]
pub struct PageView {
    /// Of length 0 when there is none.
    pub categories: Vec<String>,
    /// The backticks around the example.
    pub fence: String,
    pub file: String,
    pub page_title: String,
    pub summary: String,
    pub heading: String,
    /// Of length 0 when there is none.
    pub descriptions: Vec<String>,
    pub example: String,
    /// The attributes, and those of nested objects after them.
    pub schema: String,
    /// Of length 1 when the resource can be imported.
    pub imports: Vec<ImportView>,
}

/// How an object is imported.
#[derive(Clone, Debug, Serialize)]
pub struct ImportView {
    /// One for each format.
    pub commands: Vec<String>,
    pub by_id: String,
    /// Of length 1 when the resource has an identity.
    pub identities: Vec<IdentityView>,
}

/// How an object is imported by its identity.
#[derive(Clone, Debug, Serialize)]
pub struct IdentityView {
    pub example: String,
    pub schema: String,
}

#[derive(Clone, Debug, Serialize)]
pub struct ExampleView {
    pub path: String,
    /// The path of the page that shows it.
    pub page: String,
    pub text: String,
}
