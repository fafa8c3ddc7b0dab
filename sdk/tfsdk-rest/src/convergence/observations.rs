//! Works out which mapping key would fix a value that the API did not store or return as planned. Each finding is an
//! [`Observation`], which `failure/advice.rs` turns into a suggested line in the warning.
//!
//! Most differences get no suggestion: one write cannot distinguish a harmless habit of the API from a refused value.

use super::findings::{Difference, Mismatch};
use super::removal;
use crate::declaration::{Attribute, Clear, Equality, Form, Kind, Presence, Resource};
use crate::failure::{Observation, Trait};
use crate::value::secrets::{Secrets, mask};
use crate::value::{View, decode_exactly, enum_members, equal, format, is_zero, member, pointer};
use crate::wire::identity;
use tfsdk::value::json::Json;
use tfsdk::{AttributePath, Number, Step, Value};
use tfsdk_conventions::{fold, id};

/// The deepest envelope in which a value is looked for.
const MAX_DEPTH: usize = 4;

/// A shorter string may be in another property by chance.
const MIN_DISTINCTIVE_LENGTH: usize = 6;

/// A property with one of these in its name may have the requested value although another is in effect.
const NOT_IN_EFFECT: [&str; 12] = [
    "request", "desired", "pending", "proposed", "input", "original", "previous", "last",
    "default", "max", "min", "target",
];

/// Words for true and false.
const FLAGS: [[&str; 2]; 7] = [
    ["yes", "no"],
    ["on", "off"],
    ["y", "n"],
    ["t", "f"],
    ["enabled", "disabled"],
    ["enable", "disable"],
    ["active", "inactive"],
];

/// A value that the API did not return as planned, with the context needed to suggest a mapping key.
pub(crate) struct Case<'a> {
    pub resource: &'a Resource,
    pub secrets: &'a Secrets,
    pub path: &'a AttributePath,
    /// The configuration, the prior state and the plan of the whole object.
    pub objects: [&'a Value; 3],
    /// The object in the last response, and its pointer there.
    pub response: Option<&'a (Json, String)>,
}

/// The attributes along `path`, without its indexes and keys.
pub(crate) fn chain(resource: &Resource, path: &AttributePath) -> Vec<&'static Attribute> {
    let mut attributes = resource.attributes;
    let found = path.steps().iter().filter_map(|step| {
        let Step::Attribute(name) = step else {
            return None;
        };
        let attribute = attributes.iter().find(|one| one.name == name.as_str())?;
        attributes = attribute.kind.members();
        Some(attribute)
    });
    found.collect()
}

/// The attribute at `path` as the mapping names it.
pub(crate) fn address(resource: &Resource, path: &AttributePath) -> String {
    Vec::from_iter(chain(resource, path).iter().map(|one| one.name)).join(".")
}

impl<'a> Case<'a> {
    /// The value in the configuration, the prior state and the plan, unless it is null or unknown.
    fn values(&self) -> [Option<&'a Value>; 3] {
        let own = |object: &'a Value| object.get(self.path);
        self.objects
            .map(|object| own(object).filter(|one| !one.is_null() && !one.is_unknown()))
    }

    fn chain(&self) -> Vec<&'static Attribute> {
        chain(self.resource, self.path)
    }

    fn observed(&self, observed: Trait) -> Observation {
        Observation::Attribute(address(self.resource, self.path), observed)
    }

    /// Whether the path ends at an attribute, and not at one of its elements.
    fn is_attribute(&self) -> bool {
        matches!(self.path.steps().last(), Some(Step::Attribute(_)))
    }

    /// Whether a suggestion may contain `text`: it is short, and no secret.
    fn may_show(&self, text: &str) -> bool {
        let is_secret = |one: &&Attribute| crate::value::secrets::may_be_secret(one);
        !self.chain().iter().any(is_secret) && self.secrets.shown(text, 80).as_str() == text
    }

    /// Returns the API behaviour that explains `difference`, if one is recognised.
    pub(crate) fn of_difference(&self, difference: &Difference) -> Option<Observation> {
        let attribute = *self.chain().last()?;
        let [config, prior, plan] = self.values();
        let values = difference.values.as_ref().map(|(sent, got)| [sent, got]);
        let observed = match difference.mismatch {
            _ if attribute.presence == Presence::Computed => {
                (!self.may_be_referred_to()).then_some(Trait::ComputedChanged)
            }
            Mismatch::Kept => {
                let has_stayed =
                    prior.is_some() && values.is_none_or(|[_, now]| Some(now) == prior);
                (has_stayed && plan.is_none() && self.is_attribute() && may_be_emptied(attribute))
                    .then_some(Trait::KeptUnlessEmptied)
            }
            _ if config.is_none() => self
                .follows_argument(values?)
                .then_some(Trait::FollowsArgument),
            Mismatch::Missing => return self.find_elsewhere(),
            _ if is_masked(values?) => Some(Trait::Masked),
            Mismatch::Similar => in_format(attribute, values?),
            Mismatch::Changed => self.respelled(values?),
        };
        observed.map(|one| self.observed(one))
    }

    /// Explains a create-only value for which the API has `stored` instead.
    pub(crate) fn of_substitute(&self, stored: &Value) -> Option<Observation> {
        let [_, prior, _] = self.values();
        Some(self.observed(self.respelled([prior?, stored])?))
    }

    /// Whether other resources may refer to the value. Making it unknown in every update would replace them.
    fn may_be_referred_to(&self) -> bool {
        let address = address(self.resource, self.path);
        let last = address.rsplit(['.', '_']).next().unwrap_or_default();
        let names = id::OPAQUE.iter().chain(id::NATURAL).chain(&["arn", "urn"]);
        identity(self.resource).contains(&address.as_str()) || { names }.any(|one| *one == last)
    }

    /// Whether the string changed as an argument in it did: `/a/old` to `/a/new` when a name goes from `old` to `new`.
    fn follows_argument(&self, values: [&Value; 2]) -> bool {
        let [config, prior, _] = self.objects;
        let folded = |value: &Value| value.as_str().map(fold).filter(|text| !text.is_empty());
        let [Some(before), Some(after)] = values.map(folded) else {
            return false;
        };
        let mut changes = (self.resource.attributes.iter()).filter_map(|one| {
            folded(member(prior, one.name)).zip(folded(member(config, one.name)))
        });
        !self.may_be_referred_to()
            && changes.any(|(old, new)| {
                let replaced = |at| [&before[..at], &new, &before[at + old.len()..]].concat();
                let mut places = before.match_indices(&old);
                old != new && places.any(|(at, _)| replaced(at) == after)
            })
    }

    /// Recognises a number rounded to a float without losing written digits, or an enum member with other separators.
    fn respelled(&self, [planned, returned]: [&Value; 2]) -> Option<Trait> {
        let attribute = *self.chain().last()?;
        if let Value::Number(number) = planned {
            let is_same = |form| {
                let canonical = format::canonical(form, planned);
                canonical.is_some() && canonical == format::canonical(form, returned)
            };
            let formats = [
                (Form::Float64, "float64", 15),
                (Form::Float32, "float32", 6),
            ];
            let (_, name, kept) = formats.into_iter().find(|(form, ..)| is_same(*form))?;
            // Only a calculation, such as `1 / 3`, has more digits than a double.
            let loses_digits = number.is_integer() || (kept + 1..=20).contains(&digits(number));
            return (!loses_digits).then_some(Trait::RoundedToFloat(name));
        }
        let (natural, wire) = (planned.as_str()?, returned.as_str()?);
        let allowed = enum_members(attribute);
        let alike = Vec::from_iter(allowed.iter().filter(|one| fold(one) == fold(wire)));
        (alike == [&natural] && self.may_show(natural) && self.may_show(wire))
            .then(|| Trait::RespelledMember([natural, wire].map(str::to_owned)))
    }

    /// Looks for the planned value of a top-level argument in exactly one other property of the response.
    fn find_elsewhere(&self) -> Option<Observation> {
        let ([attribute], (object, base)) = (&self.chain()[..], self.response?) else {
            return None;
        };
        let [.., planned] = self.values();
        let planned = planned.filter(|one| self.is_attribute() && !is_zero(one))?;
        let (own, mut pointers) = (pointer::of_attribute(attribute), Vec::new());
        let is_sought =
            |json: &Json| decode_exactly(&attribute.kind, json).as_ref() == Some(planned);
        search(object, "", &is_sought, &mut pointers);
        let all = || self.resource.attributes.iter();
        pointers.retain(|place| !all().any(|one| pointer::of_attribute(one) == *place));
        if pointers.iter().any(|place| place.ends_with(&own)) {
            pointers.retain(|place| place.ends_with(&own));
        }
        let [place] = <[String; 1]>::try_from(pointers).ok()?;
        let detour = fold(&place.replacen(&own, "", 1));
        (self.may_show(&place) && !NOT_IN_EFFECT.iter().any(|word| detour.contains(word)))
            .then_some(())?;
        let has = |one: &Attribute| object.pointer(&pointer::of_attribute(one)).is_some();
        let is_wrapped = !all().any(|one| one.is_argument() && has(one));
        if let Some(envelope) = place.strip_suffix(&own).filter(|_| is_wrapped) {
            return Some(Observation::ResponseEnvelope(format!("{base}{envelope}")));
        }
        let is_long = |text: &str| text.len() >= MIN_DISTINCTIVE_LENGTH;
        let holders = all().filter(|one| member(self.objects[2], one.name) == planned);
        let is_distinctive = planned.as_str().is_some_and(is_long)
            && enum_members(attribute).is_empty()
            && holders.count() == 1;
        let is_inside = place.starts_with(&format!("{own}/"));
        (is_inside || is_distinctive && object.pointer(&own).is_none())
            .then(|| self.observed(Trait::ReturnedElsewhere(place)))
    }

    /// Explains a value of another type than the schema's. `found` is that value, if it is a scalar.
    pub(crate) fn of_misfit(&self, found: Option<&Json>) -> Option<Observation> {
        let chain = self.chain();
        let attribute = *chain.last()?;
        let is_computed = chain.iter().any(|one| one.presence == Presence::Computed);
        let is_scalar = self.is_attribute() && attribute.kind.element().is_none();
        let is_scalar = is_scalar && !matches!(attribute.kind, Kind::Object(_));
        let observed = match (attribute.kind, found) {
            (Kind::Boolean, Some(Json::String(word))) if let Some(words) = flag_words(word) => {
                // For a flag such as `disabled`, the words may mean the opposite.
                let is_negative = ["disable", "inactive"]
                    .iter()
                    .any(|one| attribute.name.contains(one));
                (!is_negative).then_some(Trait::FlagAsWord(words))?
            }
            (Kind::Integer, Some(Json::Number(_))) => Trait::OtherType("number"),
            (_, Some(_)) if is_computed && is_scalar => Trait::OtherType("string"),
            _ if is_computed => Trait::OtherType("json"),
            _ => return self.find_elsewhere(),
        };
        Some(self.observed(observed))
    }
}

pub(crate) fn is_masked([planned, returned]: [&Value; 2]) -> bool {
    let texts = planned.as_str().zip(returned.as_str());
    texts.is_some_and(|(planned, shown)| mask::covers(shown, planned))
}

/// Whether sending `""` or `[]` could stand for the planned null, and no removal has tried that yet.
fn may_be_emptied(attribute: &Attribute) -> bool {
    matches!(attribute.kind, Kind::String | Kind::List(_) | Kind::Set(_))
        && attribute.presence == Presence::Optional
        && enum_members(attribute).is_empty()
        && attribute.clear != Clear::Empty
        && !removal::tries_empty(attribute)
}

/// Recognises a string that came back in another notation of a known format, such as `60s` as `1m`. A server that only
/// drops a zero, a unit or a dot may have misread it, as `1.1` for the version `1.10`, so that does not count.
fn in_format(attribute: &Attribute, values: [&Value; 2]) -> Option<Trait> {
    (matches!(attribute.kind, Kind::String) && attribute.sameness() == Equality::Exact)
        .then_some(())?;
    let (sent, stored) = (values[0].as_str()?, values[1].as_str()?);
    let is = |form| {
        let (equality, [left, right]) = (Equality::Form(form), values);
        equal(&Kind::String, equality, left, right, View::Returned)
    };
    let amount = |text: &str| {
        let unit = text.find(|sign: char| !sign.is_ascii_digit() && sign != '.');
        Number::parse(&text[..unit.unwrap_or(text.len())]).ok()
    };
    if is(Form::Decimal) {
        let has_scale = stored
            .split_once('.')
            .is_some_and(|(_, decimals)| decimals.len() > 1);
        (has_scale && stored.starts_with(sent)).then_some(Trait::PaddedDecimal)
    } else if is(Form::DnsName) {
        let (_, last) = sent.rsplit_once('.')?;
        (last.starts_with(char::is_alphabetic) && stored.ends_with('.'))
            .then_some(Trait::AbsoluteDnsName)
    } else if amount(sent) == amount(stored) {
        None
    } else if is(Form::Duration) {
        Some(Trait::ConvertedDuration)
    } else {
        is(Form::Quantity).then_some(Trait::ConvertedQuantity)
    }
}

/// The number of significant digits.
fn digits(number: &Number) -> usize {
    let text = number.to_string().to_lowercase();
    let mantissa = text.chars().take_while(|sign| *sign != 'e');
    let digits = mantissa.filter(char::is_ascii_digit);
    String::from_iter(digits).trim_matches('0').len()
}

/// Collects the pointers of the properties below `json` that `is_sought` accepts.
fn search(json: &Json, at: &str, is_sought: &dyn Fn(&Json) -> bool, pointers: &mut Vec<String>) {
    for (name, member) in json.as_object().into_iter().flatten() {
        let place = format!("{at}/{}", pointer::escape(name));
        if is_sought(member) {
            pointers.push(place);
        } else if place.matches('/').count() <= MAX_DEPTH {
            search(member, &place, is_sought, pointers);
        }
    }
}

/// Both words of the pair that `word` is from, in its letter case.
fn flag_words(word: &str) -> Option<[String; 2]> {
    let cases: [fn(&str) -> String; 3] = [str::to_owned, str::to_uppercase, |text| {
        text[..1].to_uppercase() + &text[1..]
    }];
    let mut pairs = FLAGS
        .iter()
        .flat_map(|pair| cases.map(|case| pair.map(case)));
    pairs.find(|pair| pair.iter().any(|one| one == word))
}
