//! Chooses the arguments that the live test changes, and their values: from the `--overrides` file, or generated where
//! that cannot affect other objects. Generated strings contain the object's unique *marker*.

use super::generated::{generated, has_strict_format, settings};
use super::risk::{OTHER_OBJECTS, is_harmless, is_safe, takes_any_value};
use super::validators::{choices, has_form};
use super::values::may_address;
use super::{Sampler, TestPlan, arguments, is_in_create_path};
use crate::body::{self, normalised};

use gen_model::model::{Attribute, Fact, Form, Kind, Presence, Returned, Sent};
use serde_json::{Value as Json, json};
use std::collections::BTreeSet;

/// The deepest nesting of an argument that is changed.
pub const DEEPEST: usize = 2;

// Why an argument is untested, in the dry run and in the report.
pub const NEEDS_VALUE: &str =
    "needs a value from you, as a made-up value may be invalid, or affect other objects";
pub const NEEDS_SECOND_VALUE: &str = "the test needs a second valid value to update it to";
pub const NEEDS_ALWAYS: &str = "only a create can set it, and the test leaves optional arguments out there; give it `always: true` in the `--overrides` file";

const AMOUNTS: [Form; 3] = [Form::Decimal, Form::Duration, Form::Quantity];

const TEXTS: [&str; 11] = [
    "description",
    "comment",
    "summary",
    "notes",
    "note",
    "displayname",
    "fullname",
    "title",
    "label",
    "location",
    "account",
];
const COLLECTIONS: [&str; 6] = [
    "tags",
    "labels",
    "annotations",
    "metadata",
    "policies",
    "keywords",
];

/// The values with which one argument is set, changed outside Terraform, and removed.
#[derive(Clone, Debug)]
pub struct Probe {
    pub path: String,
    /// In order of preference. The test takes one that the object does not have, and another for drift.
    pub values: Vec<Json>,
    pub class: Class,
    /// Whether the overrides give a value.
    pub is_given: bool,
    /// Whether a create can set it.
    pub in_create: bool,
    /// Whether a value near the current one may serve as the second.
    may_vary: bool,
    /// Whether a pattern or the server has given the format of its values.
    has_format: bool,
    /// Values for a setting whose current value shows that it is no free text.
    alternatives: Vec<Json>,
}

impl Probe {
    /// Whether it is free text, which no server has a reason to reject.
    pub fn is_text(&self) -> bool {
        self.class == Class::Text && !self.path.contains('.')
    }

    /// Whether it may change a singleton that existed before the test, on which others rely.
    pub fn suits_singleton(&self) -> bool {
        self.is_text() || self.is_given
    }

    /// Whether its values are the members of an enumeration.
    pub fn is_choice(&self) -> bool {
        self.class == Class::Choice && !self.is_given
    }

    /// The first value that an object does not have. `stored` is its property of the argument's name.
    pub fn new_value(
        &self,
        configured: &Json,
        stored: Option<&Json>,
        marker: &str,
    ) -> Option<Json> {
        // If the server or the document chose the current string, it is probably from a fixed set, or generated.
        let is_chosen = self.class == Class::Word
            && stored.is_some_and(|one| !body::is_empty(one) && !body::mentions(one, marker))
            && !crate::marks::has_mark(configured, marker)
            && (configured.is_null() || !self.has_format);
        let is_new = |value: &Json| !body::covers(stored.unwrap_or(&Json::Null), value);
        let is_same = |value: &Json| {
            value == configured
                || value.is_object()
                    && configured.is_object()
                    && body::covers(value, configured)
                    && body::covers(configured, value)
        };
        let mut others = self.values.iter().filter(|value| !is_same(value));
        let new = others
            .clone()
            .find(|value| is_new(value) && (self.is_given || !is_chosen));
        let Some(value) = new.or(others.next().filter(|_| self.is_given)) else {
            let current = configured.as_str().or(stored.and_then(Json::as_str));
            if !self.may_vary && self.alternatives.is_empty() {
                return None;
            }
            let current = current?;
            let alternative = self.alternatives.iter().find(|value| *value != current);
            return neighbour(current).map(Json::from).or(alternative.cloned());
        };
        Some(self.with_server_elements(value, stored.filter(|_| configured.is_null())))
    }

    /// Adds to a generated list the elements that the server put there, such as the creator among the writers.
    pub fn with_server_elements(&self, value: &Json, initial: Option<&Json>) -> Json {
        match (value, initial) {
            (Json::Array(own), Some(Json::Array(theirs)))
                if !self.is_given
                    && self.class == Class::Words
                    && theirs.iter().all(Json::is_string) =>
            {
                own.iter()
                    .chain(theirs.iter().filter(|one| !own.contains(one)))
                    .cloned()
                    .collect()
            }
            _ => value.clone(),
        }
    }
}

/// The kind of an argument's values. Arguments are tried in this order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Class {
    Text,
    Flag,
    /// Tags, labels, and collections with an example.
    Labels,
    Choice,
    Number,
    Time,
    /// A string in a format that names nothing, such as a duration.
    Formatted,
    /// Any other string.
    Word,
    /// Any other collection of strings.
    Words,
    Other,
}

impl Class {
    pub fn of(path: &str, attribute: &Attribute) -> Self {
        let name = normalised(path.rsplit('.').next().unwrap_or(path));
        let has_example = attribute.example.is_some() || choices(attribute).is_some();
        let last = path
            .rsplit(['.', '_'])
            .next()
            .unwrap_or(path)
            .trim_end_matches('s');
        // The create has sent a generated value for a required argument anyway.
        let is_sent = attribute.presence == Presence::Required && attribute.kind == Kind::String;
        let is_plain = (is_sent || !OTHER_OBJECTS.contains(&last)) && !attribute.sensitive;
        match &attribute.kind {
            Kind::String | Kind::Integer | Kind::Number if choices(attribute).is_some() => {
                Self::Choice
            }
            Kind::String if TEXTS.contains(&name.as_str()) => Self::Text,
            Kind::String if has_form(attribute, Form::Timestamp) => Self::Time,
            Kind::String if has_form(attribute, Form::Date) => Self::Time,
            Kind::String
                if !attribute.sensitive
                    && AMOUNTS.iter().any(|form| has_form(attribute, *form)) =>
            {
                Self::Formatted
            }
            Kind::String if is_plain => Self::Word,
            Kind::Boolean => Self::Flag,
            Kind::Integer | Kind::Number => Self::Number,
            Kind::List(element) | Kind::Set(element) | Kind::Map(element)
                if **element == Kind::String =>
            {
                match () {
                    () if has_example || COLLECTIONS.iter().any(|end| name.ends_with(end)) => {
                        Self::Labels
                    }
                    () if is_plain => Self::Words,
                    () => Self::Other,
                }
            }
            _ => Self::Other,
        }
    }
}

/// The arguments that may be changed, in the order in which they are tried.
pub fn candidates(test_plan: &TestPlan) -> Vec<String> {
    let resource = &test_plan.resource;
    let mut all = arguments(&resource.attributes, DEEPEST);
    all.retain(|(path, _)| {
        let is_given = test_plan.overrides["update"].get(path).is_some();
        !test_plan.is_skipped(path)
            && (!test_plan.is_inside_reference(path) || is_given)
            && Some(path) != test_plan.name.as_ref()
            && (!test_plan.is_reference(path) || is_given && test_plan.untried.contains_key(path))
            && !resource.import.contains(path)
            && !is_in_create_path(resource, path)
    });
    // An argument keeps its rank when the mapping changes it, so that a fix is tested on it.
    all.sort_by_cached_key(|(path, one)| {
        let is_plain = one.is_mapped() || !one.replaces && one.returned == Returned::Always;
        let (name, class) = (normalised(path), Class::of(path, one));
        (
            // The deepest members come last, because only so many arguments are tried.
            class != Class::Text && path.matches('.').count() == DEEPEST,
            class,
            path.contains('.'),
            !is_plain,
            one.example.is_none() && one.default.is_none() && class == Class::Number,
            TEXTS.iter().position(|text| *text == name),
        )
    });
    all.into_iter().map(|(path, _)| path).collect()
}

impl TestPlan {
    /// Whether the test sets this optional argument only if a rule has `always`, as it is part of the object's URL or id.
    pub fn needs_always(&self, path: &str) -> bool {
        let resource = &self.resource;
        let is_address =
            resource.import.iter().any(|own| own == path) || is_in_create_path(resource, path);
        let is_optional = |one: &Attribute| one.presence != Presence::Required;
        is_address
            && self.attribute(path).is_some_and(is_optional)
            && !self.is_reference(path)
            && !self.is_optional_scope(path)
            && self.name.as_deref() != Some(path)
            && !self.has_always(path)
            && self.overrides["create"].get(path).is_none()
    }

    /// Whether the overrides set the argument in every test object, so that it is never removed. A string or an object for
    /// the create may select the variant, unless it is free text.
    pub fn is_always_given(&self, path: &str) -> bool {
        let given = body::get(&self.overrides["create"], path);
        let is_free_text = is_text(self, path) && !path.contains('.');
        (given.is_string() || given.is_object()) && !is_free_text || self.has_always(path)
    }

    pub fn has_always(&self, path: &str) -> bool {
        self.rules.get(path).is_some_and(|rule| rule.always)
    }

    /// How many different values the overrides give the argument.
    pub fn given_value_count(&self, path: &str) -> usize {
        let mut values = Vec::from_iter(
            self.rules
                .get(path)
                .into_iter()
                .flat_map(|rule| &rule.values),
        );
        values.extend(["create", "update"].map(|step| body::get(&self.overrides[step], path)));
        values.retain(|value| !value.is_null());
        BTreeSet::from_iter(values.into_iter().map(Json::to_string)).len()
    }
}

impl Sampler<'_> {
    /// For a list whose objects have an update of their own: the `samples` together, with another value in the first
    /// element. The samples alone differ in their keys, and would only be added and removed.
    fn with_changed_element(&self, path: &str, list: &Attribute, samples: &[Json]) -> Option<Json> {
        let members = list.kind.object()?;
        let (key, _) = members.iter().find(|(_, one)| one.is(Fact::ElementKey))?;
        let created = self.sample(path, list)?.get(0)?.clone();
        let changed = members.iter().find_map(|(name, member)| {
            let address = format!("{path}.{name}");
            let class = Class::of(&address, member);
            let is_plain = matches!(
                class,
                Class::Text | Class::Flag | Class::Choice | Class::Number
            ) && matches!(member.sent, Sent::Always | Sent::OnUpdate)
                && member.presence != Presence::Computed
                && member.returned == Returned::Always
                && name != key
                && !may_address(name, member)
                && takes_any_value(self.test_plan, &address, member);
            let values = is_plain.then(|| generated(self, &address, member, class))?;
            let mut values = values.into_iter().filter(|value| *value != created[name]);
            let mut changed = created.clone();
            changed[name] =
                values.find(|value| self.check_sample(&address, member, value).is_ok())?;
            Some(changed)
        })?;
        let mut others = samples.iter().filter_map(|sample| sample.get(0));
        let other = others.find(|one| one[key] != changed[key]);
        let lists = [json!([changed, other]), json!([changed])];
        let mut lists = lists.into_iter().skip(usize::from(other.is_none()));
        lists.find(|one| self.check_sample(path, list, one).is_ok())
    }

    /// Chooses the values to try for an argument; `None` if the overrides have none, and none can safely be made up.
    pub fn probe(&self, path: &str) -> Option<Probe> {
        let attribute = self.test_plan.attribute(path);
        let attribute = attribute.filter(|_| !self.suspects.contains(path))?;
        let class = match Class::of(path, attribute) {
            Class::Other
                if attribute.kind == Kind::String
                    && self.is_plain_name(path)
                    && !attribute.sensitive =>
            {
                Class::Word
            }
            class => class,
        };
        let mut given = ["update", "create"].map(|step| self.test_plan.overrides[step].get(path));
        given[1] = given[1].or(Some(body::get(&self.test_plan.overrides["create"], path))
            .filter(|one| one.is_string()));
        let mut values: Vec<_> = given
            .into_iter()
            .flatten()
            .chain(
                self.test_plan
                    .rules
                    .get(path)
                    .into_iter()
                    .flat_map(|one| &one.values),
            )
            .map(|value| self.expand(value))
            .collect();
        let is_given = !values.is_empty();
        // Another marker makes a second value of `{unique}`.
        let marker = &format!("{}a", self.marker);
        let second = given[1].filter(|value| value.is_string());
        let second = second.map(|value| Sampler { marker, ..*self }.expand(value));
        let second = second.filter(|value| !values.contains(value));
        values.extend(second);

        let mut alternatives = Vec::new();
        if let Some(sample) = self.adjustments.samples.get(path) {
            values.push(sample.clone());
            let others = settings(path, attribute);
            if others.contains(sample) {
                values.extend(others);
            }
        } else if is_given && matches!(class, Class::Flag | Class::Text)
            || class == Class::Flag && self.test_plan.has_always(path)
            || !is_given
                && is_safe(self.test_plan, path, attribute)
                && !self.adjustments.exclusive.iter().any(|one| one == path)
        {
            let made_up = generated(self, path, attribute, class).into_iter();
            values.extend(made_up.filter(|one| {
                self.test_plan.may_choose(path, one)
                    && !self.is_taken(path, one)
                    && self.check_sample(path, attribute, one).is_ok()
            }));
            if let Some(changed) = self.with_changed_element(path, attribute, &values) {
                // The way back also updates the element, in an object that was created without the list.
                let created = self.sample(path, attribute);
                values.retain(|value| Some(value) != created.as_ref());
                values.splice(0..0, [changed].into_iter().chain(created));
            }
            if class == Class::Word {
                alternatives = settings(path, attribute);
                alternatives.retain(|value| self.check_sample(path, attribute, value).is_ok());
            }
        }
        // Another type needs another id.
        if let Some([kind, id]) = self.test_plan.generic_reference(path)
            && kind == path
        {
            let has_two = !self.test_plan.is_reference(&id)
                && ["create", "update"]
                    .iter()
                    .all(|step| !self.test_plan.overrides[step][&id].is_null());
            let given = given
                .into_iter()
                .rev()
                .flatten()
                .take(1 + usize::from(has_two));
            values = given.map(|value| self.expand(value)).collect();
        }
        (!values.is_empty()).then(|| Probe {
            path: path.to_owned(),
            values,
            class,
            is_given,
            alternatives,
            has_format: has_strict_format(path, attribute)
                || self.adjustments.formats.contains_key(path),
            in_create: attribute.sent != Sent::OnUpdate,
            may_vary: matches!(class, Class::Word | Class::Formatted)
                && is_harmless(path)
                && !may_address(path, attribute)
                && !self.test_plan.is_singleton(),
        })
    }

    fn is_taken(&self, path: &str, value: &Json) -> bool {
        let mut taken = self.adjustments.taken.iter();
        taken.any(|(own, theirs)| own == path && body::covers(theirs, value))
    }

    /// Whether the argument names something that is not an object of the API, such as `dns_name`, or a `name` beside
    /// the one that identifies the object.
    fn is_plain_name(&self, path: &str) -> bool {
        let owner = path
            .strip_suffix("_name")
            .and_then(|start| start.rsplit(['_', '.']).next());
        path == "name" && self.test_plan.name.is_some()
            || owner.is_some_and(|word| {
                let is_own = self.test_plan.name.is_some()
                    && self.test_plan.type_name.rsplit('_').next() == Some(word)
                    && path == format!("{word}_name");
                is_own || !self.test_plan.nouns.contains_key(word) && !OTHER_OBJECTS.contains(&word)
            })
    }
}

pub(super) fn is_text(test_plan: &TestPlan, path: &str) -> bool {
    let attribute = test_plan.attribute(path);
    attribute.is_some_and(|one| Class::of(path, one) == Class::Text)
}

/// An unsorted list of five words. A server that keeps a hash set would keep the order of two half of the time.
pub fn unsorted(marker: &str) -> Json {
    json!(["d", "a", "f", "b", "e"].map(|end| format!("{marker}{end}")))
}

/// A string that differs in its last digit from an amount, a range or a colour: `30d`, `1-4094`, `#ffffff`.
fn neighbour(text: &str) -> Option<String> {
    let digits = text.trim_start_matches('#');
    let is_colour = digits.len() == 6 && digits.chars().all(|c| c.is_ascii_hexdigit());
    let is_amount = text.starts_with(|c: char| c.is_ascii_digit())
        && text.chars().filter(|c| !c.is_ascii_digit()).count() <= 2
        && !text.contains([':', '/']);
    // A plain number may be an id.
    ((is_colour || is_amount) && text.parse::<u64>().is_err()).then_some(())?;
    let at = text.rfind(|c: char| is_colour || c.is_ascii_digit())?;
    let other = if &text[at..=at] == "1" { '2' } else { '1' };
    Some(format!("{}{other}{}", &text[..at], &text[at + 1..]))
}
