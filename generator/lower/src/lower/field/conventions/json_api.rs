//! Flattens JSON:API objects: the members of `attributes` and `relationships` become the resource's own fields.
//!
//! ```text
//! {"type": "articles", "id": "1", "attributes": {"title": "…"}, "relationships": {"author": {"data": {"type": "people", "id": "9"}}}}
//!
//! fields: type, id, title, author_id
//! ```

use super::row::Row;
use super::{Table, references};
use crate::lower::field::Occurrence;
use crate::lower::field::per_body::Shapes;
use crate::model::Fact;
use crate::openapi::Schema;

/// The members that the JSON:API specification allows in a resource object.
const MEMBERS: [&str; 7] = [
    "attributes",
    "id",
    "lid",
    "links",
    "meta",
    "relationships",
    "type",
];

/// Whether the bodies have only those members, and one has a `type` beside `attributes` or `relationships`.
pub fn is_resource_object(shapes: &Shapes) -> bool {
    let has = |body: &Schema, name| body.property(name).is_some();
    let has_fields = |body: &Schema| has(body, "attributes") || has(body, "relationships");
    let mut properties = shapes.all().flat_map(|body| body.properties());
    let has_only_known_members =
        properties.all(|property| MEMBERS.contains(&property.name.as_str()));
    has_only_known_members
        && shapes
            .all()
            .any(|body| has(body, "type") && has_fields(body))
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

/// Removes the row `name` and returns its members, unless the mapping or its schema keeps it whole.
fn take_members(table: &mut Table<'_>, name: &str) -> Vec<Row> {
    let Some(at) = table.position(name) else {
        return Vec::new();
    };
    if table.has_entry(&table.rows[at]) || !table.rows[at].is_plain_object(table.api) {
        return Vec::new();
    }
    table.rows.remove(at).members(table.api)
}

/// Every request must have `type`, also where the document does not require it.
fn require_type(table: &mut Table<'_>, attributes: &[Row]) {
    let Some(at) = table.position("type") else {
        return;
    };
    let (api, row) = (table.api, &mut table.rows[at]);
    row.change_requests(api, |request| {
        let typed = request.changed(api, "type", |schema| {
            // Without a constant or a default, only the example shows the value.
            if schema.default.is_none() && schema.values.len() != 1 {
                schema.default.clone_from(&schema.example);
            }
            (schema.read_only, schema.nullable) = (false, false);
        });
        Some(Occurrence {
            required: true,
            ..typed
        })
    });
    // The object's own attribute `type` gets the plain name.
    if attributes.iter().any(|attribute| attribute.name == "type") {
        "resource_type".clone_into(&mut row.name);
    }
    // `Repeated` makes every update send the value, although it is unchanged.
    row.note(Fact::Repeated.rule(), "JSON:API requests require it");
}

/// Removes `id` from the requests' arguments, unless the create requires it or the mapping names it.
fn leave_id_to_server(table: &mut Table<'_>) {
    let Some(at) = table.position("id") else {
        return;
    };
    let (api, stays_argument) = (table.api, table.stays_argument(&table.rows[at]));
    let row = &mut table.rows[at];
    let create = row.field.bodies.create.as_ref();
    let is_chosen_by_client =
        create.is_some_and(|id| id.required && !api.schema(&id.schema).read_only);
    if !is_chosen_by_client && !stays_argument && row.read.is_some() {
        row.remove_from_requests(api);
    }
    if table.shapes.update.is_some() {
        row.note(Fact::Repeated.rule(), "JSON:API updates require it");
    }
}

/// Adds the row for the `data` of a relationship, under the name of the relationship.
fn add_relationship(table: &mut Table<'_>, relationship: &Row) {
    let api = table.api;
    let mut row = relationship.member(api, "data");
    row.name.clone_from(&relationship.name);
    // The argument is required if the relationship is, whatever the relationship says of its `data`.
    let (of_data, of_relationship) = (&mut row.field.bodies, &relationship.field.bodies);
    for (data, outer) in [
        (&mut of_data.create, &of_relationship.create),
        (&mut of_data.update, &of_relationship.update),
    ] {
        if let (Some(data), Some(outer)) = (data, outer) {
            data.required = outer.required;
        }
    }
    // Without `data`, a relationship in responses has no ids to read.
    if row.sent.is_none() && row.read.is_none() {
        if relationship.sent.is_none() {
            let because = "the relationship has no `data`".to_owned();
            return table.dropped.push((relationship.source(), because));
        }
        // Requests take the relationship without `data`, so it stays as they describe it.
        row = relationship.clone();
    } else if !table.has_entry(&row) {
        references::reduce_to_ids(api, &mut row, references::Style::JsonApi);
    }
    if table.is_taken(&row.name) {
        row.name = format!("relationships_{}", row.name);
    }
    row.note("field.json_api", "it is a JSON:API relationship");
    table.rows.push(row);
}
