//! The format of `SERVER.yaml`. In requests, paths and import IDs, `{id}` is the object's `id` in the state.

use serde::Deserialize;
use serde_json::{Value as Json, json};
use std::collections::BTreeMap;
use tests::real_lifecycle::{self, Gone};
use tests::real_server::RealServer;
use tfsdk_testing::terraform::Workspace;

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
    /// Arguments that the server never returns, which an import plans to set, sorted.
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

impl Suite {
    pub fn set_up(&self, server: &RealServer) {
        for text in &self.setup {
            let (method, path, body) = request(server, text);
            server.tell(method, path, &[&server.setting("AUTH_HEADER")], body);
        }
    }

    pub fn write_provider(&self, server: &RealServer, workspace: &Workspace) {
        let name = &self.name;
        let certificate = server.optional_setting("CA_FILE").unwrap_or_default();
        let own = self.provider.replace("$CA_FILE", &certificate);
        let (url, token) = (server.url(), server.setting("TOKEN"));
        let text = format!(
            "terraform {{\n required_providers {{\n {name} = {{ source = \"acme/{name}\" }}\n }}\n}}\n\
             provider {name:?} {{\n endpoint = {url:?}\n token = {token:?}\n {own}\n}}\n"
        );
        workspace.write("provider.tf", &text);
    }

    /// The objects as the runner takes them. Its strings are static, because other suites are constants.
    pub fn objects(&self, server: &RealServer) -> Vec<real_lifecycle::Object> {
        let convert = |(name, object): (&String, &Object)| {
            let stages = [&object.create, &object.update, &object.remove];
            let with =
                stages.map(|stage| &*format!("{}\n{}", object.always.with, stage.with).leak());
            let has = stages.map(|stage| {
                json_text(
                    &object
                        .always
                        .has
                        .iter()
                        .chain(&stage.has)
                        .collect::<BTreeMap<_, _>>(),
                )
            });
            let delete = format!("DELETE {}", object.delete.as_ref().unwrap_or(&object.path));
            real_lifecycle::Object {
                address: format!("{}_{name}.it", self.name).leak(),
                made: with[0],
                changes: with[1..].to_vec().leak(),
                has: has.to_vec().leak(),
                import: object.import.clone().leak(),
                unseen: Vec::from_iter(object.unread.iter().map(|name| &*name.clone().leak()))
                    .leak(),
                drift: Some(request(server, &object.drift)),
                remove: vec![request(server, &delete)].leak(),
                read: request(server, &format!("GET {}", object.path)).1,
                gone: object
                    .reset
                    .as_ref()
                    .map_or(Gone::BadRequest, |values| Gone::Reset(json_text(values))),
                ..real_lifecycle::Object::USUAL
            }
        };
        self.objects.iter().map(convert).collect()
    }
}

fn json_text(values: &impl serde::Serialize) -> &'static str {
    json!(values).to_string().leak()
}

/// The parts of `METHOD /path BODY`, with the server's prefix before the path.
fn request(server: &RealServer, text: &str) -> (&'static str, &'static str, &'static str) {
    let prefix = server.optional_setting("API_PREFIX").unwrap_or_default();
    let text = text.replacen(' ', &format!(" {prefix}"), 1).leak();
    let mut parts = text.splitn(3, ' ');
    [(); 3].map(|()| parts.next().unwrap_or_default()).into()
}
