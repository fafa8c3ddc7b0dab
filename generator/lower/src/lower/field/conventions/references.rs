//! Collapses request objects that only carry the id of another object: `rack: {id}` becomes `rack_id`.

use super::row::{self, Row};
use super::{Table, noise};
use crate::lower::field::per_body::Shapes;
use crate::lower::field::projection::{self, EACH};
use crate::lower::field::{Occurrence, compatibility};
use crate::naming;
use crate::openapi::{Additional, Api, Schema, Shape};
use crate::source::Tree;
use std::rc::Rc;
use tfsdk_conventions::id;

/// Which properties a reference object may have beside the id.
#[derive(Clone, Copy, PartialEq)]
pub enum Style {
    Plain,
    /// Optional names and links.
    Described,
    /// A resource identifier object, which must have its `type`.
    JsonApi,
}

/// How a request wraps ids.
#[derive(PartialEq)]
pub struct Reference {
    pub is_list: bool,
    /// The property with the id.
    pub key: String,
    /// `type=people`, or empty.
    pub constant: String,
}

/// Rewrites each such row to send and read only ids. A response-only row that already has the name `rack_id` is merged
/// in.
pub fn collapse(table: &mut Table<'_>) {
    let api = table.api;
    for at in table.select(|row| row.sent.is_some() && !table.is_named(row)) {
        let noun = naming::singular(&table.rows[at].name);
        let style = match table.site.is_publishable
            && noise::names_other_object(table.site.collections, &noun)
        {
            true => Style::Described,
            false => Style::Plain,
        };
        if table.site.is_publishable {
            prefer_bare_ids(api, &mut table.rows[at]);
        }
        let Some(reference) = of_requests(api, &table.rows[at], style) else {
            continue;
        };
        let name = id_name(&table.rows[at].name, reference.is_list);
        let duplicate = table.position(&name).filter(|duplicate| *duplicate != at);
        let duplicate = duplicate.filter(|duplicate| table.is_spare(&table.rows[*duplicate]));
        if name != table.rows[at].name && table.is_taken(&name) && duplicate.is_none() {
            continue;
        }
        to_ids(api, &mut table.rows[at], style);
        if let Some(duplicate) = duplicate {
            let source = table.rows[duplicate].clone();
            table.rows[at].read_from(api, &source, &[]);
            table.rows[duplicate].is_merged = true;
        }
    }
    table.remove_merged();
}

/// Whether the property `wire` of a reference only describes the target, so that the server fills it in. An object
/// counts as a reference if requests and responses share its schema, and it is named `…Ref` or has only keys and links.
pub fn describes_target(object: &Shapes, wire: &str) -> bool {
    let (Some(sent), Some(read)) = (object.request(), &object.read) else {
        return false;
    };
    let is_key = |name: &str| id::OF_REFERENCES.contains(&name) || name == "type";
    let is_link = |name: &str| id::is_self_link(&naming::fold(name)) && !is_key(name);
    let is_named = || {
        let name = sent.name().and_then(|name| naming::attribute(&name).ok());
        name.is_some_and(|name| matches!(name.rsplit('_').next(), Some("ref" | "reference")))
    };
    let has_only_links = || {
        let mut names = sent.properties().iter().map(|one| one.name.as_str());
        names.all(|name| is_key(name) || is_link(name) || name == "name")
    };
    sent.property("id").is_some()
        && sent.position == read.position
        && !is_key(wire)
        && (is_link(wire) && has_only_links() || is_named())
}

/// `owner_id` for `owner`, `tag_ids` for `tags`.
pub fn id_name(name: &str, is_list: bool) -> String {
    match is_list {
        _ if name.ends_with("_id") || name.ends_with("_ids") => name.to_owned(),
        true => format!("{}_ids", naming::singular(name)),
        false => format!("{name}_id"),
    }
}

/// The steps to the ids in the object or objects of a response, and whether it is a list.
pub fn id_steps(api: &Api, response: &Rc<Schema>) -> Option<(Vec<String>, bool)> {
    let (object, is_list) = row::element(api, response);
    let key = id_property(api, &object)?;
    let steps = row::steps(&[EACH, &key]);
    Some((steps[usize::from(!is_list)..].to_vec(), is_list))
}

fn id_property(api: &Api, object: &Schema) -> Option<String> {
    let mut found = id::OF_REFERENCES
        .iter()
        .filter_map(|name| object.property(name));
    let key = found.find(|one| row::is_key(&api.schema(&one.schema)))?;
    Some(key.name.clone())
}

/// Rewrites the row to send and read only ids, if it is a reference.
pub fn to_ids(api: &Api, row: &mut Row, style: Style) {
    let expanded = row.read.as_ref().and_then(|read| id_steps(api, read));
    let is_list = match (of_requests(api, row, style), &expanded) {
        (Some(reference), _) => {
            send_ids(api, row, &reference);
            reference.is_list
        }
        (None, Some((_, is_list))) if row.sent.is_none() => *is_list,
        _ => return,
    };
    let is_read_as_id = (row.sent.as_ref().zip(row.read.as_ref()))
        .is_some_and(|(sent, read)| compatibility::agree(api, sent, read));
    match expanded {
        Some((steps, _)) => row.read_from(api, &row.clone(), &steps),
        None if !is_read_as_id => {
            row.field.bodies.read = None;
            row.refresh(api);
        }
        None => {}
    }
    row.name = id_name(&row.name, is_list);
    row.note("field.reference", "it refers to other objects by id");
}

pub fn send_ids(api: &Api, row: &mut Row, reference: &Reference) {
    let skipped = usize::from(!reference.is_list);
    let steps = row::steps(&[EACH, &reference.key]);
    row.change_requests(api, |whole| {
        let outer = api.schema(&whole.schema);
        let ids = projection::follow(api, whole, &steps[skipped..])?;
        // The id is read-only in its own object, but not as a reference.
        let id = Schema::clone(&api.schema(&ids.schema));
        let argument = whole.changed(api, "id", |schema| {
            *schema = Schema {
                read_only: outer.read_only,
                write_only: false,
                create_only: outer.create_only,
                nullable: outer.nullable,
                deprecated: outer.deprecated,
                default: None,
                description: outer.description.clone(),
                ..id
            };
        });
        Some(argument)
    });
    let object = format!("{{{}}}", reference.constant);
    let written = row::steps(&[EACH, &object, &reference.key]);
    row.sent_at.extend_from_slice(&written[skipped..]);
}

/// The reference that all requests agree on.
fn of_requests(api: &Api, row: &Row, style: Style) -> Option<Reference> {
    row.sent.as_ref()?;
    let bodies = &row.field.bodies;
    let requests = bodies.create.iter().chain(&bodies.update);
    let mut all = requests.map(|one| of_request(api, one, style));
    let first = all.next()??;
    all.all(|other| other.as_ref() == Some(&first))
        .then_some(first)
}

fn of_request(api: &Api, request: &Occurrence, style: Style) -> Option<Reference> {
    let (object, is_list) = row::element(api, &api.schema(&request.schema));
    let key = id_property(api, &object).filter(|_| row::is_plain_object(&object))?;
    let is_open = matches!(&object.shape, Shape::Object(one) if one.additional == Additional::Any);
    let mut others = object.properties().iter().filter(|one| match style {
        Style::JsonApi => one.name == "type",
        _ if one.name == key || api.schema(&one.schema).read_only => false,
        Style::Plain => true,
        Style::Described => one.required || !only_describes(&one.name, &object, &key),
    });
    let constant = match (others.next(), others.next()) {
        (None, _) => String::new(),
        (Some(only), None) => {
            let value = only_value(&api.schema(&only.schema), style)?;
            format!("{}={value}", only.name)
        }
        _ => return None,
    };
    let id = object.property(&key)?;
    let is_settable = id.required || request.required || !api.schema(&id.schema).read_only;
    (style == Style::JsonApi || is_settable && !is_open).then_some(Reference {
        is_list,
        key,
        constant,
    })
}

/// Whether the property is a link, or a name beside a required id. Beside an optional id, a name may select the target.
pub fn only_describes(property: &str, object: &Schema, key: &str) -> bool {
    let name = naming::attribute(property).unwrap_or_default();
    let is_link = id::is_self_link(&naming::fold(&name)) || name.ends_with("_url");
    let is_name = id::DISPLAYED.contains(&name.as_str()) || id::is_name(&name) || name == "summary";
    is_link || is_name && object.property(key).is_some_and(|id| id.required)
}

/// Where a request takes an id or an object that stands for it, and responses have the object, only the id is sent.
fn prefer_bare_ids(api: &Api, row: &mut Row) {
    let Some((steps, is_list)) = row.read.as_ref().and_then(|read| id_steps(api, read)) else {
        return;
    };
    let read = row.read.as_ref().map(|read| row::element(api, read).0);
    let id = read.and_then(|object| Some(api.schema(&object.property(steps.last()?)?.schema)));
    let bare = |request: &Occurrence| {
        let (value, is_many) = row::element(api, &api.schema(&request.schema));
        let Shape::Union(choice) = &value.shape else {
            return None;
        };
        let [whole] = &choice.wholes[..] else {
            return None;
        };
        let scalar = api.schema(&whole.position);
        let is_id =
            is_many == is_list && choice.branches.len() == 1 && scalar.shape == id.as_ref()?.shape;
        is_id.then(|| {
            request.changed(api, "bare", |schema| match is_list {
                true => schema.shape = Shape::Array(Some(whole.position.clone())),
                false => schema.shape = scalar.shape.clone(),
            })
        })
    };
    let bodies = &row.field.bodies;
    if bodies
        .create
        .iter()
        .chain(&bodies.update)
        .all(|one| bare(one).is_some())
    {
        row.change_requests(api, bare);
    }
}

fn only_value(schema: &Schema, style: Style) -> Option<String> {
    let value = match &schema.values[..] {
        [only] => Some(only),
        [] if style == Style::JsonApi => schema.default.as_ref().or(schema.example.as_ref()),
        _ => None,
    };
    value.and_then(Tree::as_str).map(str::to_owned)
}
