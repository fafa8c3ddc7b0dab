//! What an accepted write has changed in an object's JSON. A read that lags lacks that, and a write that is built from
//! it would undo the change, unless the edit is applied to the read first.

use crate::value::pointer;
use std::sync::Arc;
use tfsdk::value::json::Json;
use tfsdk_conventions::PropertyPath;

/// Recognises one element of a list.
pub(crate) type Matcher = Arc<dyn Fn(&Json) -> bool + Send + Sync>;

/// A change of the value at `pointer`, or of an element of the list there. Null stands for an absent value.
#[derive(Clone)]
pub(crate) struct Edit {
    pub pointer: String,
    pub element: Option<Matcher>,
    pub before: Json,
    pub after: Json,
}

impl std::fmt::Debug for Edit {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        formatter.write_str("Edit")
    }
}

impl Edit {
    /// The edits that turn the value at `pointer` from `before` into `after`: one for each changed member of an object.
    pub(crate) fn between(pointer: &str, before: &Json, after: &Json) -> Vec<Self> {
        match (before, after) {
            _ if before == after => Vec::new(),
            (Json::Object(old), Json::Object(new)) => {
                let added = new.keys().filter(|name| !old.contains_key(*name));
                let members = old.keys().chain(added).flat_map(|name| {
                    let [old, new] = [old, new].map(|all| all.get(name).unwrap_or(&Json::Null));
                    Self::between(&format!("{pointer}/{}", pointer::escape(name)), old, new)
                });
                members.collect()
            }
            _ => vec![Self {
                pointer: pointer.to_owned(),
                element: None,
                before: before.clone(),
                after: after.clone(),
            }],
        }
    }

    /// Whether this edit makes an `earlier` one void.
    pub(crate) fn replaces(&self, earlier: &Self) -> bool {
        match (&self.element, &earlier.element) {
            (Some(is_own), Some(_)) => {
                self.pointer == earlier.pointer
                    && [&earlier.before, &earlier.after]
                        .into_iter()
                        .any(|one| is_own(one))
            }
            (Some(_), None) => false,
            (None, _) => PropertyPath::new(&earlier.pointer).is_within(&self.pointer),
        }
    }

    /// Applies the edit to `object`, unless that shows it already. Returns whether it was missing.
    pub(crate) fn apply(&self, object: &mut Json) -> bool {
        match &self.element {
            Some(is_own) => self.apply_to_element(object, is_own),
            None => self.apply_to_member(object),
        }
    }

    fn apply_to_element(&self, object: &mut Json, is_own: &Matcher) -> bool {
        let is_absent = object.pointer(&self.pointer).is_none_or(Json::is_null);
        if is_absent && !self.after.is_null() {
            object.insert(&self.pointer, Json::Array(Vec::new()));
        }
        let Some(Json::Array(all)) = object.pointer_mut(&self.pointer) else {
            return false;
        };
        match (all.iter().position(|one| is_own(one)), &self.after) {
            (None, Json::Null) => return false,
            (None, after) => all.push(after.clone()),
            (Some(_), Json::Null) => all.retain(|one| !is_own(one)),
            (Some(index), after) if self.is_missing_from(&all[index]) => all[index] = after.clone(),
            (Some(_), _) => return false,
        }
        true
    }

    fn apply_to_member(&self, object: &mut Json) -> bool {
        let current = object.pointer(&self.pointer).unwrap_or(&Json::Null);
        let is_missing = match (current, &self.after) {
            (Json::Array(_) | Json::Object(_), Json::Array(_) | Json::Object(_)) => {
                self.is_missing_from(current)
            }
            // If the server has only respelled a value, sending it again does no harm.
            _ => *current != self.after,
        };
        if is_missing && self.after.is_null() {
            pointer::remove(object, &self.pointer);
        } else if is_missing {
            object.insert(&self.pointer, self.after.clone());
        }
        is_missing
    }

    /// Whether `current` is the value from before the edit. The server may have added members to either.
    fn is_missing_from(&self, current: &Json) -> bool {
        let is_empty = matches!(current, Json::Array(all) if all.is_empty());
        let is_old = includes(current, &self.before) || self.before.is_null() && is_empty;
        *current != self.after
            && (*current == self.before || is_old && !includes(current, &self.after))
    }
}

/// Whether `read` has the values of `sent`, apart from those that it omits.
fn includes(read: &Json, sent: &Json) -> bool {
    match (read, sent) {
        (Json::Object(read), Json::Object(sent)) => {
            (sent.iter()).all(|(name, one)| read.get(name).is_none_or(|own| includes(own, one)))
        }
        (Json::Array(read), Json::Array(sent)) => {
            let is_read = |one| read.iter().any(|own| includes(own, one));
            read.len() == sent.len() && sent.iter().all(is_read)
        }
        _ => read == sent,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    fn object() -> impl Strategy<Value = Json> {
        let scalar = "[xy]".prop_map(Json::String);
        let value = scalar.prop_recursive(2, 8, 3, |inner| {
            let members = prop::collection::btree_map("[ab]", inner, 0..3);
            members.prop_map(Json::from_iter)
        });
        prop::collection::btree_map("[ab]", value, 0..3).prop_map(Json::from_iter)
    }

    proptest! {
        #[test]
        fn a_stale_read_catches_up_and_a_fresh_one_stays(before in object(), after in object()) {
            let edits = Edit::between("", &before, &after);
            let (mut stale, mut fresh) = (before.clone(), after.clone());
            for edit in &edits {
                prop_assert!(edit.apply(&mut stale));
                prop_assert!(!edit.apply(&mut fresh));
            }
            prop_assert_eq!(stale, after);
        }
    }

    #[test]
    fn an_element_keeps_what_the_server_has_added() {
        let json = |text| Json::parse(text).unwrap();
        let edit = Edit {
            pointer: "/hooks".to_owned(),
            element: Some(Arc::new(|one| one.get("name") == Some(&"a".into()))),
            before: Json::Null,
            after: json(r#"{"name":"a"}"#),
        };
        let mut fresh = json(r#"{"hooks":[{"name":"a","id":7}]}"#);
        assert!(!edit.apply(&mut fresh));
        let mut stale = json("{}");
        assert!(edit.apply(&mut stale));
        assert_eq!(stale, json(r#"{"hooks":[{"name":"a"}]}"#));
    }
}
