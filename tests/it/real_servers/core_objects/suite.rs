//! The format of `SERVER.yaml`. In requests, paths and import IDs, `$id` is the object's `id` in the state.

use serde::Deserialize;
use serde_json::Value as Json;
use std::collections::BTreeMap;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Suite {
    /// The provider's name, as it is inferred.
    pub name: String,
    /// In the corpus, for a server that does not serve its own.
    pub document: Option<String>,
    /// The `provider` section of both mappings.
    pub authentication: Json,
    /// Arguments of the provider block beside `endpoint` and `token`. `$CA_FILE` is the server's setting.
    #[serde(default)]
    pub provider: String,
    /// Entries for `ignore`, which only save the time of lowering other types.
    #[serde(default)]
    pub unrelated: Vec<String>,
    /// Requests that create the parents, so that no object depends on another.
    #[serde(default)]
    pub setup: Vec<String>,
    /// By resource type without the provider's prefix.
    pub objects: BTreeMap<String, Object>,
    pub not_clean: NotClean,
}

/// The cause for each object that is not clean.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct NotClean {
    pub inferred: BTreeMap<String, String>,
    pub mapped: BTreeMap<String, String>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Object {
    /// Where the server has it.
    pub path: String,
    /// Where it is deleted, if not at `path`.
    pub delete: Option<String>,
    pub import: String,
    /// Arguments that the server never returns, which an import may plan to set.
    #[serde(default)]
    pub unread: Vec<String>,
    /// Holds in all stages.
    pub always: Stage,
    pub create: Stage,
    pub update: Stage,
    /// Lacks an argument of `update`, unless the object has no optional one.
    pub remove: Stage,
    /// `METHOD /path BODY`, which changes a configured value.
    pub drift: String,
    /// What settings are after their deletion.
    pub reset: Option<Values>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Stage {
    /// Arguments in HCL. In `always`, `$later` is a time in the future.
    pub with: String,
    #[serde(default)]
    pub has: Values,
}

/// Values on the server by JSON Pointer. Null stands for absent too.
pub type Values = BTreeMap<String, Json>;
