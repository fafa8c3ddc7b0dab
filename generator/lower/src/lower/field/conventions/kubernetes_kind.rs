//! Makes the `apiVersion` and `kind` of a Kubernetes object constants, if its schema states one group, version and kind.
//!
//! ```text
//! schema       x-kubernetes-group-version-kind: [{group: apps, version: v1, kind: Deployment}]
//! constants    apiVersion: apps/v1, kind: Deployment
//! ```

use super::Table;
use crate::lower::field::Occurrence;
use crate::openapi::Shape;
use crate::source::Tree;

pub fn make_constants(table: &mut Table<'_>) {
    let Some(request) = table.shapes.request() else {
        return;
    };
    let stated = table
        .api
        .keyword(&request.position, "x-kubernetes-group-version-kind");
    let Some([only]) = stated.first().map(Tree::elements) else {
        return;
    };
    let text = |name| only.get(name).and_then(Tree::as_str).unwrap_or_default();
    let api_version = format!("{}/{}", text("group"), text("version"));
    // The core group has no name, so its `apiVersion` is just `v1`.
    make_constant(table, "api_version", api_version.trim_start_matches('/'));
    make_constant(table, "kind", text("kind"));
}

fn make_constant(table: &mut Table<'_>, name: &str, value: &str) {
    let Some(at) = table.position(name) else {
        return;
    };
    if value.is_empty() || table.stays_argument(&table.rows[at]) {
        return;
    }
    let (api, row) = (table.api, &mut table.rows[at]);
    row.change_requests(api, |request| {
        let constant = request.changed(api, value, |schema| {
            schema.shape = Shape::String;
            schema.values = vec![Tree::String(value.into())];
        });
        Some(Occurrence {
            required: true,
            ..constant
        })
    });
    row.note(
        "field.constant",
        "the schema states its group, version and kind",
    );
}
