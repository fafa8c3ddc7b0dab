//! Decides whether the server sets a value that requests share with responses, from its name, schema and description and
//! from its siblings.
//!
//! | Kind of value | The server sets | Users set |
//! | --- | --- | --- |
//! | Audit value | `last_used_at` of an object with an id | `created_by` in a filter |
//! | Link | `href` beside a settable `id` | `href` alone, which selects a target |
//! | Counter | `member_count` | `replica_count` |
//! | State | `status: creating, ready` | `status: draft, active` |

use crate::infer::{keywords, server_words};
use crate::lexicon::{has_phrase, server_values, states};
use crate::lower::field::conventions::{Row, Table, noise, shape};
use crate::lower::field::secrets;
use crate::openapi::{Api, Schema, Shape};
use tfsdk_conventions::status::{self, State};
use tfsdk_conventions::{id, is_listed};

/// The fields of one object, which are the context of each.
pub struct Object<'a> {
    table: &'a Table<'a>,
    is_root: bool,
    has_id: bool,
    /// Whether requests have the id.
    has_settable_id: bool,
    /// Whether it describes a stored object. In a filter, `created_by` and `state` are conditions.
    is_record: bool,
    /// Whether the schema's `required` list describes only responses. It does if it has both the id and an audit value
    /// such as `created_at`, because no client chooses both.
    required_describes_responses: bool,
}

/// An object without an id is a record if it has this many values such as `created_by`.
const AUDIT_VALUES_OF_RECORD: usize = 3;

impl<'a> Object<'a> {
    pub fn of(table: &'a Table<'a>) -> Self {
        Self::new(table, &table.rows, table.site.is_root)
    }

    fn new(table: &'a Table<'a>, rows: &[Row], is_root: bool) -> Self {
        let has_id = rows.iter().any(is_id);
        let audited = || rows.iter().filter(|row| is_audit_value(row));
        // A property is *inherited* if requests have it only because they share the schema of the response.
        let shared_schema_requires = |row: &Row| row.is_required() && row.is_inherited();
        Self {
            table,
            is_root,
            has_id,
            has_settable_id: rows.iter().any(|row| is_id(row) && row.sent.is_some()),
            is_record: is_root || has_id || audited().count() >= AUDIT_VALUES_OF_RECORD,
            required_describes_responses: is_root
                && rows
                    .iter()
                    .any(|row| is_id(row) && shared_schema_requires(row))
                && audited().any(shared_schema_requires),
        }
    }

    /// `None` if users set it.
    pub fn why_server_sets(&self, row: &Row) -> Option<&'static str> {
        self.evidence(row).or_else(|| self.evidence_in_members(row))
    }

    fn evidence(&self, row: &Row) -> Option<&'static str> {
        let schema = row.sent.as_ref()?;
        // The description of an id may say that the server assigns it, although users send it to select an object.
        let may_select_object = is_id(row) || (row.name.ends_with("_id") && !self.is_root);
        // Users set what requests require. If `required` describes responses, only an audit value or a link overrules
        // it.
        if row.is_required() && !self.required_describes_responses {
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
        } else if !may_select_object && is_described_as_set_by_server(row, schema) {
            Some("its description says that the server sets it")
        } else {
            None
        }
    }

    /// For an object such as `change_log`, of which no argument would remain.
    fn evidence_in_members(&self, row: &Row) -> Option<&'static str> {
        if row.is_required() || !row.is_plain_object(self.table.api) {
            return None;
        }
        let members = row.members(self.table.api);
        let is_root = false;
        let inner = Object::new(self.table, &members, is_root);
        let mut sent = members
            .iter()
            .filter(|member| member.sent.is_some())
            .peekable();
        let server_sets_all =
            sent.peek().is_some() && sent.all(|member| inner.evidence(member).is_some());
        (server_sets_all && !is_filter(&row.name)).then_some("the server sets all its properties")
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

    /// Whether it counts other objects, as `member_count` does, and is not a size that users choose.
    fn is_counter(&self, row: &Row, schema: &Schema) -> bool {
        let Some(noun) = server_words::counted(&row.name) else {
            return false;
        };
        let last = noun.rsplit('_').next().unwrap_or_default();
        // `collections` has the nouns of the API's collections, such as `team` for `/teams`.
        let counts_other_objects = is_listed(last, server_values::COUNTED_ACTIVITY)
            || noise::names_other_object(self.table.site.collections, &noun);
        // The `node_count` of a node pool is its size.
        let is_own_size = self.is_root && self.table.site.noun.starts_with(&noun);
        let is_capacity = is_own_size || is_listed(last, server_values::COUNTED_CAPACITY);
        let is_setting = is_capacity || is_described_as_setting(schema);
        schema.shape == Shape::Integer && self.has_id && counts_other_objects && !is_setting
    }
}

/// A default, a limit, or a description such as "the number of workers to start".
fn is_described_as_setting(number: &Schema) -> bool {
    number.default.is_some()
        || number.maximum.is_some()
        || number.description.contains(" to ")
        || server_words::leaves_choice(&number.description)
}

pub fn is_id(row: &Row) -> bool {
    id::OPAQUE.contains(&row.name.as_str())
}

fn is_filter(name: &str) -> bool {
    let mut words = name.split('_');
    words.any(|word| is_listed(word, server_values::FILTER_WORDS))
}

/// Whether it records when or by whom something happened to the object.
fn is_audit_value(row: &Row) -> bool {
    let Some(schema) = &row.read else {
        return false;
    };
    // An object under a name such as `creator` or `updated_by` describes a user. The other audit values are times and
    // ids.
    let is_user = matches!(schema.shape, Shape::Object(_));
    if is_user && row.name == "creator" {
        return true;
    }
    let has_fitting_type = match is_user {
        true => row.name.ends_with("_by"),
        false => shape::is_key(schema) && schema.values.is_empty(),
    };
    has_fitting_type
        && server_words::audited_event(&row.name, schema.format == "date-time").is_some()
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

/// Whether it is a status whose enum has values that only the server can enter, such as `creating`.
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
    // `words` is a list with spaces between its items.
    let has_word = |words| {
        values
            .iter()
            .any(|value| is_listed(&value.to_lowercase(), words))
    };
    let has_transitions = has(State::Creating) || has(State::Deleting);
    // `ready` and `failed` report health. Beside `completed`, they are the outcome of a task, which a client may
    // report.
    let reports_health =
        has(State::Failed) && has_word(states::READY_VALUES) && !has_word("completed");
    let expires = has_word("expired") && has(State::Deleted);
    let is_automatic = has_transitions || reports_health || expires;
    // With `planned` or `draft`, the API is an inventory, which records the states that people report.
    is_automatic && !has_word("planned draft")
}

fn is_described_as_set_by_server(row: &Row, schema: &Schema) -> bool {
    // The description of `read_only` or `auto_assign` is about what the flag does.
    let is_switch = row.name.contains("only") || row.name.starts_with("auto");
    !is_switch
        && !secrets::is_secret_key(&row.name)
        && server_words::is_set_by_server(&schema.description)
}
