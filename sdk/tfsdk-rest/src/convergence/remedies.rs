//! Chooses the mapping line for a value that the API did not store or return as planned.

use super::findings::{Difference, Mismatch};
use super::removal;
use crate::declaration::{
    Attribute, Clear, Equality, Form, Kind, Method, Presence, Resource, Validator,
};
use crate::failure::{Remedy, Setting};
use crate::schema::is_valid;
use crate::value::equality::json_text;
use crate::value::secrets::{Secrets, mask};
use crate::value::{View, decode_exactly, elements, enum_members, equal, format, is_zero, pointer};
use tfsdk::value::json::Json;
use tfsdk::{AttributePath, Number, Step, Value};
use tfsdk_conventions::suggestion;

/// The deepest envelope in which a value is looked for.
const DEEPEST: usize = 4;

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

/// One value of an object, and what is known about it.
pub(crate) struct Case<'a> {
    pub resource: &'a Resource,
    pub secrets: &'a Secrets,
    pub path: &'a AttributePath,
    /// Each is `None` if it is null or unknown.
    pub config: Option<&'a Value>,
    pub prior: Option<&'a Value>,
    pub plan: Option<&'a Value>,
    /// The object in the last response, and its pointer there.
    pub response: Option<&'a (Json, String)>,
}

impl Case<'_> {
    /// The attributes along the path, without its indexes and keys.
    fn chain(&self) -> Vec<&'static Attribute> {
        let mut attributes = self.resource.attributes;
        let found = self.path.steps().iter().filter_map(|step| {
            let Step::Attribute(name) = step else {
                return None;
            };
            let attribute = attributes.iter().find(|one| one.name == name.as_str())?;
            attributes = attribute.kind.members();
            Some(attribute)
        });
        found.collect()
    }

    /// The attribute as the mapping names it.
    pub(crate) fn address(&self) -> String {
        Vec::from_iter(self.chain().iter().map(|one| one.name)).join(".")
    }

    fn set(&self, setting: Setting) -> Remedy {
        Remedy::Attribute(self.address(), setting)
    }

    /// Whether the path ends at an attribute, and not at one of its elements.
    fn is_whole(&self) -> bool {
        matches!(self.path.steps().last(), Some(Step::Attribute(_)))
    }

    /// Whether a line may have this text from a configuration or a response.
    fn may_show(&self, text: &str) -> bool {
        let is_secret = |one: &&Attribute| crate::value::secrets::may_be_secret(one);
        !self.chain().iter().any(is_secret) && self.secrets.shown(text, 80).as_str() == text
    }

    /// For a value that differs from the plan, the likeliest first.
    pub(crate) fn of_difference(
        &self,
        difference: &Difference,
        is_in_new_map: bool,
    ) -> Vec<Remedy> {
        let chain = self.chain();
        let Some(attribute) = chain.last() else {
            return Vec::new();
        };
        let values = difference.values.as_ref();
        let is_ignored =
            self.prior.is_some() && values.is_none_or(|(_, returned)| Some(returned) == self.prior);
        let has_more = values.is_none_or(|(planned, returned)| {
            elements(planned)
                .iter()
                .all(|one| elements(returned).contains(one))
        });
        let texts = values.and_then(|(planned, returned)| planned.as_str().zip(returned.as_str()));
        let is_masked = texts.is_some_and(|(planned, shown)| mask::covers(shown, planned));
        let setting = match (difference.mismatch, attribute.kind) {
            (Mismatch::Similar | Mismatch::Changed, _) if is_masked && attribute.is_argument() => {
                Setting::Sensitive
            }
            (Mismatch::Similar, _) => self.accepting(attribute, values),
            _ if attribute.presence == Presence::Computed => Setting::Volatile,
            (Mismatch::Kept, _) if is_in_new_map && !self.is_whole() => Setting::Similar("similar"),
            (Mismatch::Kept, _) if is_ignored && self.plan.is_none() => {
                return self.of_removal(attribute);
            }
            (Mismatch::Kept, _) if attribute.presence == Presence::Optional => {
                Setting::ServerDefault
            }
            (Mismatch::Kept, _) => Setting::Volatile,
            _ if self.config.is_none() => Setting::Volatile,
            (Mismatch::Missing, _) => {
                return vec![
                    self.elsewhere()
                        .unwrap_or_else(|| self.set(Setting::NeverRead)),
                ];
            }
            (_, Kind::Json | Kind::Dynamic) => Setting::Subset,
            (_, Kind::List(_) | Kind::Set(_)) if has_more && !is_ignored => Setting::OwnListed,
            (_, Kind::Map(_)) if self.is_whole() && is_ignored && self.put().is_some() => {
                return Vec::from_iter(self.put());
            }
            _ if let Some(setting) = values.and_then(|(a, b)| self.respelled(a, b)) => setting,
            _ if is_ignored && !chain.iter().any(|one| one.replaces) => Setting::Replace,
            _ => Setting::NeverRead,
        };
        vec![self.set(setting)]
    }

    /// The line that accepts a similar value, and says most about it.
    fn accepting(&self, attribute: &Attribute, values: Option<&(Value, Value)>) -> Setting {
        const FORMATS: [(Equality, &str); 5] = [
            (Equality::CaseInsensitive, "case_insensitive"),
            (Equality::Form(Form::Decimal), "decimal"),
            (Equality::Form(Form::DnsName), "dns_name"),
            (Equality::Form(Form::Duration), "duration"),
            (Equality::Form(Form::Quantity), "quantity"),
        ];
        let Some((sent, stored)) = values else {
            return Setting::Similar("similar");
        };
        let kind = &attribute.kind;
        let accepts = |equality, stored| equal(kind, equality, sent, stored, View::Returned);
        let is_plain = matches!(kind, Kind::String) && attribute.sameness() == Equality::Exact;
        let is_document = is_plain && sent.as_str().and_then(json_text::within).is_some()
            || matches!(kind, Kind::Json | Kind::Dynamic);
        let stated = json_text::stated_part(kind, sent, stored).filter(|_| is_document);
        let format = FORMATS
            .iter()
            .find(|(one, _)| is_plain && accepts(*one, stored));
        match format {
            _ if stated
                .as_ref()
                .is_some_and(|part| accepts(Equality::Json, part)) =>
            {
                Setting::Subset
            }
            Some((_, word)) => Setting::Similar(word),
            // `order` would replace another equality.
            None if matches!(kind, Kind::List(_))
                && matches!(
                    attribute.sameness(),
                    Equality::Exact | Equality::MatchedBy(_)
                )
                && self.is_whole()
                && accepts(Equality::Unordered, stored) =>
            {
                Setting::IgnoreOrder
            }
            None => Setting::Similar("similar"),
        }
    }

    /// For a create-only value in whose place the API has `stored`.
    pub(crate) fn of_substitute(&self, stored: Option<&Value>) -> Remedy {
        let setting = self
            .prior
            .zip(stored)
            .and_then(|(a, b)| self.respelled(a, b));
        self.set(setting.unwrap_or(Setting::NeverRead))
    }

    /// A number that was rounded, or a word that is none of the allowed ones.
    fn respelled(&self, planned: &Value, returned: &Value) -> Option<Setting> {
        let is_same = |form| {
            let canonical = format::canonical(form, planned);
            canonical.is_some() && canonical == format::canonical(form, returned)
        };
        let formats = [(Form::Float64, "float64"), (Form::Float32, "float32")];
        if let Some((_, name)) = formats.into_iter().find(|(form, _)| is_same(*form)) {
            return Some(Setting::Rounded(name));
        }
        let (allowed, text) = (enum_members(self.chain().last()?), returned.as_str()?);
        let is_foreign = !allowed.is_empty() && !allowed.contains(&text);
        self.spelling(planned, &Json::from(text))
            .filter(|_| is_foreign)
    }

    fn spelling(&self, planned: &Value, returned: &Json) -> Option<Setting> {
        let natural = match planned {
            Value::String(text) => text.to_string(),
            Value::Number(number) => number.to_string(),
            Value::Bool(flag) => flag.to_string(),
            _ => return None,
        };
        let wire = returned.scalar_text()?;
        let is_public = self.may_show(&natural) && self.may_show(&wire);
        is_public.then(|| Setting::ReadAs(vec![(natural, wire.into())]))
    }

    /// For a removed value that the API still has. `default: server` would only hide it.
    fn of_removal(&self, attribute: &Attribute) -> Vec<Remedy> {
        if !self.is_whole() {
            return Vec::from_iter(self.put());
        }
        let has_empty = enum_members(attribute).is_empty()
            && matches!(attribute.kind, Kind::String | Kind::List(_) | Kind::Set(_));
        let is_untried = attribute.clear != Clear::Empty && !removal::tries_empty(attribute);
        let setting = match has_empty && is_untried {
            true => Some(Setting::SendEmpty),
            false => self.other_value(attribute).map(Setting::Default),
        };
        let own = setting.map(|setting| self.set(setting));
        let last = own.is_none().then(|| self.set(Setting::ReplaceWhenUnset));
        own.into_iter().chain(self.put()).chain(last).collect()
    }

    /// The likeliest default, other than the value that has stayed.
    fn other_value(&self, attribute: &Attribute) -> Option<suggestion::Value> {
        let least = attribute.validators.iter().filter_map(|one| match one {
            Validator::AtLeast(bound) => Some(*bound),
            _ => None,
        });
        let is_usable = |value: Value| Some(&value) != self.prior && is_valid(attribute, &value);
        match attribute.kind {
            Kind::Boolean => [false, true]
                .into_iter()
                .find(|flag| is_usable(Value::Bool(*flag)))
                .map(Into::into),
            Kind::Integer | Kind::Number => (["0"].into_iter().chain(least))
                .find(|digits| Number::parse(digits).is_ok_and(|one| is_usable(Value::Number(one))))
                .map(|digits| suggestion::Value::Number(digits.to_owned())),
            _ => (enum_members(attribute).iter())
                .find(|word| **word != "server" && is_usable(Value::string(**word)))
                .map(|word| (*word).into()),
        }
    }

    fn put(&self) -> Option<Remedy> {
        let update = self.resource.binding.update.as_ref()?;
        (update.method == Method::Patch).then(|| Remedy::Put(update.path.to_owned()))
    }

    /// The only other place where the response has the planned value of a top-level argument.
    fn elsewhere(&self) -> Option<Remedy> {
        let ([attribute], (object, base)) = (&self.chain()[..], self.response?) else {
            return None;
        };
        let planned = self.plan.filter(|one| self.is_whole() && !is_zero(one))?;
        let (own, mut places) = (pointer::of_attribute(attribute), Vec::new());
        let is_it = |json: &Json| decode_exactly(&attribute.kind, json).as_ref() == Some(planned);
        search(object, "", &is_it, &mut places);
        let has = |one: &Attribute| object.pointer(&pointer::of_attribute(one)).is_some();
        let mut arguments = self
            .resource
            .attributes
            .iter()
            .filter(|one| one.is_argument());
        let is_wrapped = !arguments.any(has);
        let is_taken = |place: &String| {
            let mut others = self.resource.attributes.iter();
            others.any(|one| pointer::of_attribute(one) == *place)
        };
        // A flag with another name may belong to anything.
        let is_vague = |place: &String| {
            let name = tfsdk_conventions::fold(attribute.name);
            matches!(attribute.kind, Kind::Boolean)
                && !tfsdk_conventions::fold(place).contains(&name)
        };
        places.retain(|place| !is_taken(place) && !is_vague(place));
        if places.iter().any(|place| place.ends_with(&own)) {
            places.retain(|place| place.ends_with(&own));
        }
        let [place] = <[String; 1]>::try_from(places).ok()?;
        self.may_show(&place).then_some(())?;
        Some(match place.strip_suffix(&own).filter(|_| is_wrapped) {
            Some(envelope) => Remedy::Unwrap(format!("{base}{envelope}")),
            None => self.set(Setting::ReadFrom(place)),
        })
    }

    /// For a value of another type than the schema's. `found` is that value, if it is a scalar.
    pub(crate) fn of_misfit(&self, found: Option<&Json>) -> Option<Remedy> {
        let attribute = *self.chain().last()?;
        let is_computed = self
            .chain()
            .iter()
            .any(|one| one.presence == Presence::Computed);
        let is_scalar = self.is_whole() && attribute.kind.element().is_none();
        let is_scalar = is_scalar && !matches!(attribute.kind, Kind::Object(_));
        let words = found.and_then(Json::as_str).and_then(flag_words);
        let setting = match (attribute.kind, found) {
            (Kind::Boolean, _) if let Some(rows) = words => Setting::ReadAs(rows),
            (Kind::Integer, Some(Json::Number(_))) => Setting::Type("number"),
            (_, Some(_)) if is_computed && is_scalar => Setting::Type("string"),
            _ if is_computed => Setting::Type("json"),
            (_, Some(found)) if let Some(own) = self.plan.and_then(|a| self.spelling(a, found)) => {
                own
            }
            _ if let Some(remedy) = self.elsewhere() => return Some(remedy),
            _ => Setting::NeverRead,
        };
        Some(self.set(setting))
    }
}

/// Adds the pointers of the members below `json` that are sought.
fn search(json: &Json, at: &str, is_sought: &dyn Fn(&Json) -> bool, places: &mut Vec<String>) {
    for (name, member) in json.as_object().into_iter().flatten() {
        let place = format!("{at}/{}", pointer::escape(name));
        if is_sought(member) {
            places.push(place);
        } else if place.matches('/').count() <= DEEPEST {
            search(member, &place, is_sought, places);
        }
    }
}

/// Both words of the pair that `word` is from, in its letter case.
fn flag_words(word: &str) -> Option<Vec<(String, suggestion::Value)>> {
    let cases: [fn(&str) -> String; 3] = [str::to_owned, str::to_uppercase, |text| {
        text[..1].to_uppercase() + &text[1..]
    }];
    let mut pairs = FLAGS
        .iter()
        .flat_map(|pair| cases.map(|case| pair.map(case)));
    let [yes, no] = pairs.find(|pair| pair.iter().any(|one| one == word))?;
    Some(vec![
        ("true".to_owned(), yes.into()),
        ("false".to_owned(), no.into()),
    ])
}
