//! Tells the live test how the provider first tries to clear a removed argument, and whether a recorded update has
//! cleared it.

use crate::body;
use crate::plan::{TestPlan, fits};
use crate::table::trace::select;
use crate::table::{Argument, Removal, Style, Write};
use gen_model::model::{Attribute, Clear, Kind, Presence, Reset};
use serde_json::Value as Json;

impl Removal {
    /// What the provider sends first when the argument at `path` is removed; `None` if it keeps the value.
    pub fn usual(test_plan: &TestPlan, path: &str, style: Option<Style>) -> Option<Self> {
        let attribute = test_plan.attribute(path)?;
        let resets = attribute.effective_reset().is_some();
        let is_merge_patch = test_plan
            .resource
            .operations
            .update
            .iter()
            .any(|one| one.media_type.contains("merge-patch"));
        let may_be_merged = style == Some(Style::Changed) && !is_merge_patch;
        let prefers_empty = match attribute.kind {
            Kind::Map(_) => !is_merge_patch,
            Kind::String => {
                may_be_merged && attribute.presence == Presence::Optional && fits(attribute, "")
            }
            Kind::List(_) | Kind::Set(_) => may_be_merged,
            _ => false,
        };
        let is_emptied = matches!(attribute.effective_reset(), Some(Reset::To(value)) if **value == gen_model::model::Literal::String(String::new()));
        match attribute.effective_clear() {
            _ if is_emptied => Some(Self::Empty),
            _ if attribute.default.is_some()
                || attribute.handling.keeps_unconfigured
                    && matches!(attribute.reset, Some(Reset::To(_)))
                || attribute.is_enforced() && attribute.presence == Presence::OptionalComputed =>
            {
                Some(Self::Initial)
            }
            _ if attribute.presence == Presence::OptionalComputed && !attribute.is_removable() => {
                None
            }
            Clear::Null | Clear::AlwaysNull => Some(Self::Null),
            Clear::Empty => Some(Self::Empty),
            Clear::ByBody if resets && prefers_empty && !path.contains('.') => Some(Self::Empty),
            Clear::ByBody | Clear::Omit => Some(Self::Plain),
        }
    }
}

impl Write {
    /// Whether the property at `keys` is back at its `initial` value, or has changed if that is unknown.
    pub fn restores(&self, keys: &[String], initial: Option<&Json>) -> bool {
        let Some((before, after)) = self.reads().filter(|(_, after)| !after.is_null()) else {
            return false;
        };
        let now = select(after, keys);
        match initial {
            None => now != select(before, keys),
            // Null is not false to the server's other clients.
            Some(initial) if initial.is_boolean() => now == *initial,
            Some(initial) => now == *initial || body::is_blank(&now) && body::is_blank(initial),
        }
    }
}

impl Argument {
    /// Whether `removal` has left keys of the tracer in the property at `keys`.
    pub fn keeps_keys(&self, attribute: &Attribute, keys: &[String], removal: &Write) -> bool {
        let reads = self
            .update
            .as_ref()
            .and_then(Write::reads)
            .zip(removal.reads());
        reads.is_some_and(|((initial, _), (_, after))| {
            leaves_keys(
                attribute,
                &self.value,
                &select(initial, keys),
                &select(after, keys),
            )
        })
    }
}

/// Whether a removed free-form object still has a key that was `sent`, with an empty value, unlike the `initial` one.
pub fn leaves_keys(attribute: &Attribute, sent: &Json, initial: &Json, now: &Json) -> bool {
    let sent = match (&attribute.kind, sent) {
        (Kind::Json, Json::String(text)) => serde_json::from_str(text).unwrap_or_default(),
        (Kind::Json | Kind::Map(_), _) => sent.clone(),
        _ => return false,
    };
    let mut members = sent.as_object().into_iter().flatten();
    members.any(|(key, _)| now.get(key).is_some_and(body::is_blank) && initial.get(key).is_none())
}

/// Whether requests reach an object by an `id` that the server has assigned, so that it can do without its name.
pub fn is_found_without_name(test_plan: &TestPlan, id: &Json, token: &str) -> bool {
    let resource = &test_plan.resource;
    let key = resource.key().and_then(|name| test_plan.attribute(name));
    let mut reads = resource.operations.read.iter();
    key.is_some_and(|key| key.presence == Presence::Computed)
        && reads.any(|read| read.among.is_empty())
        && !body::mentions(id, token)
}
