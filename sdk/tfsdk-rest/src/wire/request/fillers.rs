//! Fills a partial body up with the unchanged values, which an expression for the whole object may need, and takes them out
//! of its result. Those that it has moved, modified or added itself stay. An unchanged secret would undo a rotation that no read shows, so
//! it leaves in more cases:
//!
//! | The expression, for a change of `name` | The unchanged `note` | The unchanged `password` |
//! | --- | --- | --- |
//! | `.` | Leaves | Leaves |
//! | `.note = $plan.note` | Stays | Leaves |
//! | `map_values(@base64)` | Stays | Leaves |
//! | `{changes: .}` | Stays | Leaves, unless reads have `changes` too: the server may then replace that object |
//! | `.login = {note, password}` | Stays in `login` | Stays in `login` |

use super::decision::Decision;
use super::rewrite::Rewrite;
use crate::value::{places, pointer};
use std::collections::BTreeSet;
use tfsdk::value::json::Json;

#[derive(Default)]
pub(super) struct Fillers {
    /// The added values, with their pointers in the object.
    values: Vec<(String, Json)>,
    /// The pointers of the unchanged secrets in the object.
    secrets: Vec<String>,
    /// The names of the properties of the filled object.
    names: Vec<String>,
    /// The object with the added values.
    filled: Json,
}

impl Fillers {
    /// Adds to `partial` the members that only `whole` has; with `is_deep`, also inside its objects.
    pub(super) fn fill(
        decision: &Decision,
        partial: &mut Json,
        whole: &Json,
        is_deep: bool,
    ) -> Self {
        let mut fillers = Self::default();
        fillers.add(partial, whole, "", is_deep);
        for (address, _) in decision.unchanged_secrets() {
            let found = places::of(decision.attributes, &address, whole, pointer::in_request);
            fillers.secrets.extend(found);
        }
        let properties = partial.as_object().into_iter().flatten();
        fillers
            .names
            .extend(properties.map(|(name, _)| name.clone()));
        fillers.filled = partial.clone();
        fillers
    }

    fn add(&mut self, partial: &mut Json, whole: &Json, at: &str, is_deep: bool) {
        let (Json::Object(partial), Json::Object(whole)) = (partial, whole) else {
            return;
        };
        for (name, value) in whole {
            let place = format!("{at}/{}", pointer::escape(name));
            match partial.get_mut(name) {
                Some(inner) if is_deep => self.add(inner, value, &place, true),
                Some(_) => {}
                None => {
                    partial.insert(name.clone(), value.clone());
                    self.values.push((place, value.clone()));
                }
            }
        }
    }

    /// Takes them out of `body`, which `rewrite` has made of the object in the envelope `wraps`.
    pub(super) fn remove(self, rewrite: &dyn Rewrite, body: &mut Json, wraps: &str) {
        let added = self.added_by(rewrite, body, wraps);
        self.remove_secrets(rewrite, body, wraps, &added);
        let envelope = pointer::of(wraps);
        for (place, value) in &self.values {
            let in_body = format!("{envelope}{place}");
            if !added.contains(place.as_str()) && body.pointer(&in_body) == Some(value) {
                pointer::remove(body, &in_body);
            }
        }
    }

    /// The pointers of the values that `body` would have without their filler too, because the expression adds them.
    fn added_by(&self, rewrite: &dyn Rewrite, body: &Json, wraps: &str) -> BTreeSet<&str> {
        // Each named value is tried alone, since the expression may fail without the others.
        let places = self.values.iter().map(|(place, _)| place.as_str());
        let (named, others): (Vec<&str>, Vec<&str>) = places.partition(|place| {
            let property = place.rsplit('/').next().unwrap_or_default();
            rewrite.mentions(&pointer::unescape(property))
        });
        let trials = named.chunks(1).chain([others.as_slice()]);
        let envelope = pointer::of(wraps);
        let mut added = BTreeSet::new();
        for places in trials.filter(|places| !places.is_empty()) {
            let mut object = self.filled.clone();
            for place in places {
                pointer::remove(&mut object, place);
            }
            let without = rewritten(rewrite, object, wraps).unwrap_or_default();
            added.extend(places.iter().copied().filter(|place| {
                let place = format!("{envelope}{place}");
                let sent = body.pointer(&place);
                sent.is_some_and(|value| !value.is_null()) && sent == without.pointer(&place)
            }));
        }
        added
    }

    fn remove_secrets(
        &self,
        rewrite: &dyn Rewrite,
        body: &mut Json,
        wraps: &str,
        added: &BTreeSet<&str>,
    ) {
        let mut secrets = Vec::from_iter(&self.values);
        secrets.retain(|(place, _)| self.has_secret(place) && !added.contains(place.as_str()));
        if secrets.is_empty() {
            return;
        }
        let envelope = self
            .envelope(rewrite, body)
            .unwrap_or_else(|| pointer::of(wraps));
        let without_changes = self.rewritten_alone(rewrite, wraps).unwrap_or_default();
        for (place, value) in secrets {
            let place = format!("{envelope}{place}");
            let sent = body.pointer(&place);
            if sent == Some(value) || sent == without_changes.pointer(&place) {
                pointer::remove(body, &place);
            }
        }
    }

    fn has_secret(&self, place: &str) -> bool {
        let mut secrets = self.secrets.iter();
        secrets.any(|secret| format!("{secret}/").starts_with(&format!("{place}/")))
    }

    /// The pointer to which the whole object has moved, through properties that only requests have.
    fn envelope(&self, rewrite: &dyn Rewrite, body: &Json) -> Option<String> {
        if self.names.iter().all(|name| body.get(name).is_some()) {
            return Some(String::new());
        }
        let mut properties = body.as_object()?.iter();
        properties.find_map(|(name, inner)| {
            let rest = self.envelope(rewrite, inner)?;
            (!rewrite.may_be_stored(name)).then(|| format!("/{}{rest}", pointer::escape(name)))
        })
    }

    /// The body that the unchanged values give by themselves. A value that it has too depends on no planned change.
    fn rewritten_alone(&self, rewrite: &dyn Rewrite, wraps: &str) -> Option<Json> {
        let mut object = Json::object();
        for (place, value) in &self.values {
            object.insert(place, value.clone());
        }
        rewritten(rewrite, object, wraps)
    }
}

fn rewritten(rewrite: &dyn Rewrite, object: Json, wraps: &str) -> Option<Json> {
    let object = rewrite.object(object).ok()?;
    rewrite.body(pointer::wrap(wraps, object)).ok()
}
