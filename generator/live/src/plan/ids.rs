//! Finds a made-up value, at any depth of a sample, that may be the id of somebody else's object. Such a sample is not sent.

use super::TestPlan;
use super::validators::{choices, has_form};
use super::values::{documented, is_id, is_numeric_key};
use crate::body;
use gen_model::model::reference::{is_amount, type_argument};
use gen_model::model::{Attribute, Form, Kind, Presence, Provider, Validator};
use gen_model::naming::singular;
use serde_json::Value as Json;
use std::collections::{BTreeMap, BTreeSet};
use tfsdk_conventions::id;

/// A number with such a maximum is a port or a VLAN tag, and no assigned id.
const LARGEST_PORT: f64 = 65_536.0;
/// A shorter string of random letters and digits may be a key by chance.
const SHORTEST_UNIQUE: usize = 9;

/// The last words of the types whose ids are all UUIDs, so that no number refers to one.
pub fn nouns_with_uuids(model: &Provider) -> BTreeSet<String> {
    let mut nouns = BTreeMap::new();
    for (name, resource) in &model.resources {
        let key = resource
            .attributes
            .get("id")
            .or_else(|| resource.attributes.find(resource.key()?));
        let noun = name.rsplit('_').next().unwrap_or(name);
        *nouns.entry(noun.to_owned()).or_insert(true) &=
            key.is_some_and(|key| has_form(key, Form::Uuid));
    }
    nouns.retain(|_, has_uuids| *has_uuids);
    nouns.into_keys().collect()
}

/// Why the argument has no value, if its sample has an id at `path`.
pub fn advice(path: &str) -> String {
    format!(
        "`{path}` may be the id of another object; give the argument a `reference`, or `values` with a placeholder, \
         under `rules` in the `--overrides` file"
    )
}

impl TestPlan {
    /// The collection of the API that the argument is named after: `port` for `wall_port_ids`.
    pub(super) fn named_collection(&self, path: &str, attribute: &Attribute) -> Option<String> {
        let name = path.rsplit('.').next()?;
        let is_suffix =
            |word: &str| id::OPAQUE.contains(&word) || ["ids", "ref", "refs"].contains(&word);
        let word = name.rsplit('_').find(|word| !is_suffix(word))?;
        // A single number that is called `ports` counts them.
        let noun = match attribute.kind {
            Kind::Integer | Kind::Number => word.to_owned(),
            _ => singular(word),
        };
        let is_quantity = is_amount(name) && !is_id(name, attribute);
        (self.nouns.get(&noun) == Some(&true) && !is_quantity).then_some(noun)
    }

    /// Whether the API's collections or the argument's neighbours suggest that its number is another object's id.
    pub(super) fn is_foreign_number(&self, path: &str, attribute: &Attribute) -> bool {
        let is_small = |check: &Validator| matches!(check, Validator::AtMost(limit) | Validator::LessThan(limit) if limit.parse().is_ok_and(|limit: f64| limit <= LARGEST_PORT));
        let is_setting = is_numeric_key(path)
            && (attribute.default.is_some() || attribute.validators.iter().any(is_small));
        // The `asn` of an ASN and the `vlan_id` of a VLAN are their own values.
        let is_own = self
            .type_name
            .ends_with(&format!("_{}", path.trim_end_matches("_id")));
        let names_collection = self
            .named_collection(path, attribute)
            .is_some_and(|noun| !self.nouns_with_uuids.contains(&noun));
        // An id has no fraction, and `default_rate.rate` is the value of that object.
        let is_value = attribute.kind == Kind::Number
            && path
                .rsplit_once('.')
                .is_some_and(|(outer, name)| outer.ends_with(name));
        names_collection && !is_setting && !is_own && !is_value
            || path.contains('.') && is_id(path, attribute)
            || type_argument(&self.resource.attributes, path).is_some()
    }

    /// The path of a made-up id in `value`, a sample of the argument at `path`. A string with the marker is nobody's id.
    pub(super) fn invented_id(
        &self,
        path: &str,
        attribute: &Attribute,
        value: &Json,
    ) -> Option<String> {
        if self.is_key(path) && !self.is_reference(path) {
            return None;
        }
        self.id_below(path, attribute, &attribute.kind, value)
    }

    fn id_below(
        &self,
        path: &str,
        attribute: &Attribute,
        kind: &Kind,
        value: &Json,
    ) -> Option<String> {
        let is_invented = match (kind, value) {
            (Kind::Object(members), _) => {
                return members.iter().find_map(|(name, member)| {
                    self.invented_id(&format!("{path}.{name}"), member, value.get(name)?)
                });
            }
            (Kind::List(element) | Kind::Set(element), Json::Array(all)) => {
                return all
                    .iter()
                    .find_map(|entry| self.id_below(path, attribute, element, entry));
            }
            (Kind::Map(element), Json::Object(all)) => {
                return all
                    .values()
                    .find_map(|entry| self.id_below(path, attribute, element, entry));
            }
            _ if choices(attribute).is_some() => false,
            (_, Json::Number(_)) => self.is_foreign_number(path, attribute),
            (Kind::String | Kind::Scalar(_), Json::String(text)) => {
                self.is_foreign_string(path, attribute, text)
            }
            _ => false,
        };
        is_invented.then(|| path.to_owned())
    }

    fn is_foreign_string(&self, path: &str, attribute: &Attribute, text: &str) -> bool {
        if text.parse::<u64>().is_ok() {
            return self.is_foreign_number(path, attribute);
        }
        let is_other = self
            .named_collection(path, attribute)
            .is_some_and(|noun| !self.type_name.ends_with(&noun));
        // A required keyword such as `type` keeps its example, because no create would work without it.
        let is_key = is_id(path, attribute)
            || path.contains('.')
            || attribute.presence != Presence::Required;
        is_other && is_key && text.len() < SHORTEST_UNIQUE
    }

    /// Why the argument gets no sample, if that would be or hold another object's id.
    pub fn reference_advice(&self, path: &str) -> Option<String> {
        let in_sample = |path| {
            let attribute = self.attribute(path)?;
            Some(advice(&self.invented_id(
                path,
                attribute,
                &documented("value", attribute)?,
            )?))
        };
        self.pair_advice(path)
            .or_else(|| in_sample(path))
            .or_else(|| body::parents(path).find_map(in_sample))
    }
}
