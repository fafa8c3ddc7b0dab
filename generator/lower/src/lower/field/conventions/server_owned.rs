//! Removes from requests the optional properties that only the server sets, by their well-known names. They are in the
//! request schema only because responses share it. `server_values` finds more.
//!
//! | Property | Fact |
//! | --- | --- |
//! | `updated_at`, `self`, `links`, the `status` of a Kubernetes object | [`Fact::ServerOwned`] |
//! | `created_at` | [`Fact::Echoed`]: a full update sends the stored value back, so as not to erase it |

use super::{Row, Table, kubernetes_kind, noise, shape};
use crate::lexicon::server_values;
use crate::model::Fact;
use crate::openapi::Api;
use tfsdk_conventions::is_listed;

/// Why the server sets a property.
#[derive(Clone, Copy)]
struct Evidence {
    fact: Fact,
    because: &'static str,
}

const RECORDS_CREATION: Evidence = Evidence {
    fact: Fact::Echoed,
    because: "the server records the creation",
};
const RECORDS_CHANGES: Evidence = server_owned("the server records each change");

const fn server_owned(because: &'static str) -> Evidence {
    Evidence {
        fact: Fact::ServerOwned,
        because,
    }
}

/// What the fields of an object show about it as a whole.
struct Object {
    is_kubernetes: bool,
    is_kubernetes_metadata: bool,
    has_id: bool,
    /// Whether requests and responses have the same schema.
    shares_schema: bool,
}

/// Removes each such property from the requests, and records why. Users do not choose a Kubernetes object's `kind`
/// either, but requests need it, so it becomes a constant.
pub(super) fn withhold(table: &mut Table<'_>) {
    let object = Object::of(table);
    let is_optional_argument = |row: &Row| row.sent.is_some() && !row.is_required();
    // `stays_argument` holds if the mapping keeps the property in requests, as by an entry for it.
    let may_be_computed =
        |row: &Row| is_optional_argument(row) && row.read.is_some() && !table.stays_argument(row);
    for at in table.select(may_be_computed) {
        let Some(Evidence { fact, because }) = object.evidence(table, &table.rows[at]) else {
            continue;
        };
        let row = &mut table.rows[at];
        let was_in_update = row.field.bodies.update.is_some();
        row.remove_from_requests(table.api);
        row.note(fact.rule(), because);
        // The update sends the value as a fresh read has it, and not as the state has it.
        if fact == Fact::Echoed && was_in_update && table.site.withholds_server_values {
            row.note(Fact::FieldSentBack.rule(), super::server_values::SENT_BACK);
        }
    }
    if object.is_kubernetes && table.site.is_root {
        kubernetes_kind::make_constants(table);
    }
}

impl Object {
    fn of(table: &Table<'_>) -> Self {
        let has = |names: &[&str]| names.iter().all(|name| table.position(name).is_some());
        let schemas = table.shapes.request().zip(table.shapes.read.as_ref());
        Self {
            is_kubernetes: has(&server_values::KUBERNETES_FIELDS),
            is_kubernetes_metadata: has(&["resource_version", "managed_fields"]),
            has_id: has(&["id"]),
            shares_schema: schemas
                .is_some_and(|(request, response)| request.position == response.position),
        }
    }

    /// `None` if users may set the property.
    fn evidence(&self, table: &Table<'_>, row: &Row) -> Option<Evidence> {
        let (api, site, name) = (table.api, table.site, row.name.as_str());
        if self.is_kubernetes && name == "status" {
            return Some(server_owned("it is the observed state"));
        }
        if self.is_kubernetes_metadata && server_values::OBJECT_META_FIELDS.contains(&name) {
            return Some(server_owned("the server maintains this metadata"));
        }
        if row.read_at == ["_embedded"] || noise::path_to_own_link(api, row).is_some() {
            return Some(server_owned("the server adds links and related objects"));
        }
        // A request with a schema of its own lists such a property on purpose.
        if self.shares_schema && site.is_root {
            if server_values::MODIFICATION_FIELDS.contains(&name) {
                return Some(RECORDS_CHANGES);
            }
            if server_values::CREATION_FIELDS.contains(&name) {
                return Some(RECORDS_CREATION);
            }
        }

        if name == "self" && self.shares_schema && self.has_id {
            return Some(server_owned("it is the object's own URL"));
        }
        // In another object, such as a filter, `created_by` may be a setting.
        let is_stored_object = site.is_root || self.has_id;
        let has_schema_of_response = row.is_inherited();
        if is_stored_object
            && has_schema_of_response
            && let Some(evidence) = audit_field(name)
        {
            return Some(evidence);
        }
        has_only_read_only_members(api, row)
            .then_some(server_owned("all its properties are read-only"))
    }
}

/// The evidence if `name` only records when or by whom the object was created or changed, as `last_modified_by` does.
fn audit_field(name: &str) -> Option<Evidence> {
    // Words such as `last`, `at` and `by` are dropped, which leaves the event.
    let words = name
        .split('_')
        .filter(|word| !is_listed(word, server_values::AUDIT_FILLERS));
    match Vec::from_iter(words)[..] {
        // Alone, a noun may be a section of settings.
        _ if matches!(name, "creation" | "modification") => None,
        ["created" | "creation"] => Some(RECORDS_CREATION),
        ["updated" | "modified" | "modification"] => Some(RECORDS_CHANGES),
        _ => None,
    }
}

/// Whether requests have it as an object in which users could set nothing. False for an object that requires its `id`,
/// which is a reference.
fn has_only_read_only_members(api: &Api, row: &Row) -> bool {
    row.field.bodies.requests().all(|request| {
        let object = shape::element(api, &api.schema(&request.schema));
        let is_reference = object.property("id").is_some_and(|id| id.required);
        let mut properties = object.properties().iter();
        shape::is_plain_object(&object)
            && !is_reference
            && properties.all(|property| shape::is_read_only(api, property))
    })
}
