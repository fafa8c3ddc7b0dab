//! The elements of a list at one moment, and their lookup by key. No IO.
//!
//! A server may normalise keys, so in `[web, db]` the lookup of `Web` finds `web`. In `[web, Web]` it finds only `Web`.

use super::list::List;
use crate::value::{decode_quietly, elements, member};
use tfsdk::Value;
use tfsdk::value::json::Json;

/// The list in one read, plan or state of the parent.
#[derive(Debug, Default)]
pub(crate) struct Snapshot {
    /// The parent. Like `json`, it is set only in a read.
    pub object: Value,
    pub elements: Vec<Value>,
    /// The elements as the API returns them.
    pub json: Vec<Json>,
}

/// One element of a read, decoded and as the API has returned it.
#[derive(Debug, Default)]
pub(crate) struct StoredElement {
    pub value: Value,
    pub json: Json,
}

impl Snapshot {
    pub(crate) fn of(list: &List, object: &Value) -> Self {
        Self {
            elements: elements(member(object, list.attribute.name)).to_vec(),
            ..Self::default()
        }
    }

    /// The elements with the key of `element`, or else with a similar one.
    pub(crate) fn with_key(&self, list: &List, element: &Value) -> Vec<&Value> {
        let exact = self.with_exact_key(list, element);
        if !exact.is_empty() {
            return exact;
        }
        self.elements
            .iter()
            .filter(|other| list.have_similar_keys(other, element))
            .collect()
    }

    pub(crate) fn find(&self, list: &List, element: &Value) -> Option<&Value> {
        self.with_key(list, element).first().copied()
    }

    pub(super) fn with_exact_key(&self, list: &List, element: &Value) -> Vec<&Value> {
        let key = list.key_of(element);
        self.elements
            .iter()
            .filter(|candidate| list.key_of(candidate) == key)
            .collect()
    }

    pub(crate) fn has(&self, list: &List, element: &Value) -> bool {
        !self.with_key(list, element).is_empty()
    }

    /// `element`, which is one of this read, with the JSON that it was decoded from.
    pub(super) fn with_json(&self, list: &List, element: &Value) -> StoredElement {
        let json = self
            .json
            .iter()
            .find(|json| decode_quietly(list.element, json) == *element);
        StoredElement {
            value: element.clone(),
            json: json.cloned().unwrap_or_default(),
        }
    }
}
