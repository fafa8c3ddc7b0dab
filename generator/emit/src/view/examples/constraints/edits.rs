//! Lists the changes of single arguments that may mend a broken rule, the most natural first.

use super::{Violation, elements, has_expression, to_sample};
use crate::model::{Attribute, AttributeMap, Kind, Presence, Resource, Validator};
use crate::view::examples::sample::{self, Sample};
use serde_json::{Value as Json, json};
use tfsdk_jq::Program;

/// A rule that reads a whole object is mended at most this far below it.
const DEEPEST: usize = 2;

pub(super) struct Edit {
    /// The address of the argument.
    pub address: String,
    pointer: String,
    /// Null omits it.
    value: Json,
}

impl Edit {
    pub(super) fn applied_to(&self, config: &Json) -> Json {
        let mut edited = config.clone();
        let (outer, name) = self.pointer.rsplit_once('/').unwrap_or_default();
        if let Some(members) = edited.pointer_mut(outer).and_then(Json::as_object_mut) {
            match &self.value {
                Json::Null => members.remove(name),
                value => members.insert(name.to_owned(), value.clone()),
            };
        }
        edited
    }
}

/// An argument in a configuration, which may be omitted there.
struct Site<'r> {
    address: String,
    pointer: String,
    attribute: &'r Attribute,
    /// Whether `relations` or a `oneOf` decide if it is set.
    is_related: bool,
    /// The member that the rule reads inside it.
    wanted: Option<String>,
}

struct Sites<'r, 'c> {
    config: &'c Json,
    found: Vec<Site<'r>>,
}

pub(super) fn of(resource: &Resource, config: &Json, (rule, input): &Violation<'_>) -> Vec<Edit> {
    let Ok(program) = Program::compile(&rule.jq) else {
        return Vec::new();
    };
    let mut sites = Sites {
        config,
        found: Vec::new(),
    };
    let outer = Vec::from_iter(rule.of.split_terminator('.').map(str::to_owned));
    for path in &program.reads().input {
        sites.add(
            &resource.attributes,
            ["", ""],
            &[&outer[..], path].concat(),
            DEEPEST,
        );
    }
    // Other elements have violations of their own.
    sites
        .found
        .retain(|site| site.pointer.starts_with(input) || input.starts_with(&site.pointer));
    for path in &program.reads().plan {
        sites.add(&resource.attributes, ["", ""], path, DEEPEST);
    }
    let values = sites
        .found
        .iter()
        .filter_map(|site| config.pointer(&site.pointer));
    let hints = Vec::from_iter(literals(&rule.jq).into_iter().chain(values.cloned()));

    let (mut changes, mut omissions) = (Vec::new(), Vec::new());
    for site in &sites.found {
        let current = config.pointer(&site.pointer).unwrap_or(&Json::Null);
        if has_expression(current) || current.is_null() && site.is_related {
            continue;
        }
        let edit = |value| Edit {
            address: site.address.clone(),
            pointer: site.pointer.clone(),
            value,
        };
        changes.extend(site.candidates(current, &hints).into_iter().map(edit));
        if !current.is_null() && !site.is_related && site.attribute.presence != Presence::Required {
            omissions.push(edit(Json::Null));
        }
    }
    changes.extend(omissions);
    changes
}

impl<'r> Sites<'r, '_> {
    /// Adds the arguments along `path` in the object of `members`, or all of them if it is empty.
    fn add(
        &mut self,
        members: &'r AttributeMap,
        [address, pointer]: [&str; 2],
        path: &[String],
        depth: usize,
    ) {
        let rest = path.get(1..).unwrap_or_default();
        for (name, attribute) in members {
            if !attribute.presence.is_argument() || path.first().is_some_and(|one| one != name) {
                continue;
            }
            let (address, pointer) = (format!("{address}{name}"), format!("{pointer}/{name}"));
            let objects = elements(&attribute.kind, pointer.clone(), self.config);
            let depth = depth.checked_sub(usize::from(rest.is_empty()));
            if let Some((inner, depth)) = attribute.kind.object().zip(depth) {
                for object in &objects {
                    self.add(inner, [&format!("{address}."), object], rest, depth);
                }
            }
            if self.found.iter().all(|site| site.pointer != pointer) {
                self.found.push(Site {
                    address,
                    pointer,
                    attribute,
                    is_related: is_related(name, members),
                    wanted: rest.first().cloned(),
                });
            }
        }
    }
}

fn is_related(name: &str, siblings: &AttributeMap) -> bool {
    let own = &siblings[name];
    let mut validators = siblings.values().flat_map(|one| &one.validators);
    own.is_form()
        || own.validators.iter().any(Validator::is_relation)
        || validators.any(|validator| match validator {
            Validator::Requires(all)
            | Validator::ConflictsWith(all)
            | Validator::AtLeastOneOf(all)
            | Validator::ExactlyOneOf(all) => all.iter().any(|one| one == name),
            _ => false,
        })
}

impl Site<'_> {
    /// The other values that pass its validators.
    fn candidates(&self, current: &Json, hints: &[Json]) -> Vec<Json> {
        let (attribute, kind) = (self.attribute, &self.attribute.kind);
        let samples = (0..3).filter_map(|which| sample::nth(attribute, which)?.to_json());
        let samples = Vec::from_iter(samples);
        let mut all = samples.clone();
        match kind {
            Kind::Object(members) => {
                let wanted = Vec::from_iter(self.wanted.as_deref());
                all.extend(Sample::Object(sample::members_with(members, &wanted, 0)).to_json());
            }
            Kind::List(element) | Kind::Set(element) => {
                let listed = samples.iter().filter_map(Json::as_array).flatten();
                let listed = Vec::from_iter(listed.cloned());
                all.extend((0..=listed.len()).rev().map(|count| json!(listed[..count])));
                let first = listed.first().unwrap_or(&Json::Null);
                let near = hints.iter().flat_map(|hint| near(element, first, hint));
                all.extend(near.map(|one| json!([one])));
            }
            Kind::Map(_) => {
                let entry = samples
                    .first()
                    .and_then(|map| map.as_object()?.values().next());
                let keys = hints.iter().filter_map(Json::as_str);
                all.extend(keys.filter_map(|key| Some(json!({key: entry?}))));
            }
            _ => {
                let allowed = sample::allowed(attribute).into_iter().flatten();
                let allowed = allowed.map(|text| match kind {
                    Kind::String | Kind::Scalar(_) => json!(text),
                    _ => serde_json::from_str(text).unwrap_or_default(),
                });
                all.extend(allowed);
                let base = match samples.first() {
                    Some(sample) if current.is_null() => sample,
                    _ => current,
                };
                all.extend(hints.iter().flat_map(|hint| near(kind, base, hint)));
            }
        }
        let mut distinct = Vec::new();
        for value in all {
            let is_new = !value.is_null() && value != *current && !distinct.contains(&value);
            if is_new && sample::passes(&to_sample(kind, &value), kind, &attribute.validators) {
                distinct.push(value);
            }
        }
        distinct
    }
}

/// The scalars of `kind` that are `hint`, or are next to it.
fn near(kind: &Kind, current: &Json, hint: &Json) -> Vec<Json> {
    match (kind, hint) {
        _ if has_expression(hint) => Vec::new(),
        (Kind::Integer | Kind::Number, Json::Number(number)) => match number.as_i64() {
            Some(whole) => Vec::from([0, 1, -1].map(|step| json!(whole.saturating_add(step)))),
            None if *kind == Kind::Number => vec![hint.clone()],
            None => Vec::new(),
        },
        (Kind::String, Json::String(text)) => {
            let current = current.as_str().unwrap_or_default();
            let joined = [format!("{text}{current}"), format!("{current}{text}")];
            vec![json!(text), json!(joined[0]), json!(joined[1])]
        }
        (Kind::String, Json::Number(length)) => {
            let length = length.as_u64().filter(|length| (1..=64).contains(length));
            let lengths = length.into_iter().flat_map(|own| [own, own + 1, own - 1]);
            Vec::from_iter(lengths.map(|own| json!("a".repeat(own as usize))))
        }
        _ => Vec::new(),
    }
}

/// The strings and numbers that an expression spells out.
fn literals(source: &str) -> Vec<Json> {
    let mut found = Vec::new();
    for (index, piece) in source.split('"').enumerate() {
        if index % 2 == 1 {
            found.push(json!(piece.trim_matches(['^', '$'])));
        } else {
            let words = piece.split(|sign: char| !sign.is_alphanumeric() && !"._".contains(sign));
            let numbers = words.filter_map(|word| word.parse::<serde_json::Number>().ok());
            found.extend(numbers.map(Json::Number));
        }
    }
    found
}
