//! Writes the [`Structure`] that a search found as a resource entry of `mapping.yaml`, in JSON.

use super::{Step, Structure};
use crate::call::{Key, Origin};
use crate::document::{BODY, PATH};
use crate::tree::{self, Steps};
use gen_model::naming;
use serde_json::{Value as Json, json};

/// Builds the parts of a resource's mapping entry. The implementer supplies the structure, and may override how values
/// are named as attributes.
pub trait Entries {
    fn structure(&self) -> &Structure;
    fn noun(&self) -> &str;

    /// The attribute of a parameter in the create's path. For the key, `shown` is the response property with its value.
    fn parameter(&self, name: &str, shown: Option<&str>) -> String {
        self.named(shown.unwrap_or(name))
    }

    /// The attribute that holds a server-assigned key, if the implementer knows one.
    fn assigned(&self, _: &Key) -> Option<String> {
        None
    }

    /// The top-level attribute name for `property`.
    fn named(&self, property: &str) -> String {
        naming::root_property(property, self.noun())
            .map_or_else(|_| "id".to_owned(), |one| one.name)
    }

    /// The attribute for a path in the create request.
    fn attribute(&self, steps: &[String]) -> String {
        let (structure, name) = (self.structure(), tree::name(&steps[1..]));
        if steps[0] == PATH {
            let value = tree::get(&structure.create.call.request, steps);
            let is_key = matches!(&structure.key.origin, Origin::Sent(own) if own == steps);
            let mut shown = structure.read.object.as_object().into_iter().flatten();
            let shown = shown.find(|(_, one)| is_key && *one == value);
            return self.parameter(name, shown.map(|(property, _)| property.as_str()));
        }
        let inside = steps[1..].strip_prefix(&structure.create.wrap[..]);
        match inside.filter(|all| steps[0] == BODY && !all.iter().any(|one| one == tree::FIRST)) {
            Some([outer, members @ ..]) => {
                let members = members.iter().filter_map(|one| naming::property(one).ok());
                Vec::from_iter([self.named(outer)].into_iter().chain(members)).join(".")
            }
            _ => self.named(name),
        }
    }

    /// The attribute that holds `key`.
    fn key(&self, key: &Key) -> String {
        if let Origin::Sent(steps) = &key.origin {
            return self.attribute(steps);
        }
        let objects = [
            &self.structure().read.object,
            &self.structure().create.object,
        ];
        let is_shown = objects.iter().any(|one| one.get(&key.name).is_some());
        self.assigned(key)
            .unwrap_or_else(|| self.named(if is_shown { &key.name } else { "id" }))
    }

    /// The attribute with which `step` sends `key`.
    fn key_in(&self, _step: &Step, key: &Key) -> String {
        self.key(key)
    }

    /// Builds the request of the step `name`, such as `read`. A read without a key becomes a `list` with `where`.
    fn request_of(&self, name: &str, step: &Step) -> Json {
        let structure = self.structure();
        let mut entry = step.request(
            &|steps| self.attribute(steps),
            &|key| self.key_in(step, key),
            None,
        );
        if let ("read", None, Some(place)) = (name, step.call.key(), &structure.listed_key) {
            entry["list"] = entry
                .as_object_mut()
                .and_then(|all| all.remove("call"))
                .unwrap_or_default();
            entry["where"][tree::spelled(place)] = self.key(&structure.key).into();
        }
        entry
    }

    /// The request of a step, and the envelope of its response.
    fn operation(&self, name: &str, step: &Step) -> Json {
        let mut entry = self.request_of(name, step);
        if let Some(place) = step.unwrap.as_ref().filter(|place| !place.is_empty()) {
            entry["unwrap"] = tree::spelled(place).into();
        }
        entry
    }

    /// An element of `then`: a further update that sets only the inputs at `places`.
    fn setter(&self, step: &Step, places: &[Steps]) -> Json {
        let source = |place: &Steps| (place.clone(), tree::steps(&[BODY, tree::name(place)]));
        let own = Vec::from_iter(places.iter().map(source));
        let mut entry = step.request(
            &|steps| self.attribute(steps),
            &|key| self.key_in(step, key),
            Some(&own),
        );
        entry["when"] = "update".into();
        entry
    }

    /// The attribute that a further update sends in its body as the key. No update can change it.
    fn fixed_key(&self) -> Option<String> {
        let mut keys = self
            .structure()
            .setters
            .iter()
            .filter_map(|(step, _)| step.call.key.as_ref());
        let (_, key) =
            keys.find(|(place, key)| place[0] == BODY && matches!(key.origin, Origin::Sent(_)))?;
        Some(self.key(key))
    }

    /// `id` or `find`, for a key that is not in the object that the create returns.
    fn id_source(&self) -> Option<(&'static str, Json)> {
        let structure = self.structure();
        match &structure.key.origin {
            Origin::Told(steps) if !steps.is_empty() => Some(("id", tree::pointer(steps).into())),
            Origin::Header(name) if name != "location" => {
                Some(("id", format!("header:{name}").into()))
            }
            Origin::Shown => {
                let (sent, listed) = structure.listed_name.as_ref()?;
                let mut find =
                    self.operation("list", structure.list.as_ref().unwrap_or(&structure.read));
                find["list"] = find.as_object_mut()?.remove("call")?;
                find["where"][tree::spelled(listed)] = self.attribute(sent).into();
                Some(("find", find))
            }
            _ => None,
        }
    }

    /// The whole entry.
    fn entry(&self) -> Json {
        let structure = self.structure();
        let steps = [
            ("create", Some(&structure.create)),
            ("read", Some(&structure.read)),
            ("update", structure.update.as_ref()),
            ("delete", Some(&structure.delete)),
            ("list", structure.list.as_ref()),
        ];
        let steps = steps
            .into_iter()
            .filter_map(|(name, step)| Some((name, self.operation(name, step?))));
        let mut entry = Json::from_iter(steps.chain(self.id_source()));
        if !structure.setters.is_empty() {
            entry["then"] = structure
                .setters
                .iter()
                .map(|(step, places)| self.setter(step, places))
                .collect();
        }
        if let Some(name) = self.fixed_key() {
            entry["attributes"] = json!({name: {"replace": true}});
        }
        entry
    }
}
