//! Checks the attributes of a type against the schema of one request or response, at every depth and in each variant.

use super::body::{Body, is_sent, request_location};
use super::requirements::{self, Requirements};
use super::{Check, Fault, Role, is_described};
use crate::compare::equivalence;
use crate::model::{
    self, Attribute, AttributeMap, Kind, Literal, Operation, Presence, Sent, Validator,
};
use crate::openapi::Api;

/// An object of the type, in one body.
#[derive(Clone)]
struct Site<'a> {
    address: String,
    place: String,
    members: &'a AttributeMap,
    inferred: Option<&'a AttributeMap>,
    body: Body,
}

/// An attribute of a request, with its address.
type Sender<'a> = (String, &'a Attribute);

impl<'a> Site<'a> {
    fn address_of(&self, name: &str) -> String {
        match self.address.as_str() {
            "" => name.to_owned(),
            outer => format!("{outer}.{name}"),
        }
    }

    /// The members that differ from the inferred ones.
    fn kept(&self) -> impl Iterator<Item = (&'a String, &'a Attribute)> {
        let inferred = |name| self.inferred.and_then(|all| all.get(name));
        (self.members.iter()).filter(move |(name, one)| {
            !inferred(*name).is_some_and(|new| equivalence::attribute(one, new))
        })
    }

    fn inside(&self, name: &str, place: String, body: Body) -> Option<Self> {
        let members = |all: &'a AttributeMap| Some(&**all.get(name)?.kind.object()?);
        Some(Self {
            address: self.address_of(name),
            place,
            members: members(self.members)?,
            inferred: self.inferred.and_then(members),
            body,
        })
    }
}

impl<'a> Check<'a> {
    fn root(&self, body: &Body) -> Site<'a> {
        Site {
            address: String::new(),
            place: String::new(),
            members: self.attributes,
            inferred: self.inferred,
            body: body.clone(),
        }
    }

    pub fn response(&mut self, body: &Body) {
        self.members(&self.root(body));
    }

    pub fn request(&mut self, call: &Operation, body: &Body) {
        let (root, attributes) = (self.root(body), self.attributes);
        let named = |names: &[String]| {
            Vec::from_iter(
                names
                    .iter()
                    .filter_map(|name| Some((name.clone(), attributes.find(name)?))),
            )
        };
        let is_main = matches!(self.role, Role::Create | Role::Update);
        match &call.body {
            _ if !is_described(body) || call.content.is_some() => {}
            model::Body::Only(names) => {
                let senders = named(names);
                let has_all = |one: &Requirements| {
                    one.lacking(senders.iter().map(|(_, one)| *one)).is_empty()
                };
                let is_taken = senders.iter().all(|(_, one)| {
                    one.inline || body.at(self.api, request_location(one)).exists()
                });
                if !is_taken || !requirements::of(self.api, body).iter().any(has_all) {
                    self.add(Fault::Call, "", &call.path);
                }
            }
            // The mapping states a template, and a JSON Patch has no schema of the object.
            model::Body::Fixed(_) | model::Body::JsonPatch => {}
            _ if !is_main || !call.sends_object() => {}
            style => {
                self.members(&root);
                let is_partial = self.role == Role::Update && !call.sends_full_object();
                if *style != model::Body::Echo {
                    self.required(
                        &root,
                        named(&call.always),
                        is_partial.then_some(&call.always[..]),
                    );
                }
            }
        }
    }

    fn is_in_body(&self, attribute: &Attribute) -> bool {
        match self.role {
            Role::Read => attribute.is_readable() && attribute.presence != Presence::Constant,
            role => is_sent(attribute) && [Sent::Always, role.sent()].contains(&attribute.sent),
        }
    }

    /// Checks that the body has a place of the right type for each member.
    fn members(&mut self, site: &Site<'a>) {
        let (api, is_request) = (self.api, self.role != Role::Read);
        for (name, attribute) in site.kept().filter(|_| is_described(&site.body)) {
            // An update never changes a create-only value.
            if !self.is_in_body(attribute) || self.role == Role::Update && attribute.replaces {
                continue;
            }
            if attribute.inline || attribute.whole {
                let members = attribute
                    .kind
                    .object()
                    .filter(|_| attribute.is_form() && !attribute.whole);
                let variant =
                    members.and_then(|_| site.inside(name, site.place.clone(), site.body.clone()));
                variant.iter().for_each(|one| self.members(one));
                continue;
            }
            let location = if is_request {
                request_location(attribute)
            } else {
                &attribute.wire
            };
            let (body, address) = (site.body.at(api, location), site.address_of(name));
            let place = format!("{}/{}", site.place, location.trim_start_matches('/'));

            if !body.exists() {
                if attribute.presence != Presence::Constant {
                    self.add(Fault::Absent, &address, &place);
                }
            } else if !self.takes(&body, attribute) {
                self.add(Fault::Refused, &address, &place);
            } else if let Some(inner) = site.inside(name, place, body.inside(api, &attribute.kind))
            {
                self.members(&inner);
                if is_request && is_described(&inner.body) {
                    self.required(&inner, Vec::new(), None);
                }
            }
        }
    }

    fn takes(&self, body: &Body, attribute: &Attribute) -> bool {
        let kind = attribute.api_kind();
        let fits = |kind| body.fits(self.api, kind, self.role == Role::Read);
        match self.role {
            // The provider reads any scalar into a string.
            Role::Read => {
                fits(&kind)
                    || attribute.kind == Kind::String
                        && (fits(&Kind::Number) || fits(&Kind::Boolean))
            }
            _ => {
                (attribute.presence == Presence::Constant || fits(&kind))
                    && !refuses(self.api, body, attribute)
            }
        }
    }

    /// Checks that each way to configure the object has what a variant of the schema requires. `senders` are sent beside
    /// its members. A partial body has only the unchanged attributes in `always`.
    fn required(
        &mut self,
        site: &Site<'a>,
        mut senders: Vec<Sender<'a>>,
        always: Option<&[String]>,
    ) {
        let sent = site.members.iter().filter(|(_, one)| self.is_in_body(one));
        let (variants, plain): (Vec<_>, Vec<_>) = sent.partition(|(_, one)| one.is_form());
        senders.extend(
            plain
                .into_iter()
                .map(|(name, one)| (site.address_of(name), one)),
        );
        if variants.is_empty() {
            self.satisfy(site, &senders, always);
        }
        for (name, _) in variants.into_iter().filter(|(_, one)| !one.whole) {
            if let Some(variant) = site.inside(name, site.place.clone(), site.body.clone()) {
                self.required(&variant, senders.clone(), None);
            }
        }
    }

    fn satisfy(&mut self, site: &Site<'a>, senders: &[Sender<'a>], always: Option<&[String]>) {
        let attributes = || senders.iter().map(|(_, one)| *one);
        let mut all = requirements::of(self.api, &site.body);
        all.retain(|one| attributes().all(|attribute| one.admits(attribute)));
        let lacking = self.choose(&mut all, senders);
        for (address, attribute) in senders {
            let property = attribute.request_property();
            let is_certain = match always {
                Some(always) => always.contains(address),
                None => {
                    self.role == Role::Update
                        || attribute.presence == Presence::Required
                        || attribute.default.is_some()
                }
            };
            let is_alone = attribute.request_path().len() == 1 && !attribute.inline;
            if !is_certain
                && is_alone
                && !all.is_empty()
                && all.iter().all(|one| one.needs_value(&property))
            {
                self.add(
                    Fault::Optional,
                    address,
                    &format!("{}/{property}", site.place),
                );
            }
        }
        for (property, value) in lacking {
            let place = format!("{}/{property}", site.place);
            self.add(Fault::Lacks(property, value), &site.address, &place);
        }
    }

    /// If no variant has all that it requires, returns what the likeliest lacks. If that one is evident, it alone stays in
    /// `all`, and its tags have values.
    fn choose(
        &self,
        all: &mut Vec<Requirements>,
        senders: &[Sender<'a>],
    ) -> Vec<(String, Option<Literal>)> {
        let lacking = |one: &Requirements| one.lacking(senders.iter().map(|(_, one)| *one));
        if all.is_empty() || all.iter().any(|one| lacking(one).is_empty()) {
            return Vec::new();
        }
        let locked = senders
            .iter()
            .filter(|(address, _)| self.former.find(address).is_some());
        let is_evident = requirements::sort(all, locked.map(|(_, one)| *one));
        if is_evident {
            all.truncate(1);
        }
        let all = lacking(&all[0]).into_iter();
        all.map(|(property, value)| (property, value.filter(|_| is_evident)))
            .collect()
    }
}

/// Whether the document lists the values of the property, and no longer one that the provider sends or offers.
fn refuses(api: &Api, body: &Body, attribute: &Attribute) -> bool {
    let Some(listed) = body.inside(api, &attribute.kind).values(api) else {
        return false;
    };
    let offered = attribute.validators.iter().flat_map(|one| match one {
        Validator::OneOf(values) => &values[..],
        _ => &[],
    });
    let default = attribute.default.iter().filter_map(|one| match one {
        Literal::String(text) => Some(text),
        _ => None,
    });
    let names = attribute.value_names().unwrap_or_default();
    offered.chain(default).any(|name| {
        let text = names.value_of(name);
        !listed.contains(&Literal::String(text.to_owned()))
            && !listed.contains(&Literal::Number(text.to_owned()))
            && !text
                .parse()
                .is_ok_and(|flag| listed.contains(&Literal::Boolean(flag)))
    })
}
