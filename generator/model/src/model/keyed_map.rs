//! Lists of objects that Terraform sees as maps: `[{label = "a", depth = 1}]` is written `{a = {depth = 1}}`.
//!
//! The model has the list, as the API does, and marks it with [`Attribute::as_map`]. The key is the member that its
//! `equality` names. Code that reads or writes Terraform's values takes the model [with maps](Provider::with_maps), or
//! runs a provider [with lists](Provider::with_lists).

use super::{
    Attribute, AttributeMap, Clear, Equality, Kind, PlanRule, Presence, Provider, Returned,
};
use serde_json::Value as Json;
use tfsdk_conventions::collections::IntoMap;
use tfsdk_conventions::id;

/// One list that Terraform sees as a map.
#[derive(Debug, PartialEq)]
pub struct KeyedMap<'a> {
    /// As in a state upgrade: with `*` for the values of a map that the API has too.
    pub path: String,
    pub key: &'a str,
    pub key_kind: &'a Kind,
}

impl Attribute {
    /// The member that identifies the elements, with its name.
    pub fn element_key(&self) -> Option<(&str, &Attribute)> {
        let (Equality::KeyedBy(key) | Equality::MatchedBy(key)) = &self.equality else {
            return None;
        };
        let members = self.kind.object()?;
        let by_property = || members.iter().find(|(_, member)| member.wire == *key);
        let by_name = members.iter().find(|(name, _)| *name == key);
        let (name, member) = by_name.or_else(by_property)?;
        Some((name.as_str(), member))
    }

    /// The same, if Terraform sees a map.
    pub fn map_key(&self) -> Option<(&str, &Attribute)> {
        self.element_key().filter(|_| self.as_map)
    }

    pub fn is_list_of_objects(&self) -> bool {
        matches!(&self.kind, Kind::List(element) | Kind::Set(element) if matches!(**element, Kind::Object(_)))
    }

    /// The member that seems to identify the elements, if it can be the key of a map: the one that they are matched by,
    /// or else one with a name such as `name`.
    pub fn likely_map_key(&self) -> Option<&str> {
        let members = self.kind.object()?;
        let is_required = |name: &&str| {
            members
                .get(*name)
                .is_some_and(|one| one.presence == Presence::Required)
        };
        let titles = id::TITLES.iter().copied().filter(is_required);
        let matched_by = self.element_key().map(|(name, _)| name);
        let mut names = matched_by
            .into_iter()
            .chain(id::UNIQUE.iter().copied())
            .chain(titles);
        names.find(|name| self.can_be_map_by(name))
    }

    pub fn can_be_map_by(&self, key: &str) -> bool {
        let keyed = Attribute {
            equality: Equality::KeyedBy(key.to_owned()),
            ..self.clone()
        };
        keyed.map_obstacle().is_none()
    }

    /// Why the member that identifies its elements cannot be the key of a map, if so.
    pub fn map_obstacle(&self) -> Option<&'static str> {
        let Some((_, key)) = self.element_key().filter(|_| self.is_list_of_objects()) else {
            return Some("it is not a list of objects that have the key");
        };
        if !key.kind.is_scalar() || key.presence == Presence::Constant {
            Some("the key must be a string, a number or a boolean that differs between elements")
        } else if self.presence.is_argument() && key.presence == Presence::Computed {
            Some(
                "the server sets the key, so a configuration cannot have it; choose one that users set",
            )
        } else if self.returned == Returned::Always && !self.write_only && !key.is_readable() {
            Some("responses lack the key, so a refresh cannot tell the elements apart")
        } else if key.sensitive && !self.sensitive {
            Some(
                "the key is sensitive, and plans show the keys of a map; if it is no secret, give it `sensitive: false`",
            )
        } else {
            None
        }
    }

    /// Every entry of a configured map has a key, so that member is neither optional nor left to the server.
    pub fn require_map_key(&mut self) {
        let key = self.map_key().filter(|(_, key)| key.presence.is_argument());
        let Some(name) = key.map(|(name, _)| name.to_owned()) else {
            return;
        };
        if let Some(key) = self.kind.object_mut().and_then(|all| all.get_mut(&name)) {
            (key.presence, key.plan) = (Presence::Required, PlanRule::AsConfigured);
            (key.default, key.reset, key.clear) = (None, None, Clear::ByBody);
        }
    }

    fn has_keyed_map(&self) -> bool {
        self.as_map || self.kind.contains(|one| one.as_map)
    }

    /// Converts the lists in `value`, a configuration of this attribute, to the maps that Terraform sees.
    pub fn write_as_maps(&self, value: &mut Json) {
        each_member(&self.kind, value, Self::write_as_maps);
        let (Some((key, _)), Json::Array(elements)) = (self.map_key(), &mut *value) else {
            return;
        };
        let entries = elements.iter_mut().filter_map(|element| {
            let text = match element.as_object_mut()?.remove(key)? {
                Json::String(text) => text,
                other => other.to_string(),
            };
            Some((text, element.take()))
        });
        *value = Json::Object(entries.into_map());
    }

    /// The reverse of [`Self::write_as_maps`]. A list stays as it is.
    pub fn write_as_lists(&self, value: &mut Json) {
        if let (Some((name, key)), Json::Object(entries)) = (self.map_key(), &mut *value) {
            let elements = entries.iter_mut().map(|(text, element)| {
                let parsed = text.parse().ok().filter(|_| !key.kind.is_text());
                if let Some(members) = element.as_object_mut() {
                    members.insert(
                        name.to_owned(),
                        parsed.unwrap_or_else(|| Json::from(text.as_str())),
                    );
                }
                element.take()
            });
            *value = Json::Array(elements.collect());
        }
        each_member(&self.kind, value, Self::write_as_lists);
    }
}

/// Calls `visit` for the members of an object of `kind`, or of the objects in such a collection.
fn each_member(kind: &Kind, value: &mut Json, visit: fn(&Attribute, &mut Json)) {
    match (kind, value) {
        (Kind::Object(members), Json::Object(all)) => {
            for (name, value) in all {
                if let Some(member) = members.get(name) {
                    visit(member, value);
                }
            }
        }
        (Kind::List(element) | Kind::Set(element), Json::Array(all)) => {
            all.iter_mut()
                .for_each(|one| each_member(element, one, visit));
        }
        (Kind::Map(element), Json::Object(all)) => {
            all.values_mut()
                .for_each(|one| each_member(element, one, visit));
        }
        _ => {}
    }
}

impl AttributeMap {
    /// The lists at any depth that Terraform sees as maps, each before those inside it.
    pub fn keyed_maps(&self) -> Vec<KeyedMap<'_>> {
        let mut found = Vec::new();
        for (name, attribute) in self.iter().filter(|(_, one)| one.has_keyed_map()) {
            found.extend(attribute.map_key().map(|(key, member)| KeyedMap {
                path: name.clone(),
                key,
                key_kind: &member.kind,
            }));
            let (mut prefix, mut kind) = (name.clone(), &attribute.kind);
            while let Kind::List(element) | Kind::Set(element) | Kind::Map(element) = kind {
                if matches!(kind, Kind::Map(_)) {
                    prefix += ".*";
                }
                kind = element;
            }
            let inside = kind.object().into_iter().flat_map(|all| all.keyed_maps());
            found.extend(inside.map(|map| KeyedMap {
                path: format!("{prefix}.{}", map.path),
                ..map
            }));
        }
        found
    }

    /// Calls `change` for each of those lists.
    fn change_keyed_maps(&mut self, change: fn(&mut Attribute)) {
        for attribute in self.values_mut().filter(|one| one.has_keyed_map()) {
            if let Some(members) = attribute.kind.object_mut() {
                members.change_keyed_maps(change);
            }
            if attribute.as_map {
                change(attribute);
                attribute.as_map = false;
            }
        }
    }
}

impl Provider {
    /// The model of a provider that shows Terraform the lists themselves, and sends the same requests.
    pub fn with_lists(&self) -> Self {
        self.with_keyed_maps_changed(|_| {})
    }

    /// The model with the types that Terraform sees. It describes values, and cannot be run.
    pub fn with_maps(&self) -> Self {
        self.with_keyed_maps_changed(|list| {
            let key = list.map_key().map(|(name, _)| name.to_owned());
            if let Some((key, mut members)) = key.zip(list.kind.object().cloned()) {
                members.remove(&key);
                list.kind = Kind::Map(Box::new(Kind::Object(members)));
                list.equality = Equality::Exact;
            }
        })
    }

    fn with_keyed_maps_changed(&self, change: fn(&mut Attribute)) -> Self {
        let mut model = self.clone();
        let of_resources = model.resources.values_mut().map(|one| &mut *one.attributes);
        let of_data_sources = (model.data_sources.values_mut())
            .flat_map(|one| [&mut one.arguments, &mut *one.attributes]);
        for attributes in of_resources.chain(of_data_sources) {
            attributes.change_keyed_maps(change);
        }
        model
    }
}
