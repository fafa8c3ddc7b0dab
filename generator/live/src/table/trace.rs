//! Finds a value that the live test sent (a *tracer*) in a raw response, whatever the provider's schema says.

use crate::body::{self, covers, members, normalised};
use crate::plan::TestPlan;
use crate::table::Write;
pub use crate::walk::select;
use gen_search::tree::{self, Steps};
use serde_json::Value as Json;
use tfsdk_conventions::collections::OrderBy;
pub use tfsdk_conventions::property_path::EACH;

/// Where a response has a value that was sent.
#[derive(Clone, Debug, PartialEq)]
pub enum Trace {
    /// The property at these keys has it.
    At(Steps),
    /// The argument's own property has changed to another value, such as a normalised or hashed one.
    Altered(Steps),
    /// It is part of something that no path selects.
    Inside,
    /// The argument's own property is as it was.
    Ignored,
    Absent,
}

impl Trace {
    pub fn is_stored(&self) -> bool {
        !matches!(self, Self::Ignored | Self::Absent)
    }

    pub fn keys(&self) -> Option<&[String]> {
        match self {
            Self::At(keys) | Self::Altered(keys) => Some(keys),
            _ => None,
        }
    }
}

/// A value that was sent for one argument, with the names under which to look for it.
pub struct Tracer<'a> {
    value: &'a Json,
    token: &'a str,
    /// The normalised properties where the model reads it.
    wire: Vec<String>,
    /// The normalised property that requests have.
    name: String,
}

/// How closely a property's path resembles the argument.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum NameMatch {
    SamePath,
    SameName,
    Related,
    None,
}

impl<'a> Tracer<'a> {
    pub fn new(test_plan: &TestPlan, path: &str, value: &'a Json, token: &'a str) -> Self {
        let sent = test_plan
            .attribute(path)
            .and_then(|one| one.request_path().pop());
        Self {
            value,
            token,
            wire: test_plan
                .wire_keys(path)
                .iter()
                .map(|key| normalised(key))
                .collect(),
            name: normalised(&sent.unwrap_or_default()),
        }
    }

    /// Finds the value after an update that changed nothing else, so that any property which has taken it counts.
    pub fn in_update(&self, write: &Write) -> Option<Trace> {
        let (before, after) = write.reads()?;
        Some(self.after_update(before, after))
    }

    pub fn after_update(&self, before: &Json, after: &Json) -> Trace {
        self.find(before, after, NameMatch::None)
    }

    /// Finds the value after a create, which sends many. One that is not unique counts only under a related name.
    pub fn in_create(&self, write: &Write) -> Option<Trace> {
        let (before, after) = write.reads()?;
        Some(self.in_object(before, after))
    }

    /// Finds the value in `object`. `other` is an object without the value, or null.
    pub fn in_object(&self, other: &Json, object: &Json) -> Trace {
        self.find(other, object, NameMatch::Related)
    }

    fn find(&self, before: &Json, after: &Json, farthest: NameMatch) -> Trace {
        if self.wire.iter().all(String::is_empty) {
            return match covers(after, self.value) {
                true => Trace::Inside,
                false => Trace::Ignored,
            };
        }
        let is_unique = body::mentions(self.value, self.token);
        let mut all: Vec<_> = paths(after)
            .into_iter()
            .map(|keys| (self.name_match(&keys), keys))
            .collect();
        all.order_by_key(|(rank, keys)| {
            (*rank, keys.len(), keys.last().is_none_or(|key| key != "id"))
        });
        let has_taken = |keys: &[String]| {
            holds(&select(after, keys), self.value) && !holds(&select(before, keys), self.value)
        };
        let near = all
            .iter()
            .filter(|(rank, _)| is_unique || *rank <= farthest);
        // A label beside the value may differ only in letter case.
        let taken = near
            .filter(|(_, keys)| has_taken(keys))
            .min_by_key(|(rank, keys)| (*rank, select(after, keys) != *self.value));
        let own = all.first().filter(|(rank, _)| *rank <= NameMatch::SameName);
        let altered = own.filter(|(_, keys)| {
            let now = select(after, keys);
            !body::is_empty(&now) && now != select(before, keys) && !self.value.is_boolean()
        });
        match (taken, altered) {
            (Some((NameMatch::None, _)), Some((_, keys))) | (None, Some((_, keys))) => {
                Trace::Altered(keys.clone())
            }
            (Some((_, keys)), _) => Trace::At(keys.clone()),
            _ if is_unique && self.is_part_of(after) && !self.is_part_of(before) => Trace::Inside,
            _ if own.is_some() => Trace::Ignored,
            // Many servers omit what is empty.
            _ => match self.own_keys(before).filter(|_| body::is_empty(self.value)) {
                Some(keys) => Trace::At(keys),
                None => Trace::Absent,
            },
        }
    }

    /// The property of `object` that is named like the argument.
    pub fn own_keys(&self, object: &Json) -> Option<Steps> {
        let all = paths(object)
            .into_iter()
            .map(|keys| (self.name_match(&keys), keys.len(), keys));
        let (rank, _, keys) = all.min()?;
        (rank <= NameMatch::SameName).then_some(keys)
    }

    fn is_part_of(&self, object: &Json) -> bool {
        let text = self.value.to_string().to_lowercase();
        let mut unique = text
            .split(['"', '\\'])
            .filter(|part| part.contains(self.token));
        unique.all(|part| body::mentions(object, part))
    }

    fn name_match(&self, keys: &[String]) -> NameMatch {
        let stem = self.name.trim_end_matches('s').trim_end_matches("id");
        let is_related = |key: &String| {
            let key = key.trim_end_matches('s');
            stem.len() > 2 && key.len() > 2 && (key.contains(stem) || stem.contains(key))
        };
        let is_projected = keys.iter().any(|key| key == EACH);
        let keys: Vec<_> = keys.iter().map(|key| normalised(key)).collect();
        match () {
            () if !is_projected && keys.ends_with(&self.wire) => NameMatch::SamePath,
            () if !is_projected && keys.last() == Some(&self.name) => NameMatch::SameName,
            () if keys.iter().any(is_related) => NameMatch::Related,
            () => NameMatch::None,
        }
    }
}

/// The paths of all members, also through the elements of one array.
fn paths(object: &Json) -> Vec<Steps> {
    let mut all = Vec::new();
    for member in members(object) {
        all.push(tree::steps(&member.keys));
        let inner = member
            .value
            .get(0)
            .filter(|one| one.is_object())
            .map(members);
        for inner in inner.into_iter().flatten() {
            all.push(tree::steps(
                &[&member.keys[..], &[EACH], &inner.keys].concat(),
            ));
        }
    }
    all
}

/// Whether `stored` is the value itself, and not an object around it.
pub fn holds(stored: &Json, sent: &Json) -> bool {
    let is_scalar = |value: &Json| !value.is_array() && !value.is_object();
    let document = sent.as_str().filter(|_| !is_scalar(stored));
    if let Some(sent) = document.and_then(|text| serde_json::from_str::<Json>(text).ok()) {
        return !sent.is_string() && holds(stored, &sent);
    }
    match (stored, sent) {
        (Json::Array(stored), Json::Array(sent)) => {
            stored.is_empty() == sent.is_empty()
                && sent
                    .iter()
                    .all(|one| stored.iter().any(|other| holds(other, one)))
        }
        (Json::Object(_), Json::Object(_)) => covers(stored, sent),
        (Json::Null, _) | (_, Json::Null) => false,
        (Json::Bool(_), _) => stored == sent,
        (_, Json::Bool(flag)) => {
            *stored == u8::from(*flag)
                || stored.as_str().and_then(|text| text.parse().ok()) == Some(*flag)
        }
        _ => is_scalar(stored) && is_scalar(sent) && covers(stored, sent),
    }
}

/// The keys of the envelope around the object in `body`, found by where the values of `config` appear.
pub fn envelope(test_plan: &TestPlan, config: &Json, body: &Json, token: &str) -> Option<Steps> {
    let root = match body.as_array().map(Vec::as_slice) {
        Some([only]) => only,
        _ => body,
    };
    let nested = members(body)
        .into_iter()
        .filter(|one| one.value.is_object() && one.keys.len() <= 3);
    let objects = [(Vec::new(), root)]
        .into_iter()
        .chain(nested.map(|one| (one.keys, one.value)));
    let score = |object: &Json| {
        let (mut marked, mut named) = (0, 0);
        for (name, _) in &test_plan.resource.attributes {
            let keys = test_plan.wire_keys(name);
            let stored = keys.iter().try_fold(object, |value, key| value.get(key));
            let stored = stored.filter(|_| !keys.is_empty());
            named += usize::from(stored.is_some());
            let is_unique = body::mentions(&config[name], token);
            marked += usize::from(is_unique && stored.is_some_and(|one| holds(one, &config[name])));
        }
        (marked, named)
    };
    let best = objects
        .map(|(keys, object)| (score(object), keys))
        .min_by_key(|(score, _)| std::cmp::Reverse(*score));
    let (_, keys) = best.filter(|((_, named), _)| *named > 0)?;
    let first = body.is_array().then_some("0");
    Some(first.into_iter().chain(keys).map(str::to_owned).collect())
}
