//! Lists every kind of line that `--fix` can write, with the observation that proves it. A line without its observation,
//! or of a kind that is not listed, is only suggested.
//!
//! One rule holds for all: **a configuration that worked before the line still works, every state of the server can still
//! be configured, and no import erases a value because of it.** The last column has the ways in which a line could break
//! it. `tests/styles/rule.py` checks the rule with Terraform.
//!
//! | Line | Observation | Only suggested if |
//! | --- | --- | --- |
//! | `create`, `read`, `delete`, `list`, `find`, `id` | The search has created an object, read its test values, and deleted it. An id that has worked stays the key, also if a name has the same value, whether it comes from the body, a header or `find` (`search/lines/kept_key`) | |
//! | `unwrap`, `wrap`, `to`, `as`, `type`, `undocumented`, `read: always`, an overlay action | A read has the test value there, or with that type | |
//! | `from` | A read has the test value there | It picks a list element by position, and the argument forces replacement. No test shows that the list never changes |
//! | `update`, `then`, `etag`, `lock`, `on_conflict` | The provider's write failed or was ignored, and this one stored the value | A `PUT` for a working `PATCH` would have to send a value that no read returns. The old update may have changed an argument that the new one has not stored, and `then` cannot keep it for that one (`trials/replaced_update`) |
//! | `wait`, `consistency` | A task, a busy status, or a read that missed a new object | |
//! | `gone` | The read of a deleted object returned it, and no invalid request did | |
//! | `soft_delete` | The delete set the mark | An update sets it too, as with `archived` |
//! | `equal`, `order`, `own` | A read has the test value in another spelling or order, or beside the server's own | |
//! | `read: never` | The server accepted the value, and no read has it, or only in a list for which `from` is only suggested | A property has it as it was sent |
//! | `{default: 19, clear: reset}` | Two new objects had 19, and none with other arguments or another setting of its parent had another value. The second key keeps a value that was never configured (`unconfigured`) | No read shows the argument; null is a state of its own; a new object has another value |
//! | `default: {}` | A new object had some of its members. A computed object also gets `clear: reset` | |
//! | `default: server` | A new object had a value, and no removal restored it. Or it was an argument, and the other lines would make it read-only (`trials/kept_arguments`) | A removal stores null |
//! | `clear: reset` | A new object had a value. Removals are sent as before | It is a flag that plans have left alone, and would then turn off |
//! | `clear: send_null`, `clear: send_empty` | A read lacks the value after that update. If no read shows it, only that update was accepted. A computed argument also gets `default: server`, and so stays computed | |
//! | `optional` | A create without it worked, and an update set and cleared it | The argument was computed, so that plans would erase an imported value |
//! | `required` | A create without it was rejected | Only updates need it |
//! | `computed` | No write stored it, and the server chose a value | A write has stored it |
//! | `replace` | An update was rejected, and a create stored the same value. Or the id of a new object repeats the argument, and a rename fails | An update has worked (`trials/conclusion`) |
//! | `volatile: true` | It changed in an update of another argument | |
//! | `volatile: {with: name}` | It stayed in an update of each other argument | Children may change it (`outputs`) |
//! | `stable` | It stayed in an update of each argument | Children may change it (`outputs`) |
//! | `sensitive` | A read masks it, or a value has the form of a secret. This alone overrules the rule: an `output` must then be sensitive too | |
//! | `kept_by` | A read shows the secret after an update without it | No read shows it (`trials/shortlist`) |
//! | `reference` | A create stored the key of a test object, and no longer after its delete | The server stores any value (`trials/accepted_references`) |
//! | `cascades_to` | A read missed the child after the delete of its parent | |
//! | `docs.example` | A create with these values worked | |
//!
//! Every line that repairs a check must also pass its trial, in which raw reads confirm each write.

pub mod outputs;
mod rule;
mod unconfigured;

pub use rule::Evidence;
pub use unconfigured::keeping_unconfigured;

use crate::draft::Addition;
use serde_json::Value as Json;

/// The rows of the table, as far as they are treated differently.
#[derive(Clone, Copy, PartialEq)]
enum Kind {
    /// It describes requests or responses, and is proven where it is proposed.
    Description,
    /// So is this one, which changes what users can write, or what a removal or a destroy does.
    Usage,
    Location,
    Update,
    SoftDelete,
    NeverRead,
    Default,
    ServerDefault,
    Reset,
    Optional,
    Required,
    Computed,
    Unlisted,
}

impl Kind {
    /// `keys` lead from a resource's entry to `value`.
    fn of(keys: &[String], value: &Json) -> Self {
        match keys {
            [section, _, key, ..] if section == "attributes" => Self::of_attribute(key, value),
            [key, ..] => Self::of_resource(key),
            [] => Self::Unlisted,
        }
    }

    fn of_attribute(key: &str, value: &Json) -> Self {
        match key {
            "default" if value == "server" => Self::ServerDefault,
            "default" => Self::Default,
            "required" => Self::Required,
            "computed" => Self::Computed,
            "from" => Self::Location,
            "read" if value == "never" => Self::NeverRead,
            "sensitive" if value != true => Self::Unlisted,
            "clear" if value == "reset" => Self::Reset,
            "optional" => Self::Optional,
            "clear" | "own" | "replace" | "sensitive" | "type" => Self::Usage,
            "as" | "equal" | "kept_by" | "order" | "read" | "reference" | "stable" | "to"
            | "undocumented" | "volatile" => Self::Description,
            _ => Self::Unlisted,
        }
    }

    fn of_resource(key: &str) -> Self {
        match key {
            "update" => Self::Update,
            "soft_delete" => Self::SoftDelete,
            "on_destroy" => Self::Usage,
            "actions" | "consistency" | "create" | "delete" | "docs" | "etag" | "find" | "gone"
            | "id" | "list" | "lock" | "on_conflict" | "read" | "then" | "undocumented"
            | "unwrap" | "wait" => Self::Description,
            _ => Self::Unlisted,
        }
    }

    fn changes_usage(self) -> bool {
        matches!(
            self,
            Self::Usage
                | Self::Reset
                | Self::Optional
                | Self::Default
                | Self::ServerDefault
                | Self::Required
                | Self::Computed
        )
    }
}

/// Whether a written line changes what users can write, or what a removal does. The report sets those apart.
pub fn changes_usage(addition: &Addition) -> bool {
    match &addition.keys[..] {
        [section, _, keys @ ..] if section == "resources" => {
            Kind::of(keys, &addition.value).changes_usage()
        }
        [section, ..] if section == "rules" => {
            let mut settings = addition.value.as_object().into_iter().flatten();
            settings.any(|(key, value)| Kind::of_attribute(key, value).changes_usage())
        }
        _ => false,
    }
}
