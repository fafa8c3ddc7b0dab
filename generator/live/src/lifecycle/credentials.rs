//! Finds the attributes that plans show, although the server's value has the form of a secret. This checks nothing; `--fix`
//! writes `sensitive` from it.
//!
//! ```text
//! join_code = "tskey-k3Zp…"                       has an issuer's prefix
//! dsn       = "postgres://app:x@db/shop"          has a password
//! url       = "https://h/webhooks/{its own id}"   has no secret
//! ```

use super::Lifecycle;
use crate::body;
use crate::plan::is_stated;
use gen_lower::lower::secret_text;
use gen_model::model::{AttributeMap, Kind};
use serde_json::{Value as Json, json};

/// Shorter ids are no part of any form of secret, and would match parts of a real one.
const SHORTEST_ID: usize = 16;

impl Lifecycle<'_> {
    /// Looks at the subject's state, which until the first refresh also has the values that only the create returns.
    pub(super) fn note_credentials(&mut self) {
        let (state, test_plan) = (self.state(), self.test_plan);
        let ids = Json::from(self.id());
        let mut known = body::texts(&ids);
        // The server only returns what the test has sent. The user's own values may be secrets all the same.
        for (name, value) in self.subject.config.as_object().into_iter().flatten() {
            if !test_plan.is_overridden(name) {
                known.extend(body::texts(value));
            }
        }
        known.retain(|text| text.len() >= SHORTEST_ID);

        let mut found = Vec::new();
        add_visible_texts(&test_plan.resource.attributes, "", &state, &mut found);
        for (path, text) in found {
            let rest = known
                .iter()
                .fold(text.to_owned(), |rest, known| rest.replace(known, "x"));
            if secret_text::is_in(&rest) {
                self.context.server.learn_secrets(&json!({"secret": text}));
                self.outcome.credentials.insert(path);
            }
        }
    }
}

/// Adds each string in `object` with the path of its attribute, unless that is sensitive or the mapping says that it is not.
fn add_visible_texts<'a>(
    attributes: &AttributeMap,
    prefix: &str,
    object: &'a Json,
    found: &mut Vec<(String, &'a str)>,
) {
    for (name, attribute) in attributes {
        if attribute.sensitive || is_stated(attribute, &["sensitive"]) {
            continue;
        }
        let (path, value) = (format!("{prefix}{name}"), &object[name]);
        match attribute.kind.object() {
            Some(members) => {
                for inner in objects(&attribute.kind, value) {
                    add_visible_texts(members, &format!("{path}."), inner, found);
                }
            }
            None => found.extend(
                body::texts(value)
                    .into_iter()
                    .map(|text| (path.clone(), text)),
            ),
        }
    }
}

/// The value itself, or the objects in a collection.
fn objects<'a>(kind: &Kind, value: &'a Json) -> Vec<&'a Json> {
    let (Kind::List(element) | Kind::Set(element) | Kind::Map(element)) = kind else {
        return vec![value];
    };
    let elements: Vec<&Json> = match value {
        Json::Array(elements) => elements.iter().collect(),
        Json::Object(entries) => entries.values().collect(),
        _ => Vec::new(),
    };
    elements
        .into_iter()
        .flat_map(|inner| objects(element, inner))
        .collect()
}
