//! Parses one page of a list. Its errors, its length and its signs of further pages are those that the server has sent,
//! whatever an expression leaves of them.

use super::Elements;
use crate::exchange::Accepted;
use crate::failure::{Failure, UNUSABLE_RESPONSE};
use crate::value::{entries, pointer};
use crate::wire::response::{
    Page, is_notice, is_only_error, omits_collection, parent_omits_collection, parse_quietly,
    reports_error, unwrap,
};
use tfsdk::value::json::Json;
use tfsdk_conventions::{PropertyPath, Template, envelope};

impl Elements<'_> {
    /// Splits a page into its envelope and its elements, or their groups.
    pub(super) fn parse(&self, accepted: &Accepted) -> Result<Page, Failure> {
        if accepted.response.status == 204 {
            return Ok(Page::default());
        }
        let attributes = self.exchange.attributes;
        let Some(mut envelope) = self.exchange.json(self.operation, accepted, attributes)? else {
            return Err(Failure::new(format!(
                "{} returned an empty response instead of a list. If this persists, report it to \
                 the provider's maintainer.",
                accepted.call
            ))
            .introduced_by(UNUSABLE_RESPONSE));
        };
        let items = self.take_items(&mut envelope, accepted)?;
        self.exchange
            .note_envelope(self.operation, &envelope, items.is_empty());
        let mut page = Page {
            envelope,
            unconverted_envelope: None,
            items,
            received: None,
        };
        let unconverted = accepted.response.unconverted.as_deref();
        if let Some(unconverted) = unconverted.and_then(parse_quietly) {
            if is_only_error(&unconverted) {
                return Err(self.not_a_list(accepted));
            }
            page.received = Some(self.received_items(&unconverted, &page.items));
            page.unconverted_envelope = self.with_dropped(&page.envelope, unconverted);
        }
        Ok(page)
    }

    fn take_items(&self, json: &mut Json, accepted: &Accepted) -> Result<Vec<Json>, Failure> {
        let unwraps = self.operation.unwraps;
        let is_map_of_objects = self.operation.entries == Some("");
        if is_map_of_objects && unwrap(json, unwraps).is_some_and(is_notice) {
            return Err(self.not_a_list(accepted));
        }
        entries::as_list(json, self.operation);
        let items = match self.paged_in(json).items(json, unwraps) {
            Some(groups) if !groups.is_empty() || json.as_array().is_some() => groups,
            _ => self.take_array(json, accepted)?,
        };
        if items.is_empty() && reports_error(json) {
            return Err(self.not_a_list(accepted));
        }
        Ok(items)
    }

    fn take_array(&self, json: &mut Json, accepted: &Accepted) -> Result<Vec<Json>, Failure> {
        let unwraps = self.operation.unwraps;
        if let Some(Json::Array(elements)) = json.pointer_mut(&pointer::of(unwraps)) {
            return Ok(std::mem::take(elements));
        }
        // An API may wrap its list in a page only if the request has a position, which the first one may lack.
        if let Json::Array(elements) = json
            && self.operation.pages.is_some()
            && !unwraps.contains('*')
        {
            return Ok(std::mem::take(elements));
        }
        let found = unwrap(json, unwraps);
        if found.is_some() || !matches!(json, Json::Object(_) | Json::Null) {
            let expected = if found.is_some() {
                "an array".to_owned()
            } else {
                format!("an object with an array in `{unwraps}`")
            };
            return Err(Failure::new(format!(
                "{} returned {} where the provider expects {expected}. Report this to the provider's \
                 maintainer.",
                accepted.call,
                found.unwrap_or(json).noun()
            ))
            .introduced_by(UNUSABLE_RESPONSE));
        }
        if self.omits_list(json) {
            return Ok(Vec::new());
        }
        let failure = self.not_a_list(accepted);
        if reports_error(json) {
            return Err(failure);
        }
        Err(failure.for_maintainer(
            "if this response means that the list is empty, add its status and body to the resource's `gone` in \
             the mapping.",
        ))
    }

    fn omits_list(&self, json: &Json) -> bool {
        if self.exchange.is_wrongly_blank(self.operation, json) {
            return false;
        }
        let resource = self.exchange.resource;
        if resource.is_some_and(|resource| resource.binding.element.is_some()) {
            return parent_omits_collection(self.operation, json);
        }
        omits_collection(self.operation, json, self.exchange.safeguards())
    }

    fn not_a_list(&self, accepted: &Accepted) -> Failure {
        self.exchange.error_in_success(accepted, "a list")
    }

    /// The items of the `unconverted` response from which the expression has made the `converted` ones.
    fn received_items(&self, unconverted: &Json, converted: &[Json]) -> Vec<Json> {
        let is_read = |name: &str| {
            let transforms = self.exchange.transforms;
            let mut steps = PropertyPath::new(self.operation.unwraps).steps();
            steps.any(|step| step == name)
                || transforms.is_some_and(|all| all.response_mentions(self.operation, name))
        };
        let candidates = collections(unconverted, &is_read);
        let is_ambiguous = candidates.len() > 1;
        let is_whole = |items: &Vec<&Json>| !items.is_empty() && items.len() == converted.len();
        if is_ambiguous && candidates.iter().any(is_whole) {
            return converted.to_vec();
        }
        let longest = candidates.into_iter().max_by_key(Vec::len);
        let longest = longest.unwrap_or_default();
        // A single group is an envelope, and several collections were joined.
        let are_paged_groups = self.operation.pages.is_some() && longest.len() > 1 && !is_ambiguous;
        if longest.len() < converted.len() && !are_paged_groups {
            return converted.to_vec();
        }
        longest.into_iter().cloned().collect()
    }

    /// `envelope` with the properties that the expression has dropped. The `count` of a parent object does not apply to its list.
    fn with_dropped(&self, envelope: &Json, unconverted: Json) -> Option<Json> {
        let is_parent = self.operation.pages.is_none()
            && Template::new(self.operation.path).ends_in_parameter();
        let has_groups = envelope.as_array().is_some_and(|rest| !rest.is_empty());
        if is_parent || has_groups {
            return None;
        }
        let Json::Object(mut members) = unconverted else {
            return None;
        };
        if let Json::Object(converted) = envelope {
            members.extend(converted.clone());
        }
        Some(Json::Object(members))
    }
}

/// The items of each array, and of each map of objects, that is reached through properties that are read.
fn collections<'j>(json: &'j Json, is_read: &dyn Fn(&str) -> bool) -> Vec<Vec<&'j Json>> {
    let members = match json {
        Json::Array(elements) => return vec![elements.iter().collect()],
        Json::Object(members) => members,
        _ => return Vec::new(),
    };
    let (mut of_data, mut of_metadata) = (Vec::new(), Vec::new());
    for (name, member) in members.iter().filter(|(name, _)| is_read(name)) {
        if envelope::is_metadata(name) {
            of_metadata.extend(collections(member, is_read));
        } else {
            of_data.extend(collections(member, is_read));
        }
    }
    let is_entry = |(name, value): (&String, &Json)| {
        value.as_object().is_some() && !is_read(name) && !envelope::is_metadata(name)
    };
    if !of_data.is_empty() {
        of_data
    } else if members.iter().all(is_entry) {
        vec![members.values().collect()]
    } else {
        of_metadata
    }
}
