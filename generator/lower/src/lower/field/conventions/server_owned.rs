//! Removes from requests the properties that only the server sets, such as `created_at`. They are in the request schema
//! only because responses share it.

use super::row::Row;
use super::{Table, noise};
use crate::lexicon::server_values;
use crate::lower::field::Occurrence;
use crate::model::Fact;
use crate::openapi::{Api, Schema, Shape};
use crate::source::Tree;
use tfsdk_conventions::is_listed;

/// Removes each such optional property from the requests, and records why. Also fixes a Kubernetes object's `kind`.
pub(super) fn withhold(table: &mut Table<'_>) {
    let (api, shapes) = (table.api, table.shapes);
    let has = |names: &[&str]| names.iter().all(|name| table.position(name).is_some());
    let is_kubernetes = has(&server_values::KUBERNETES_FIELDS);
    let has_id = has(&["id"]);
    let has_key = table.site.is_root || has_id;
    let is_object_meta = has(&["resource_version", "managed_fields"]);
    let is_shared = (shapes.request().zip(shapes.read.as_ref()))
        .is_some_and(|(request, response)| request.position == response.position);
    let is_audited = is_shared && table.site.is_root;
    for at in
        table.select(|row| row.sent.is_some() && row.read.is_some() && !table.stays_argument(row))
    {
        let row = &mut table.rows[at];
        let name = row.name.as_str();
        let (fact, because) = match name {
            _ if row.is_required() => continue,
            "status" if is_kubernetes => (Fact::ServerOwned, "it is the observed state"),
            _ if is_object_meta && server_values::OBJECT_META_FIELDS.contains(&name) => {
                (Fact::ServerOwned, "the server maintains this metadata")
            }
            _ if row.read_at == ["_embedded"] || noise::own_link(api, row).is_some() => (
                Fact::ServerOwned,
                "the server adds links and related objects",
            ),
            _ if is_audited && server_values::MODIFICATION_FIELDS.contains(&name) => {
                (Fact::ServerOwned, "the server records each change")
            }
            _ if is_audited && server_values::CREATION_FIELDS.contains(&name) => {
                (Fact::Echoed, "the server records the creation")
            }
            "self" if table.site.is_publishable && is_shared && has_id => {
                (Fact::ServerOwned, "it is the object's own URL")
            }
            _ if let Some(found) = audit_field(name)
                .filter(|_| table.site.is_publishable && has_key && row.is_inherited()) =>
            {
                found
            }
            _ if is_filled_by_server(api, row) => {
                (Fact::ServerOwned, "all its properties are read-only")
            }
            _ => continue,
        };
        let is_updated = row.field.bodies.update.is_some();
        row.change_requests(api, |_| None);
        row.note(fact.rule(), because);
        if fact == Fact::Echoed && is_updated && table.site.withholds_server_values {
            row.note(Fact::SentBack.rule(), super::server_values::SENT_BACK);
        }
    }
    if is_kubernetes && table.site.is_root {
        make_kind_constant(table);
    }
}

/// The fact and the reason, if `name` only records when or by whom the object was created or changed.
fn audit_field(name: &str) -> Option<(Fact, &'static str)> {
    let mut others = name
        .split('_')
        .filter(|word| !is_listed(word, server_values::AUDIT_FILLERS_V4));
    let word = others.next().filter(|_| others.next().is_none())?;
    match word {
        // Alone, a noun may be a section of settings.
        "creation" | "modification" if word == name => None,
        "created" | "creation" => Some((Fact::Echoed, "the server records the creation")),
        "updated" | "modified" | "modification" => {
            Some((Fact::ServerOwned, "the server records each change"))
        }
        _ => None,
    }
}

/// Whether all its properties are read-only. An object that requires its `id` is a reference instead.
fn is_filled_by_server(api: &Api, row: &Row) -> bool {
    let is_filled = |sent: &Schema| {
        let mut properties = sent.properties().iter();
        super::row::is_plain_object(sent)
            && properties
                .all(|one| api.schema(&one.schema).read_only && !(one.required && one.name == "id"))
    };
    let bodies = &row.field.bodies;
    let mut requests = bodies.create.iter().chain(&bodies.update);
    requests.all(|one| is_filled(&super::row::element(api, &api.schema(&one.schema)).0))
}

/// `apiVersion` and `kind` are constants where the schema states its group, version and kind.
fn make_kind_constant(table: &mut Table<'_>) {
    let api = table.api;
    let stated = table
        .shapes
        .request()
        .map(|request| api.keyword(&request.position, "x-kubernetes-group-version-kind"));
    let Some([only]) = stated.iter().flatten().next().map(Tree::elements) else {
        return;
    };
    let text = |name| only.get(name).and_then(Tree::as_str).unwrap_or_default();
    let version = format!("{}/{}", text("group"), text("version"));
    for (name, value) in [
        ("api_version", version.trim_start_matches('/')),
        ("kind", text("kind")),
    ] {
        let found = table.position(name).filter(|_| !value.is_empty());
        let Some(at) = found.filter(|at| !table.stays_argument(&table.rows[*at])) else {
            continue;
        };
        table.rows[at].change_requests(api, |one| {
            let constant = one.changed(api, value, |schema| {
                schema.shape = Shape::String;
                schema.values = vec![Tree::String(value.into())];
            });
            Some(Occurrence {
                required: true,
                ..constant
            })
        });
        table.rows[at].note(
            "field.constant",
            "the schema states its group, version and kind",
        );
    }
}
