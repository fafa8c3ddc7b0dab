//! Builds the simulated server's responses: finds where a response schema holds each value, and fills it in.

use crate::document::{self, Family, Input, Kind, Operation};
use crate::tree::{self, Steps};
use gen_input::openapi::Api;
use serde_json::Value as Json;
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use tfsdk_conventions::collections::OrderBy;
use tfsdk_conventions::{envelope, fold};

/// The property that stores the create's last path parameter, unless the body has a property named like that parameter.
pub const NAME: &str = "name";

/// Where one operation's response has the object's values.
pub struct Layout {
    /// Whether the response has more than half of the create's fields.
    pub has_object: bool,
    /// The folded names of the object's keys that the create does not require.
    pub keys: Vec<String>,
    /// The one position of each field and key.
    values: Vec<Input>,
}

impl Layout {
    /// Finds the object in the operation's response schema, and for each sent field and key the nearest matching
    /// property.
    pub fn of(api: &Api, family: &Family, operation: &Operation) -> Self {
        let all = document::shown(api, &api.operations[operation.index]);
        let object_path = family.create.main_object();
        let near = family
            .create
            .body()
            .filter(|one| object_path.starts_with(one.parent()));
        let fields = BTreeSet::from_iter(near.map(|one| field(family, &one.name)));
        let is_key = |one: &Input| one.may_be_key() && family.is_key_name(&one.name);
        let name = |one: &Input| field(family, &one.name);
        let place = place(&all, &|one| fields.contains(&name(one)), &is_key);
        let sent = BTreeSet::from_iter(family.create.body().map(name));
        let (mut values, mut placed) = (Vec::<Input>::new(), BTreeSet::new());
        let mut nearest = Vec::from_iter(&all);
        nearest.order_by_key(|one| distance(one.parent(), &place));
        for one in nearest {
            let is_sent = sent.contains(&name(one));
            let is_own = is_sent && !family.names_id(&one.name)
                || (is_key(one) || one.name == NAME && family.own_parameter().is_some())
                    && place.starts_with(one.parent());
            if is_own && placed.insert(name(one)) {
                values.push(one.clone());
            }
        }
        let found = values
            .iter()
            .filter(|one| fields.contains(&name(one)))
            .count();
        let is_chosen = |key: &String| {
            let mut sent = family.create.inputs.iter().filter(|one| name(one) == *key);
            sent.any(|one| one.is_required || !family.names_id(key))
        };
        let keys = values.iter().filter(|one| is_key(one)).map(name);
        Self {
            has_object: 2 * found > fields.len() && !may_be_referenced_object(family, &all, &place),
            keys: keys.filter(|name| !is_chosen(name)).collect(),
            values,
        }
    }

    /// The response for an object with these values.
    pub fn filled(&self, family: &Family, object: &BTreeMap<String, Json>) -> Json {
        let mut body = Json::Null;
        let name = object.values().find_map(Json::as_str).unwrap_or_default();
        for one in self.values.iter().filter(|_| !object.is_empty()) {
            let value = match (object.get(&field(family, &one.name)), &one.kind) {
                (Some(Json::Number(number)), Kind::Text(_) | Kind::Formatted) => {
                    number.to_string().into()
                }
                (value, _) => value.cloned().unwrap_or_default(),
            };
            let steps = one.steps[1..]
                .iter()
                .map(|step| if step == "*" { name } else { step }.to_owned());
            tree::put(&mut body, &Steps::from_iter(steps), value);
        }
        body
    }
}

/// A field's canonical name: `name` for `pet_name`. An id keeps its own: a client may choose `pet_id` beside `id`.
pub fn field(family: &Family, name: &str) -> String {
    match family.names_id(name) {
        true => name.to_owned(),
        false => family.stem(name),
    }
}

/// The path of the object with most of the fields, or else with a key; the outermost of several.
fn place(
    all: &[Input],
    is_field: &dyn Fn(&Input) -> bool,
    is_key: &dyn Fn(&Input) -> bool,
) -> Steps {
    let mut scores = BTreeMap::<&[String], (usize, bool)>::new();
    for one in all {
        let (count, has_key) = scores.entry(one.parent()).or_default();
        *count += usize::from(is_field(one));
        *has_key |= is_key(one);
    }
    let best = scores
        .into_iter()
        .max_by_key(|(steps, score)| (*score, Reverse(steps.len())));
    best.map(|(steps, _)| steps.to_vec()).unwrap_or_default()
}

/// Whether the object at `place` and one around it both have an id, so that it may be only a referenced object.
fn may_be_referenced_object(family: &Family, all: &[Input], place: &[String]) -> bool {
    let ids = all
        .iter()
        .filter(|one| one.name == "id" && place.starts_with(one.parent()));
    let name = fold(tree::name(place));
    ids.count() > 1 && name != family.noun() && !envelope::is_generic(&name)
}

fn distance(one: &[String], other: &[String]) -> usize {
    let shared = one
        .iter()
        .zip(other)
        .take_while(|(one, other)| one == other)
        .count();
    one.len() + other.len() - 2 * shared
}
