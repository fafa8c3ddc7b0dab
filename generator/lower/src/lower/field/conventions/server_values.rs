//! Takes the server's values out of requests that have them only because they share the schema of responses.
//! `server_owned` knows the commonest names, and `identity::assigned_id` the object's own id.

use super::row::{self, Row};
use super::{Table, noise};
use crate::infer::{keywords, server_words};
use crate::lexicon::{has_phrase, server_values, states};
use crate::lower::field::secrets;
use crate::model::Fact;
use crate::openapi::{Api, Schema, Shape};
use std::mem::discriminant;
use tfsdk_conventions::status::{self, State};
use tfsdk_conventions::{id, is_listed};

pub const SENT_BACK: &str = "an update that replaces its object sends it as the server has it";

/// The fields of one object, which are the context of each.
struct Object<'a> {
    table: &'a Table<'a>,
    is_root: bool,
    has_id: bool,
    has_settable_id: bool,
    /// Whether it describes a stored object. In a filter, `created_by` and `state` are conditions.
    is_record: bool,
    /// Whether `required` describes responses: a client does not choose both the id and the time of the creation.
    requires_responses_values: bool,
}

/// An object without an id is a record if it has this many values such as `created_by`.
const AUDIT_VALUES_OF_RECORD: usize = 3;

pub fn withhold(table: &mut Table<'_>) {
    let object = Object::new(table, &table.rows, table.site.is_root);
    let is_mirrored = table.shapes.is_mirrored();
    let shared = table.select(|row| {
        is_shared(row, is_mirrored) && !table.is_mentioned(row) && !table.stays_argument(row)
    });
    let found = shared.into_iter().filter_map(|at| {
        let row = &table.rows[at];
        Some((at, object.evidence(row).or_else(|| object.of_members(row))?))
    });
    let found = Vec::from_iter(found);
    // An argument needs a member that can be set.
    if found.len() == table.select(|row| row.sent.is_some()).len() {
        return;
    }
    for (at, because) in found {
        let row = &mut table.rows[at];
        if row.is_required() {
            row.note(Fact::Waived.rule(), "it is required only of responses");
        }
        let undo = format!("`{}: {{default: server}}` makes it an argument", row.name);
        row.note(Fact::ServerOwned.rule(), format!("{because}; {undo}"));
        if row.field.bodies.update.is_some() {
            keep_in_updates(row, table.site.is_root);
        }
        row.change_requests(table.api, |_| None);
    }
}

/// The document lets clients set the value, so an update must leave it as the server has it.
fn keep_in_updates(row: &mut Row, is_root: bool) {
    let is_read_only = |schema: &Schema| server_words::is_called_read_only(&schema.description);
    // A newer version than that of the plan would let the update overwrite the changes of others.
    let is_version = server_words::is_version(&row.name);
    if row.read.as_deref().is_some_and(is_read_only) && !is_version && !is_id(row) {
        return;
    }
    let is_stored =
        row.read.as_deref().is_some_and(is_scalar) && server_words::counted(&row.name).is_none();
    if is_root && is_stored {
        row.note(Fact::Echoed.rule(), "a full update may erase what it omits");
    }
    if !(is_root && is_version) {
        row.note(Fact::SentBack.rule(), SENT_BACK);
    }
}

fn is_scalar(schema: &Schema) -> bool {
    keywords::is_single(&schema.shape)
}

fn is_shared(row: &Row, is_mirrored: bool) -> bool {
    let (Some(sent), Some(read)) = (&row.sent, &row.read) else {
        return false;
    };
    let is_alike = discriminant(&sent.shape) == discriminant(&read.shape) && !read.read_only;
    row.is_inherited() || is_mirrored && is_alike
}

impl<'a> Object<'a> {
    fn new(table: &'a Table<'a>, rows: &[Row], is_root: bool) -> Self {
        let has_id = rows.iter().any(is_id);
        let audited = || rows.iter().filter(|row| is_audit_value(row));
        let is_required = |row: &Row| row.is_required() && row.is_inherited();
        Self {
            table,
            is_root,
            has_id,
            has_settable_id: rows.iter().any(|row| is_id(row) && row.sent.is_some()),
            is_record: is_root || has_id || audited().count() >= AUDIT_VALUES_OF_RECORD,
            requires_responses_values: is_root
                && rows.iter().any(|row| is_id(row) && is_required(row))
                && audited().any(is_required),
        }
    }

    /// Why the server sets the row.
    fn evidence(&self, row: &Row) -> Option<&'static str> {
        let schema = row.sent.as_ref()?;
        // In a nested object, an id that the server has assigned selects another object.
        let is_key = is_id(row) || row.name.ends_with("_id") && !self.is_root;
        if row.is_required() && !self.requires_responses_values {
            None
        } else if is_audit_value(row) && self.is_record {
            Some("the server records when and by whom the object is changed or used")
        } else if self.is_link(row, schema) {
            Some("the server adds links")
        } else if row.is_required() {
            None
        } else if self.is_counter(row, schema) {
            Some("the server counts other objects")
        } else if is_lifecycle_state(self.table.api, row, schema) && self.is_record {
            Some("it has states that only the server can enter")
        } else if self.is_root && matches!(row.name.as_str(), "etag" | "e_tag") {
            Some("the server changes it with each write")
        } else if !is_key && is_described(row, schema) {
            Some("its description says that the server sets it")
        } else {
            None
        }
    }

    /// The same for an object such as `change_log`, of which no argument would remain.
    fn of_members(&self, row: &Row) -> Option<&'static str> {
        if row.is_required() || !row.is_plain_object(self.table.api) {
            return None;
        }
        let members = row.members(self.table.api);
        let inner = Object::new(self.table, &members, false);
        let mut sent = members
            .iter()
            .filter(|member| member.sent.is_some())
            .peekable();
        let is_filled =
            sent.peek().is_some() && sent.all(|member| inner.evidence(member).is_some());
        (is_filled && !is_filter(&row.name)).then_some("the server sets all its properties")
    }

    fn is_link(&self, row: &Row, schema: &Schema) -> bool {
        // Without an id that can be set, the link is what selects the target of a reference.
        let is_redundant = self.has_settable_id;
        match row.name.as_str() {
            "links" => row.read_at == ["_links"] || is_navigation(self.table.api, schema),
            "href" | "self" | "self_link" | "self_url" | "self_uri" | "html_url"
            | "resource_uri" => schema.shape == Shape::String && is_redundant,
            _ => false,
        }
    }

    fn is_counter(&self, row: &Row, schema: &Schema) -> bool {
        let Some(noun) = server_words::counted(&row.name) else {
            return false;
        };
        let last = noun.rsplit('_').next().unwrap_or_default();
        let is_other = is_listed(last, server_values::COUNTED_ACTIVITY)
            || noise::names_other_object(self.table.site.collections, &noun);
        let is_setting = is_listed(last, server_values::COUNTED_CAPACITY)
            || self.is_root && self.table.site.noun.starts_with(&noun)
            || schema.default.is_some()
            || schema.maximum.is_some()
            || schema.description.contains(" to ")
            || server_words::leaves_choice(&schema.description);
        schema.shape == Shape::Integer && self.has_id && is_other && !is_setting
    }
}

fn is_id(row: &Row) -> bool {
    id::OPAQUE.contains(&row.name.as_str())
}

fn is_filter(name: &str) -> bool {
    let mut words = name.split('_');
    words.any(|word| is_listed(word, server_values::FILTER_WORDS))
}

fn is_audit_value(row: &Row) -> bool {
    let Some(schema) = &row.read else {
        return false;
    };
    let is_user = matches!(schema.shape, Shape::Object(_));
    if is_user && row.name == "creator" {
        return true;
    }
    let fits =
        row::is_key(schema) && schema.values.is_empty() || is_user && row.name.ends_with("_by");
    fits && server_words::audited_event(&row.name, schema.format == "date-time").is_some()
        && !has_phrase(&schema.description, &["filter", "match"])
}

/// Whether it holds links by their relation, unlike the bookmarks of a dashboard.
fn is_navigation(api: &Api, links: &Schema) -> bool {
    if let Some(element) = links.element() {
        return api.schema(element).property("rel").is_some();
    }
    let mut members = links.properties().iter();
    members.any(|member| {
        member.name == "self" || api.schema(&member.schema).property("href").is_some()
    })
}

fn is_lifecycle_state(api: &Api, row: &Row, schema: &Schema) -> bool {
    let Some(read) = &row.field.bodies.read else {
        return false;
    };
    if !is_listed(&row.name, states::SERVER_STATUS_NAMES)
        || schema.default.is_some()
        || server_words::leaves_choice(&schema.description)
    {
        return false;
    }
    let values = keywords::enum_values(api, &read.schema);
    let has = |state| values.iter().any(|value| status::of_object(value) == state);
    let has_word = |words| {
        values
            .iter()
            .any(|value| is_listed(&value.to_lowercase(), words))
    };
    let is_automatic = has(State::Creating)
        || has(State::Deleting)
        || has(State::Failed) && has_word(states::READY_VALUES) && !has_word("completed")
        || has_word("expired") && has(State::Deleted);
    // An inventory records the states that people report.
    is_automatic && !has_word("planned draft")
}

fn is_described(row: &Row, schema: &Schema) -> bool {
    let is_switch = row.name.contains("only") || row.name.starts_with("auto");
    !is_switch
        && !secrets::is_secret_key(&row.name)
        && server_words::is_set_by_server(&schema.description)
}
