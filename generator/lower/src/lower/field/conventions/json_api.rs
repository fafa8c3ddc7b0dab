//! Flattens JSON:API objects: the members of `attributes` and `relationships` become the resource's own fields.

use super::row::Row;
use super::{Table, references};
use crate::lower::field::Occurrence;
use crate::lower::field::per_body::Shapes;
use crate::model::Fact;
use crate::openapi::Schema;

const MEMBERS: [&str; 7] = [
    "attributes",
    "id",
    "lid",
    "links",
    "meta",
    "relationships",
    "type",
];

pub fn is_resource_object(shapes: &Shapes) -> bool {
    let has = |body: &Schema, name| body.property(name).is_some();
    let has_fields = |body: &Schema| has(body, "attributes") || has(body, "relationships");
    let mut properties = shapes.all().flat_map(|body| body.properties());
    shapes
        .all()
        .any(|body| has(body, "type") && has_fields(body))
        && properties.all(|one| MEMBERS.contains(&one.name.as_str()))
}

/// Replaces the `attributes` and `relationships` rows with their members. A relationship becomes the ids of its
/// targets.
pub fn flatten(table: &mut Table<'_>) {
    let attributes = take_members(table, "attributes");
    let relationships = take_members(table, "relationships");
    if attributes.is_empty() && relationships.is_empty() {
        return;
    }
    require_type(table, &attributes);
    leave_id_to_server(table);
    for mut row in attributes {
        if table.is_taken(&row.name) {
            row.name = format!("attributes_{}", row.name);
        }
        row.note("field.json_api", "it is a JSON:API attribute");
        table.rows.push(row);
    }
    for row in relationships {
        add_relationship(table, &row);
    }
}

fn take_members(table: &mut Table<'_>, name: &str) -> Vec<Row> {
    let api = table.api;
    let is_flat = |at: &usize| {
        let row = &table.rows[*at];
        !table.is_named(row) && row.is_plain_object(api)
    };
    let found = table.position(name).filter(is_flat);
    found.map_or(Vec::new(), |at| table.rows.remove(at).members(api))
}

/// Every request must have `type`, also where the document does not require it.
fn require_type(table: &mut Table<'_>, attributes: &[Row]) {
    let Some(at) = table.position("type") else {
        return;
    };
    let (api, row) = (table.api, &mut table.rows[at]);
    row.change_requests(api, |one| {
        let typed = one.changed(api, "type", |schema| {
            let example = schema.example.clone().filter(|_| schema.values.len() != 1);
            schema.default = schema.default.take().or(example);
            (schema.read_only, schema.nullable) = (false, false);
        });
        Some(Occurrence {
            required: true,
            ..typed
        })
    });
    if attributes.iter().any(|one| one.name == "type") {
        "resource_type".clone_into(&mut row.name);
    }
    row.note(Fact::Repeated.rule(), "JSON:API requests require it");
}

/// Removes `id` from the requests' arguments, unless the create requires it or the mapping names it.
fn leave_id_to_server(table: &mut Table<'_>) {
    let Some(at) = table.position("id") else {
        return;
    };
    let (api, is_named) = (table.api, table.stays_argument(&table.rows[at]));
    let row = &mut table.rows[at];
    let create = row.field.bodies.create.as_ref();
    let is_chosen = create.is_some_and(|one| one.required && !api.schema(&one.schema).read_only);
    if !is_chosen && !is_named && row.read.is_some() {
        row.change_requests(api, |_| None);
    }
    if table.shapes.update.is_some() {
        row.note(Fact::Repeated.rule(), "JSON:API updates require it");
    }
}

fn add_relationship(table: &mut Table<'_>, relationship: &Row) {
    let api = table.api;
    let mut row = relationship.member(api, "data");
    row.name.clone_from(&relationship.name);
    let (own, outer) = (&mut row.field.bodies, &relationship.field.bodies);
    for (data, outer) in [
        (&mut own.create, &outer.create),
        (&mut own.update, &outer.update),
    ] {
        if let (Some(data), Some(outer)) = (data, outer) {
            data.required = outer.required;
        }
    }
    if row.sent.is_none() && row.read.is_none() {
        if relationship.sent.is_none() {
            let because = "the relationship has no `data`".to_owned();
            return table.dropped.push((relationship.source(), because));
        }
        row = relationship.clone();
    } else if !table.is_named(&row) {
        references::to_ids(api, &mut row, references::Style::JsonApi);
    }
    if table.is_taken(&row.name) {
        row.name = format!("relationships_{}", row.name);
    }
    row.note("field.json_api", "it is a JSON:API relationship");
    table.rows.push(row);
}
