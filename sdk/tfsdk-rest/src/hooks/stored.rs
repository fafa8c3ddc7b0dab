//! Decides which values of a body skip their attribute's `to` expression, and go back as the server has them. A `to`
//! need not have an exact inverse, so converting a value that came from a read could change it.

use super::evidence::Cause;
use super::expression::Expression;
use super::restore::AttributeConversion;
use super::transforms::{Direction, Transforms};
use super::{Evidence, Json};
use crate::declaration::{Attribute, Clear, Equality, Kind, Presence, Wire};
use crate::value::changes::value_changed;
use crate::value::pairing::Pairing;
use crate::value::secrets::may_be_secret;
use crate::value::{
    configured, decode_exactly, decode_quietly, elements, embedded, is_zero, member, places,
    pointer,
};
use crate::wire::request::kept::may_be_another;
use crate::wire::request::rewrite::StoredValues;
use crate::wire::request::{Decision, Phase, View};
use tfsdk::Value;

/// An object from a read before a write, or a value in it.
#[derive(Clone, Debug, Default)]
pub(crate) struct Read {
    /// Before the conversions of attributes.
    pub raw: Json,
    pub converted: Json,
    /// Before all expressions.
    pub original: Json,
}

impl Read {
    fn at(&self, place: &str) -> Self {
        let part = |json: &Json| json.pointer(place).cloned().unwrap_or_default();
        Self {
            raw: part(&self.raw),
            converted: part(&self.converted),
            original: part(&self.original),
        }
    }
}

/// One value of a body, with its counterparts.
struct Occurrence<'a> {
    address: String,
    /// Its pointer in the body.
    place: String,
    sent: &'a Json,
    config: Value,
    plan: &'a Value,
    prior: &'a Value,
    /// The newest comes first.
    reads: Vec<Read>,
}

impl Occurrence<'_> {
    fn member(&self, attribute: &Attribute) -> Self {
        let in_request = pointer::in_request(attribute);
        let in_response = places::in_response(attribute);
        Self {
            address: match self.address.as_str() {
                "" => attribute.name.to_owned(),
                outer => format!("{outer}.{}", attribute.name),
            },
            place: format!("{}{in_request}", self.place),
            sent: self.sent.pointer(&in_request).unwrap_or(&Json::Null),
            config: configured(attribute, &self.config).into_owned(),
            plan: member(self.plan, attribute.name),
            prior: member(self.prior, attribute.name),
            reads: Vec::from_iter(self.reads.iter().map(|read| read.at(&in_response))),
        }
    }

    fn entries(&self) -> Vec<Self> {
        let entries = self.sent.as_object().into_iter().flatten();
        let entries = entries.map(|(key, sent)| {
            let step = format!("/{}", pointer::escape(key));
            Self {
                address: self.address.clone(),
                place: format!("{}{step}", self.place),
                sent,
                config: member(&self.config, key).clone(),
                plan: member(self.plan, key),
                prior: member(self.prior, key),
                reads: Vec::from_iter(self.reads.iter().map(|read| read.at(&step))),
            }
        });
        entries.collect()
    }

    /// The elements, which are of `kind`. Each counterpart may have other ones, in another order.
    fn elements(&self, kind: &Kind, equality: Equality) -> Vec<Self> {
        let decoded = |list: &Json| {
            let all = list.as_array().unwrap_or_default().iter();
            Vec::from_iter(all.map(|element| decode_quietly(kind, element)))
        };
        let values = decoded(self.sent);
        let partners_in = |others: &[Value]| partners(kind, equality, &values, others);
        let [configs, plans, priors] =
            [&self.config, self.plan, self.prior].map(|list| partners_in(elements(list)));
        let mut all = Vec::new();
        for (index, sent) in self.sent.as_array().into_iter().flatten().enumerate() {
            let prior = element_at(self.prior, priors[index]);
            let is_new = may_be_another(kind.members(), [&values[index], prior]);
            all.push(Self {
                address: self.address.clone(),
                place: format!("{}/{index}", self.place),
                sent,
                config: element_at(&self.config, configs[index]).clone(),
                plan: element_at(self.plan, plans[index]),
                prior: if is_new { &Value::Null } else { prior },
                reads: Vec::new(),
            });
        }
        for read in &self.reads {
            for (element, partner) in all.iter_mut().zip(partners_in(&decoded(&read.converted))) {
                let stored = partner.map(|index| read.at(&format!("/{index}")));
                element.reads.extend(stored);
            }
        }
        all
    }
}

fn element_at(list: &Value, index: Option<usize>) -> &Value {
    index.map_or(&Value::Null, |index| &elements(list)[index])
}

fn partners(
    kind: &Kind,
    equality: Equality,
    own: &[Value],
    others: &[Value],
) -> Vec<Option<usize>> {
    let mut pairing = Pairing::new(kind, equality, own, others);
    match equality {
        Equality::KeyedBy(key) | Equality::MatchedBy(key) => pairing.by_key(key, false),
        _ => pairing.by_position(false),
    }
    pairing.by_similarity(own);
    pairing.partners
}

impl Transforms<'_> {
    /// Whether an attribute has a `to` expression.
    pub(crate) fn converts_attributes(self) -> bool {
        let mut addresses = self.addresses(Direction::To).into_iter();
        addresses.any(|address| self.of_attribute(address, Direction::To).is_some())
    }

    /// Whether requests convert the top-level attribute, or a part of it.
    pub(crate) fn converts(self, name: &str) -> bool {
        let mut addresses = self.addresses(Direction::To).into_iter();
        addresses.any(|address| address.split('.').next() == Some(name))
    }

    /// The server's form of the values that `object`, a body before any conversion, only sends back.
    pub(super) fn stored_values(
        self,
        decision: &Decision,
        evidence: &Evidence,
        object: &Json,
    ) -> StoredValues {
        let [config, plan, prior] = self.known.values();
        let mut finder = Finder {
            transforms: self,
            decision,
            evidence,
            addresses: self.addresses(Direction::To),
            found: StoredValues::new(),
        };
        if self.converts_attributes() && !plan.is_null() {
            let root = Occurrence {
                address: String::new(),
                place: String::new(),
                sent: object,
                config: config.clone(),
                plan,
                prior,
                reads: evidence.reads.clone(),
            };
            finder.object(self.attributes(), &root);
        }
        finder.found
    }
}

struct Finder<'a> {
    transforms: Transforms<'a>,
    decision: &'a Decision,
    evidence: &'a Evidence,
    addresses: Vec<&'static str>,
    found: StoredValues,
}

impl Finder<'_> {
    fn object(&mut self, attributes: &'static [Attribute], object: &Occurrence<'_>) {
        for attribute in attributes {
            let mut value = object.member(attribute);
            let is_other_variant =
                attribute.is_form() && value.plan.is_null() && !object.plan.is_null();
            // A new element must not get the values of a similar one.
            let is_in_new =
                object.prior.is_null() && !object.plan.is_null() && !object.place.is_empty();
            if is_other_variant || is_in_new && value.sent.is_null() {
                continue;
            }
            let inside = format!("{}.", value.address);
            let converts_members =
                (self.addresses.iter()).any(|address| address.starts_with(&inside));
            let mut stored = self.stored_form(attribute, &value);
            // The request for one of the `members` has no other element.
            let is_partial = self.evidence.is_incremental
                || self.decision.element.is_some() && object.place.is_empty();
            if stored.is_none() && !is_in_new && !converts_members && !is_partial {
                stored = self.with_hidden_parts(attribute, &value);
            }
            if let Some(stored) = stored
                && !self.converts_mask(&value)
                && self.may_send(attribute, &value, &stored)
            {
                self.found.insert(value.place.clone(), stored);
            }
            if converts_members {
                self.convert_outer(&mut value);
                self.inside(attribute, &attribute.kind, &value);
            }
        }
    }

    fn inside(&mut self, attribute: &Attribute, kind: &Kind, value: &Occurrence<'_>) {
        let (element, items) = match kind {
            Kind::Object(members) => return self.object(members, value),
            Kind::Map(element) => (element, value.entries()),
            Kind::List(element) | Kind::Set(element) => {
                (element, value.elements(element, attribute.sameness()))
            }
            _ => return,
        };
        for item in &items {
            self.inside(attribute, element, item);
        }
    }

    /// The `from` of an attribute runs before those of its members.
    fn convert_outer(&self, value: &mut Occurrence<'_>) {
        let mut addresses = self.transforms.addresses(Direction::From).into_iter();
        let Some(address) = addresses.find(|address| *address == value.address) else {
            return;
        };
        for read in value.reads.iter_mut().filter(|read| !read.raw.is_null()) {
            let raw = std::mem::take(&mut read.raw);
            let converted = self.transforms.decoded(address, Some(raw));
            read.raw = converted.ok().flatten().unwrap_or_default();
        }
    }

    /// `None` if the value must be converted.
    fn stored_form(&self, attribute: &Attribute, value: &Occurrence<'_>) -> Option<Json> {
        let (to, from) = self.expressions(attribute, &value.address)?;
        if !self.is_left_alone(attribute, value, from) {
            return None;
        }
        let is_same =
            |read: &&Read| !read.raw.is_null() && is_same(attribute, value.sent, &read.converted);
        let stored = match value.reads.iter().find(is_same) {
            // The `from` of the resource has undone the attribute's `to`.
            Some(read)
                if from.is_none() && !read.original.is_null() && read.original != read.raw =>
            {
                return None;
            }
            Some(read) => &read.raw,
            None if from.is_none() && self.is_servers_choice(attribute, value) => value.sent,
            None => return None,
        };
        if !self.requests_take((to, from), value.sent, stored) {
            return None;
        }
        let is_form_known = from.is_some()
            || stored != value.sent
            || self.evidence.read_as_sent.contains(&value.address)
            || !self.transforms.changes(&value.address, stored);
        if !is_form_known && !self.converts_mask(value) {
            return Some(self.in_unknown_form(attribute, value));
        }
        Some(stored.clone())
    }

    /// Null omits the value, which gives the server's default again. For any other, the gate stops the request.
    fn in_unknown_form(&self, attribute: &Attribute, value: &Occurrence<'_>) -> Json {
        let sent = decode_quietly(&attribute.kind, value.sent);
        let is_default = self.evidence.defaults.get(&value.place) == Some(value.sent)
            || attribute.server_default() == Some(sent);
        let is_omission_enough =
            self.evidence.view == Some(View::Whole) || !differs(attribute, value.plan, value.prior);
        if is_default && is_omission_enough {
            return Json::Null;
        }
        self.evidence.lose(&value.address, Cause::UnknownForm);
        value.sent.clone()
    }

    /// The converted value, with the parts of the stored one that its `from` hides.
    fn with_hidden_parts(
        &self,
        attribute: &'static Attribute,
        value: &Occurrence<'_>,
    ) -> Option<Json> {
        let (transforms, address) = (self.transforms, value.address.as_str());
        let is_scalar = attribute.kind.element().is_none() && attribute.kind.members().is_empty();
        let conversion = AttributeConversion {
            attribute,
            address,
            to: transforms.of_attribute(address, Direction::To)?,
            from: transforms.of_attribute(address, Direction::From)?,
            is_configured: self.decision.phase == Phase::Create && !value.config.is_null()
                || is_scalar
                    && (may_be_secret(attribute) || differs(attribute, value.plan, value.prior)),
        };
        let stored = &value.reads.first()?.raw;
        let is_returned = attribute.returned && !attribute.write_only && !stored.is_null();
        if !is_returned || conversion.to.uses_current() || transforms.has_hook_at(address) {
            return None;
        }
        if value.sent.is_null() {
            return self.only_hidden_elements(&conversion, value);
        }
        let restored =
            transforms.restored_value(self.evidence, &conversion, [stored, value.sent])?;
        if has_one_place(attribute) {
            return Some(restored);
        }
        // Another property of the response may have another form, so only whole elements go back.
        let converted = conversion
            .to
            .apply(value.sent, transforms.variables())
            .ok()?;
        (restored.as_array()?.len() > converted.as_array()?.len()).then_some(restored)
    }

    /// What remains of a collection that the plan removes, or that reads as empty; `None` if its `from` hides no element.
    fn only_hidden_elements(
        &self,
        conversion: &AttributeConversion<'_>,
        value: &Occurrence<'_>,
    ) -> Option<Json> {
        let AttributeConversion { attribute, to, .. } = *conversion;
        let read = value.reads.first()?;
        let stored = &read.raw;
        let empty = match attribute.kind {
            Kind::Map(_) => Json::object(),
            Kind::List(_) | Kind::Set(_) => Json::Array(Vec::new()),
            _ => return None,
        };
        let is_removed =
            value.plan.is_null() && !value.prior.is_null() && attribute.clear != Clear::Omit;
        if !is_removed && read.converted != empty {
            return None;
        }
        let cleared = to.apply(&empty, self.transforms.variables()).ok()?;
        // The settings in an object around the collection go with it.
        if cleared.as_object().is_some_and(|all| !all.is_empty()) {
            return None;
        }
        (self.transforms).restored_value(self.evidence, conversion, [stored, &empty])
    }

    /// Whether the request may have `stored` in place of the result of `to`. Only the server can show that it takes a
    /// value in another format than it returns, so the attempt after a rejection converts it.
    fn may_send(&self, attribute: &Attribute, value: &Occurrence<'_>, stored: &Json) -> bool {
        let Some((to, from)) = self.expressions(attribute, &value.address) else {
            return true;
        };
        // Without a `from`, `to` would convert what is already in the server's form.
        if from.is_none() {
            return true;
        }
        let converted = to.convert(Some(value.sent.clone()), self.transforms.variables());
        if converted.is_ok_and(|converted| converted.as_ref() == Some(stored)) {
            return true;
        }
        let property = value.place.rsplit('/').next().unwrap_or_default();
        self.evidence.admits_unconverted(property)
    }

    /// The stored form of such a value has the mask too, where the gate would not recognise it.
    fn converts_mask(&self, value: &Occurrence<'_>) -> bool {
        let to = self.transforms.of_attribute(&value.address, Direction::To);
        to.is_some_and(|to| {
            self.evidence
                .trace_masks(to, value.sent, self.transforms.variables())
        })
    }

    /// The attribute's `to` and `from`, if a response can show the result of the former. Hooks always get their values.
    fn expressions(
        &self,
        attribute: &Attribute,
        address: &str,
    ) -> Option<(Expression, Option<Expression>)> {
        let transforms = self.transforms;
        let to = transforms.of_attribute(address, Direction::To)?;
        let is_returned = attribute.returned && !attribute.write_only;
        (has_one_place(attribute)
            && is_returned
            && !transforms.has_hook_at(address)
            && to.is_pure_function())
        .then(|| (to, transforms.of_attribute(address, Direction::From)))
    }

    /// Whether a read that has the same value may stand in for it.
    fn is_left_alone(
        &self,
        attribute: &Attribute,
        value: &Occurrence<'_>,
        from: Option<Expression>,
    ) -> bool {
        let is_hidden = |attribute: &Attribute| may_be_secret(attribute) || !attribute.returned;
        let holds_secret = is_hidden(attribute) || attribute.kind.has(is_hidden);
        // Such a `from` may put Terraform's own value in the place of anything, also of a mask.
        let may_feign = from.is_some_and(|from| !from.is_pure_function());
        if value.sent.is_null() {
            return value.prior.is_null() && !holds_secret;
        }
        if value.config.is_null() || self.decision.is_ignored(&value.address) {
            return !(holds_secret && may_feign);
        }
        if holds_secret || may_feign {
            return false;
        }
        let sent = decode_exactly(&attribute.kind, value.sent);
        // An echo has what someone else has set since the plan.
        let is_echoed = sent.is_some_and(|sent| differs(attribute, value.plan, &sent));
        // Only a `from` shows that the server has a configured value. Without one, a read that lags may have it by chance.
        let is_confirmed = from.is_some() && !differs(attribute, value.plan, value.prior);
        is_echoed || is_confirmed
    }

    /// Whether the value is the server's default or comes from an earlier read: a removed one would have been reset.
    fn is_servers_choice(&self, attribute: &Attribute, value: &Occurrence<'_>) -> bool {
        let sent = decode_quietly(&attribute.kind, value.sent);
        let chain = places::chain(self.transforms.attributes(), &value.address);
        let configured = places::values(&chain, self.transforms.known.config.value());
        let is_planned = sent == *value.plan && !is_zero(&sent) && !value.prior.is_null();
        attribute.presence == Presence::OptionalComputed
            && attribute.is_reset()
            && self.transforms.hooks.plan.is_none()
            && value.config.is_null()
            && is_planned
            && !configured.contains(&&sent)
    }

    /// Whether requests have the value `sent` in the same form as responses, which have it as `stored`.
    fn requests_take(
        &self,
        (to, from): (Expression, Option<Expression>),
        sent: &Json,
        stored: &Json,
    ) -> bool {
        let variables = self.transforms.variables();
        let Ok(Some(converted)) = to.convert(Some(sent.clone()), variables) else {
            return from.is_none();
        };
        let has_same_type = converted.is_null() || converted.noun() == stored.noun();
        let hidden = &embedded::names(stored) - &embedded::names(&converted);
        let is_undone = from.is_none_or(|from| {
            let undone = from.convert(Some(converted), variables);
            undone.is_ok_and(|undone| undone.as_ref() == Some(sent))
        });
        has_same_type && is_undone && self.evidence.admits(hidden)
    }
}

fn has_one_place(attribute: &Attribute) -> bool {
    let is_moved = |attribute: &Attribute| matches!(attribute.wire, Wire::Different(_));
    !is_moved(attribute) && !attribute.kind.has(is_moved)
}

fn differs(attribute: &Attribute, planned: &Value, other: &Value) -> bool {
    value_changed(&attribute.kind, attribute.sameness(), planned, other)
}

fn is_same(attribute: &Attribute, sent: &Json, read: &Json) -> bool {
    match [sent, read].map(|json| decode_exactly(&attribute.kind, json)) {
        _ if sent == read => true,
        [Some(sent), Some(read)] => !sent.is_null() && !differs(attribute, &sent, &read),
        _ => false,
    }
}
