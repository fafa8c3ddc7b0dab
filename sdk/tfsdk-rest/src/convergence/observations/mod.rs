//! Works out which mapping key would fix a value that the API did not store or return as planned. The result is an
//! [`Observation`], which `failure/advice.rs` turns into a suggested line in the warning.
//!
//! ```text
//! planned         returned          observation
//! "s3cr3t-1234"   "****1234"        Masked, for which the advice is `sensitive: true`
//! "60s"           "1m"              see `notation`
//! "Tea"           nothing           see `elsewhere`
//! ```
//!
//! A [`Trait`] is the behaviour of the API that an observation names for one attribute. Most differences get no suggestion:
//! one write cannot distinguish a harmless habit of the API from a refused value.

mod elsewhere;
mod notation;

use super::findings::{Difference, Mismatch};
use super::removal;
use crate::declaration::{Attribute, Clear, Kind, Presence, Resource};
use crate::failure::{Observation, Trait};
use crate::value::secrets::{Secrets, mask, may_be_secret};
use crate::value::{enum_members, member};
use crate::wire::identity;
use tfsdk::value::json::Json;
use tfsdk::{AttributePath, Step, Value};
use tfsdk_conventions::{fold, id};

/// A value that the API did not return as planned, with the context needed to suggest a mapping key.
pub(crate) struct Case<'a> {
    pub resource: &'a Resource,
    pub secrets: &'a Secrets,
    pub path: &'a AttributePath,
    /// The configuration of the whole object. `prior` and `plan` are whole objects too.
    pub config: &'a Value,
    pub prior: &'a Value,
    pub plan: &'a Value,
    /// The object in the last response, and its pointer there.
    pub response: Option<&'a (Json, String)>,
}

impl<'a> Case<'a> {
    /// Returns the API behaviour that explains `difference`, if one is recognised.
    pub(crate) fn of_difference(&self, difference: &Difference) -> Option<Observation> {
        let attribute = *self.chain().last()?;
        if attribute.presence == Presence::Computed {
            // The advice would make the value unknown in every update.
            return (!self.may_be_referred_to()).then(|| self.observed(Trait::ComputedChanged));
        }
        // `None` for a secret.
        let (planned, stored) = (difference.values.as_ref())
            .map(|(planned, stored)| (planned, stored))
            .unzip();
        let is_configured = self.value_in(self.config).is_some();
        let observed = match difference.mismatch {
            Mismatch::Kept => self.kept_unless_emptied(attribute, stored),
            // The plan has only repeated the prior value, which the server may derive from an argument.
            _ if !is_configured => self
                .follows_argument(planned?, stored?)
                .then_some(Trait::FollowsArgument),
            Mismatch::Missing => return self.find_elsewhere(),
            _ if is_masked(planned?, stored?) => Some(Trait::Masked),
            // The stored value resembles the planned one. With `Changed`, it does not.
            Mismatch::Similar => notation::other_format(attribute, planned?, stored?),
            Mismatch::Changed => self.respelled(planned?, stored?),
        };
        Some(self.observed(observed?))
    }

    /// Explains a *misfit*: a value of another type than the schema's. `found` is that value, if it is a scalar.
    pub(crate) fn of_misfit(&self, found: Option<&Json>) -> Option<Observation> {
        let chain = self.chain();
        let attribute = *chain.last()?;
        let is_computed = chain
            .iter()
            .any(|outer| outer.presence == Presence::Computed);
        let has_parts =
            attribute.kind.element().is_some() || matches!(attribute.kind, Kind::Object(_));
        let is_scalar = self.is_attribute() && !has_parts;
        let observed = match (attribute.kind, found) {
            (Kind::Boolean, Some(Json::String(word)))
                if let Some(words) = notation::flag_words(word) =>
            {
                notation::flag_as_word(attribute, words)?
            }
            // A number that does not fit an integer has a fraction.
            (Kind::Integer, Some(Json::Number(_))) => Trait::OtherType("number"),
            // No request has a computed value, so any type that fits will do.
            (_, Some(_)) if is_computed && is_scalar => Trait::OtherType("string"),
            _ if is_computed => Trait::OtherType("json"),
            // Another property of the response may have the argument's planned value.
            _ => return self.find_elsewhere(),
        };
        Some(self.observed(observed))
    }

    /// Recognises a removed value that has stayed as it was, and that an empty value might clear.
    fn kept_unless_emptied(&self, attribute: &Attribute, stored: Option<&Value>) -> Option<Trait> {
        let prior = self.value_in(self.prior)?;
        let is_removed = self.is_attribute() && self.value_in(self.plan).is_none();
        let has_stayed = stored.is_none_or(|stored| stored == prior);
        (is_removed && has_stayed && may_be_emptied(attribute)).then_some(Trait::KeptUnlessEmptied)
    }

    /// Whether the stored string is the planned one with an argument's new value in place of its old one: `/a/new` for
    /// `/a/old` when a name goes from `old` to `new`. Letter case and separators are ignored.
    fn follows_argument(&self, planned: &Value, stored: &Value) -> bool {
        let folded = |value: &Value| value.as_str().map(fold).filter(|text| !text.is_empty());
        let [Some(planned), Some(stored)] = [planned, stored].map(folded) else {
            return false;
        };
        let explains = |argument: &Attribute| {
            let old_and_new =
                [self.prior, self.config].map(|object| folded(member(object, argument.name)));
            let [Some(old), Some(new)] = old_and_new else {
                return false;
            };
            let replaced_at =
                |start| [&planned[..start], &new, &planned[start + old.len()..]].concat();
            old != new
                && (planned.match_indices(&old)).any(|(start, _)| replaced_at(start) == stored)
        };
        !self.may_be_referred_to() && self.resource.attributes.iter().any(explains)
    }

    /// Recognises a rounded number, or an enum member with other separators.
    fn respelled(&self, planned: &Value, stored: &Value) -> Option<Trait> {
        let attribute = *self.chain().last()?;
        if let Value::Number(_) = planned {
            return notation::rounding(planned, stored);
        }
        let (planned, stored) = (planned.as_str()?, stored.as_str()?);
        let is_member = notation::is_respelled_member(attribute, planned, stored);
        (is_member && self.may_show(planned) && self.may_show(stored))
            .then(|| Trait::RespelledMember([planned, stored].map(str::to_owned)))
    }

    /// Whether other resources may refer to the value. Making it unknown in every update would replace them.
    fn may_be_referred_to(&self) -> bool {
        let address = address(self.resource, self.path);
        let last_word = address.rsplit(['.', '_']).next().unwrap_or_default();
        let mut id_names = id::OPAQUE.iter().chain(id::NATURAL).chain(&["arn", "urn"]);
        identity(self.resource).contains(&address.as_str())
            || id_names.any(|name| *name == last_word)
    }

    /// Whether a suggestion may contain `text`: it is short, and no secret.
    fn may_show(&self, text: &str) -> bool {
        let is_secret = self.chain().into_iter().any(may_be_secret);
        let masked_and_shortened = || self.secrets.shown(text, 80);
        !is_secret && masked_and_shortened().as_str() == text
    }

    /// The value at the path, unless it is null or unknown.
    fn value_in(&self, object: &'a Value) -> Option<&'a Value> {
        (object.get(self.path)).filter(|value| !value.is_null() && !value.is_unknown())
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
}

/// The attributes along `path`, without its indexes and keys.
pub(crate) fn chain(resource: &Resource, path: &AttributePath) -> Vec<&'static Attribute> {
    let mut attributes = resource.attributes;
    let found = path.steps().iter().filter_map(|step| {
        let Step::Attribute(name) = step else {
            return None;
        };
        let attribute = attributes
            .iter()
            .find(|attribute| attribute.name == name.as_str())?;
        attributes = attribute.kind.members();
        Some(attribute)
    });
    found.collect()
}

/// The attribute at `path` as the mapping names it.
pub(crate) fn address(resource: &Resource, path: &AttributePath) -> String {
    Vec::from_iter(chain(resource, path).iter().map(|attribute| attribute.name)).join(".")
}

pub(crate) fn is_masked(planned: &Value, returned: &Value) -> bool {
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
