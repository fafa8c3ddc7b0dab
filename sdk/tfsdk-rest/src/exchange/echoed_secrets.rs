//! Watches the secrets in the parts of a body that go back as they were read, where no mask gives them away: an element
//! may lack its secret, and a hash may look like any value.

use super::Exchange;
use super::gate::has_string;
use crate::declaration::Operation;
use crate::failure::Failure;
use crate::value::embedded;
use crate::value::secrets::mask;
use crate::wire::request::Content;
use std::collections::BTreeSet;
use tfsdk::value::json::Json;
use tfsdk::{Diagnostics, Value};
use tfsdk_conventions::{fold, is_listed};

impl Exchange<'_> {
    /// Records the secrets that `body` puts at risk.
    pub(super) fn note_echoed(&self, operation: &Operation, content: Content<'_>, body: &Json) {
        let Some(read) = self.pre_read().latest() else {
            return;
        };
        let mut unread = self.unread_in_elements(content, [read.raw(), body]);
        // That read lacks the elements which the `from` of its operation hides.
        let original = self.transforms.and_then(|_| self.pre_read().original());
        if let Some(original) = original
            && original.json != *read.raw()
        {
            unread.extend(self.unread_in_elements(content, [&original.json, body]));
        }
        self.omitted_secrets().add_paths(unread);
        if self.is_main(operation) && self.transforms.is_none() {
            let mut echoed = &plain_secrets(body) & &plain_secrets(read.raw());
            echoed.retain(|(_, text)| !has_string(content.config, text));
            self.pre_read().sent_back.secrets = echoed;
        }
    }

    /// The paths of the secrets that unplanned elements lack, both in `read` and in `body`.
    fn unread_in_elements(&self, content: Content<'_>, [read, body]: [&Json; 2]) -> Vec<String> {
        let (mut paths, shown) = (Vec::new(), embedded::names(read));
        embedded::walk("", body, &mut |list, value| {
            let elements = value.as_array().unwrap_or_default();
            let has_values = elements.iter().any(|element| has(element, "value"));
            // Without expressions, the declaration shows these.
            let mut unread = BTreeSet::<&str>::new();
            if self.transforms.is_some() {
                let properties = elements.iter().filter_map(Json::as_object).flatten();
                unread.extend(properties.map(|(name, _)| name.as_str()));
                unread.retain(|name| !shown.contains(*name) && mask::is_secret_name(name));
            }
            for element in elements {
                let mut lacking = unread.clone();
                if is_secret_pair(element, has_values) {
                    lacking.insert("value");
                }
                lacking.retain(|name| !has(element, name));
                let is_unplanned = || {
                    let key = mask::subject(element, "value");
                    key != "value" && !is_planned_key(content.plan, key)
                };
                if !lacking.is_empty() && is_unplanned() && contains(read, element) {
                    paths.extend(lacking.iter().map(|name| format!("{list}/*/{name}")));
                }
            }
        });
        paths
    }

    /// A value reads as before once it is sent back. A hash does not, because the server hashes it again.
    pub(crate) fn warn_of_rehashed(&self, diagnostics: &mut Diagnostics) {
        let echoed = std::mem::take(&mut self.pre_read().sent_back.secrets);
        // Another request may have renewed the secret on purpose.
        let is_only_write = self.ledger().entries().len() == 1;
        if echoed.is_empty() || !is_only_write {
            return;
        }
        let now = plain_secrets(&self.written_json().unwrap_or_default());
        let names = |secrets: BTreeSet<(String, String)>| {
            BTreeSet::from_iter(secrets.into_iter().map(|(name, _)| name))
        };
        for name in &names(&echoed - &now) & &names(&now - &echoed) {
            let name = self.shown_text(&name);
            let failure = Failure::new(format!(
                "The request had `{name}` as the API had returned it, and now the API returns another value. If the API \
                 returns a hash or a mask, that has replaced the secret: set it again."
            ))
            .for_maintainer("if reads do not return the secret itself, mark it as never read in the mapping.");
            diagnostics.warning(
                format!("The update may have overwritten a secret: `{name}`"),
                failure.to_string(),
            );
        }
    }
}

/// The names and values of the properties that are named like secrets, and do not look like masks.
fn plain_secrets(json: &Json) -> BTreeSet<(String, String)> {
    let mut found = BTreeSet::new();
    embedded::walk("", json, &mut |name, value| {
        let text = value.as_str().unwrap_or_default();
        if !text.is_empty() && mask::is_secret_name(name) && !mask::stands_in(name, text) {
            found.insert((name.to_owned(), text.to_owned()));
        }
    });
    found
}

/// Whether `element` is like `{"key": "TOKEN", "secured": true}`. Any one sign is common in other objects too.
fn is_secret_pair(element: &Json, siblings_have_values: bool) -> bool {
    const MARKS: &str = "encrypted issecret masked secret secure secured sensitive";
    let mut properties = element.as_object().into_iter().flatten();
    let is_marked = properties.any(|(name, value)| match value.as_str() {
        Some(text) => name == "type" && is_listed(&fold(text), MARKS),
        None => *value == Json::Bool(true) && is_listed(&fold(name), MARKS),
    });
    let is_named = mask::is_secret_name(mask::subject(element, "value"));
    // As `valueFrom` does.
    let mut properties = element.as_object().into_iter().flatten();
    let refers_to_value =
        properties.any(|(name, _)| name != "value" && fold(name).contains("value"));
    let signs = [is_marked, is_named, siblings_have_values];
    !refers_to_value && signs.into_iter().filter(|sign| *sign).count() >= 2
}

/// The name of the object itself may equal `key` by chance.
fn is_planned_key(plan: &Value, key: &str) -> bool {
    let mut attributes = plan.as_object().into_iter().flatten();
    attributes.any(|(_, value)| value.as_str().is_none() && has_string(value, key))
}

fn has(object: &Json, name: &str) -> bool {
    object.get(name).is_some_and(|value| !value.is_null())
}

fn contains(json: &Json, part: &Json) -> bool {
    let mut is_found = false;
    embedded::walk("", json, &mut |_, value| is_found |= value == part);
    is_found
}
