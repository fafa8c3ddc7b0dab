//! Pairs properties that requests and responses name or nest differently, so that they become one field.
//!
//! The fields of one object are the [`Row`]s of a [`Table`]. Each convention recognises a habit of APIs, rewrites the
//! rows and records a reason. [`apply`] has their order.
//!
//! ```text
//! before    name        sent at     read at         after    name        sent at     read at
//!           owner_id    owner_id    -                        owner_id    owner_id    owner.id
//!           owner       -           owner                    owner       -           owner
//! ```
//!
//! | Question | Modules |
//! | --- | --- |
//! | Where do responses have a value that requests send? | `spelling`, `expanded`, `sections`, `untyped`, `parents` |
//! | Which objects only refer to another object? | `references`, `key_references`, `targets` |
//! | Which objects only wrap the fields? | `json_api`, `lone_wrapper`, `sections` |
//! | Which values does only the server set? | `server_owned`, `server_values`, `readable` |
//! | Which values are constants? | `kubernetes_kind` |
//! | Which values are of no use? | `noise` |
//! | What do the conventions work on? | `table`, `row`, `site`, `index`, `nouns`, `shape` |
//!
//! | Term | Meaning |
//! | --- | --- |
//! | reference, target | A value that selects another object, and that object: `rack: {id: 4}` and the rack |
//! | key | The property of a target by which a reference selects it, such as `id` or `slug` |
//! | expanded | Returned as the whole target, where requests send only its key |
//! | section | An object that only groups fields, such as `settings` |
//! | steps | A property path. The step `*` stands for each element: `editors.*.id` |
//! | `at` | The position of a row in the table |
//! | `sent`, `read` | A row's schema in requests, and in the read's response. `None` if that side lacks it |
//! | inherited | In requests only because they share the schema of responses |
//! | entry | An attribute's line in the mapping |
//!
//! A property whose entry in the mapping has `inferred: undo` keeps its name and structure.

mod expanded;
mod index;
mod json_api;
mod key_references;
mod kubernetes_kind;
mod lone_wrapper;
pub mod noise;
mod nouns;
mod parents;
mod readable;
mod references;
mod row;
mod sections;
pub mod server_owned;
mod server_values;
mod shape;
mod site;
mod spelling;
mod table;
pub mod targets;
mod untyped;

use self::index::Index;
use self::row::Row;
use self::table::Table;
use super::Fields;
use super::per_body::Shapes;
use crate::openapi::Api;

pub use self::parents::PathParameters;
pub use self::references::{describes_target, id_name, only_describes};
pub use self::sections::is_section_name;
pub use self::site::Site;

/// The fields of an object, and the properties that have none with the reason.
pub fn apply(api: &Api, shapes: &Shapes, site: &Site<'_>) -> (Fields, Vec<(String, String)>) {
    let fields = Fields::of(shapes);
    let is_json_api = site.is_root && json_api::is_resource_object(shapes);
    let has_request = shapes.request().is_some();
    if !has_request && !is_json_api {
        return (fields, Vec::new());
    }
    let mut table = Table::new(api, site, shapes, fields);
    if is_json_api {
        json_api::flatten(&mut table);
    }
    if has_request {
        pair_requests_with_responses(&mut table);
    }
    table.into_fields()
}

/// The order matters: each convention sees the rows as the earlier ones have left them.
fn pair_requests_with_responses(table: &mut Table<'_>) {
    references::schemas::correct(table);
    server_owned::withhold(table);
    sections::embedded::lift(table);
    references::collapse(table);
    spelling::pair(table);
    sections::in_requests::lift(table);
    expanded::read_back(table);
    sections::in_responses::read_back(table);
    expanded::read_back_maps(table);
    untyped::assume(table);
    parents::bind(table);
    lone_wrapper::flatten(table);
    if table.site.withholds_server_values {
        server_values::withhold(table);
    }
    if table.site.reduces_references {
        key_references::reduce(table);
    }
    if table.site.shows_server_values {
        readable::derive_addresses(table);
    }
    noise::mark(table);
}
