//! Builds the experiment's raw requests. It encodes them as the provider would, from a copy of the model with one
//! [`Encoding`] applied.
//!
//! | Encoding of an update that removes `motto` | Body |
//! | --- | --- |
//! | `removal: Null` | `{"motto": null}` |
//! | `removal: Empty`, and a dialect with the full style | `{"name": "tf-abc", "motto": ""}` |
//!
//! The provider's own encoder (a [`Codec`]) builds an update from a prior state and a plan, so this file makes those up
//! from the test object's configuration and its last read.

use super::Assignment;
use crate::body;
use crate::plan::{DEEPEST, TestPlan, choices};
use crate::server::Parameters;
use crate::table::trace;
use crate::table::{Dialect, Removal, Style, full_template};
use gen_declared as declared;
use gen_model::model::{
    Attribute, AttributeMap, Body, Clear, Kind, Mask, Operation, PlanRule, Presence, Provider,
    Resource, Sent,
};
use gen_search::tree;
use serde_json::Value as Json;
use std::cell::RefCell;
use tfsdk_rest::observe::{Codec, HttpRequest};

/// How a request differs from the model's.
#[derive(Clone, Default, PartialEq)]
pub struct Encoding {
    /// A property around the create's body, such as `pet` in `{"pet": {…}}`.
    pub create_wrap: Option<String>,
    /// The update's body style, field mask, envelope and the like.
    pub dialect: Dialect,
    /// How an argument that is no longer configured is sent; `None` for the model's way.
    pub removal: Option<Removal>,
    /// Top-level attributes that are strings, although the document says that they are numbers.
    pub strings: Vec<String>,
    /// Another operation to send in place of the update.
    pub operation: Option<Operation>,
}

/// An object before an update, and the arguments that change.
pub struct Change<'a> {
    pub config: &'a Json,
    pub read: &'a Json,
    /// The parameters of the object's URL.
    pub id: &'a Parameters,
    /// The run's token, by which the object is found inside an envelope.
    pub token: &'a str,
    /// By path. Null removes an argument.
    pub values: &'a [Assignment],
}

pub struct Requests<'a> {
    test_plan: &'a TestPlan,
    model: &'a Provider,
    /// One codec for each encoding. Building a codec leaks its declaration, so each is built only once.
    codecs: RefCell<Vec<(Encoding, Codec)>>,
}

impl<'a> Requests<'a> {
    pub fn new(test_plan: &'a TestPlan, model: &'a Provider) -> Self {
        Self {
            test_plan,
            model,
            codecs: RefCell::default(),
        }
    }

    pub fn create(&self, encoding: &Encoding, config: &Json) -> Result<HttpRequest, String> {
        let mut config = config.clone();
        self.test_plan.add_provider_values(self.model, &mut config);
        self.codec(encoding).create(&config.to_string())
    }

    /// Builds the request that the provider would send to apply `change`.
    pub fn update(&self, encoding: &Encoding, change: &Change) -> Result<HttpRequest, String> {
        let object = self.unwrapped(change.config, change.read, change.token);
        let mut prior = prior_state(
            &self.test_plan.resource.attributes,
            change.config,
            &self.test_plan.decoded(&object),
        );
        self.test_plan.add_provider_values(self.model, &mut prior);
        // The request's URL needs the id, which a configuration usually lacks.
        for (name, value) in change.id {
            if body::get(change.config, name).is_null() {
                body::set(&mut prior, name, value.as_str().into());
            }
        }
        let mut plan = prior.clone();
        for (path, value) in change.values {
            let steps = Vec::from_iter(path.split('.').map(str::to_owned));
            tree::put(&mut plan, &steps, value.clone());
        }
        // Some servers require an argument such as `new_name` in every update, which then repeats the name.
        if let Some(repeating) = &encoding.dialect.name_in
            && let Some(name) = &self.test_plan.name
        {
            plan[repeating] = body::get(&plan, name).clone();
        }
        let encoding = Encoding {
            strings: self.mistyped_numbers([&prior, &plan]),
            ..encoding.clone()
        };
        self.codec(&encoding)
            .update(&prior.to_string(), &plan.to_string(), &object.to_string())
    }

    /// The attributes that the model types as numbers, although the server's value is a non-numeric string. The codec
    /// must take them as strings, or it could not read the state.
    fn mistyped_numbers(&self, states: [&Json; 2]) -> Vec<String> {
        let is_text = |value: &Json| {
            value
                .as_str()
                .is_some_and(|text| text.parse::<f64>().is_err())
        };
        let mut names = Vec::new();
        for (name, attribute) in &self.test_plan.resource.attributes {
            let is_number = matches!(attribute.kind, Kind::Integer | Kind::Number);
            if is_number && states.iter().any(|state| is_text(&state[name.as_str()])) {
                names.push(name.clone());
            }
        }
        names
    }

    /// The object in a response, by attribute name.
    pub fn decoded(&self, config: &Json, read: &Json, token: &str) -> Json {
        self.test_plan.decoded(&self.unwrapped(config, read, token))
    }

    /// The object without the response's envelope. That is found by the values of `config`, since the model may be wrong.
    fn unwrapped(&self, config: &Json, read: &Json, token: &str) -> Json {
        let keys = trace::envelope(self.test_plan, config, read, token).unwrap_or_default();
        read.pointer(&tree::pointer(&keys)).unwrap_or(read).clone()
    }

    fn codec(&self, encoding: &Encoding) -> Codec {
        let mut codecs = self.codecs.borrow_mut();
        if let Some((_, codec)) = codecs.iter().find(|(known, _)| known == encoding) {
            return *codec;
        }
        let resource = encoding.applied_to(&self.test_plan.resource);
        let codec = declared::codec(&self.test_plan.type_name, &resource);
        codecs.push((encoding.clone(), codec));
        codec
    }
}

impl Encoding {
    /// A copy of the resource whose requests have this encoding.
    fn applied_to(&self, resource: &Resource) -> Resource {
        let mut resource = resource.clone();
        let template = full_template(&resource);
        let operations = &mut resource.operations;
        if let Some(wrap) = &self.create_wrap {
            operations.create.wraps.clone_from(wrap);
        }
        match (&self.operation, &mut operations.update) {
            (Some(other), update) => *update = Some(other.clone()),
            (None, Some(update)) => self.dialect.apply_to(update, template),
            (None, None) => {}
        }
        // The dialect may add a create-only argument to updates (`with`), or take one out of them (`without`).
        for (name, sent) in [
            (&self.dialect.with, Sent::Always),
            (&self.dialect.without, Sent::OnCreate),
        ] {
            if let Some(attribute) = name
                .as_ref()
                .and_then(|name| resource.attributes.get_mut(name))
            {
                attribute.sent = sent;
            }
        }
        for name in &self.strings {
            if let Some(attribute) = resource.attributes.get_mut(name) {
                (attribute.kind, attribute.validators) = (Kind::String, Vec::new());
            }
        }
        match self.removal {
            Some(Removal::Plain) => clear_all(&mut resource.attributes, Clear::ByBody, DEEPEST),
            Some(Removal::Null) => clear_all(&mut resource.attributes, Clear::Null, DEEPEST),
            Some(Removal::Empty) => clear_all(&mut resource.attributes, Clear::Empty, DEEPEST),
            Some(Removal::Initial) | None => {}
        }
        resource
    }
}

impl Dialect {
    /// `full_template` is the mapping's body template, if any, with all arguments in place of the changed ones.
    fn apply_to(&self, update: &mut Operation, full_template: Option<Json>) {
        match self.style {
            Some(Style::Full) => {
                update.body =
                    full_template.map_or(Body::Full, |template| Body::Fixed(template.to_string()))
            }
            Some(Style::Changed) => update.body = Body::Changed,
            Some(Style::Echo) => update.body = Body::Echo,
            None => {}
        }
        if let Some(name) = &self.mask {
            update.mask = Some(Mask::Joined(name.clone()));
        }
        if let Some(wrap) = &self.wrap {
            update.wraps.clone_from(wrap);
        }
    }
}

/// Makes every attribute, down to `depth` levels of nested objects, be removed by `clear`.
fn clear_all(attributes: &mut AttributeMap, clear: Clear, depth: usize) {
    for attribute in attributes.values_mut() {
        attribute.reset = None;
        if attribute.clear != Clear::AlwaysNull {
            attribute.clear = clear;
        }
        if let (Kind::Object(members), Some(depth)) = (&mut attribute.kind, depth.checked_sub(1)) {
            clear_all(members, clear, depth);
        }
    }
}

/// The state that Terraform would have: the configuration, and the computed values of `stored`.
fn prior_state(attributes: &AttributeMap, config: &Json, stored: &Json) -> Json {
    let member = |(name, attribute): (&String, &Attribute)| {
        let (configured, stored) = (&config[name], &stored[name]);
        let value = match &attribute.kind {
            Kind::Object(members) if !configured.is_null() => {
                prior_state(members, configured, stored)
            }
            _ if configured.is_null() && keeps_server_value(attribute, stored) => stored.clone(),
            _ => configured.clone(),
        };
        (name.clone(), value)
    };
    attributes.iter().map(member).collect()
}

/// Whether an attribute that is not configured has the server's value in a plan.
fn keeps_server_value(attribute: &Attribute, stored: &Json) -> bool {
    if attribute.presence == Presence::Computed {
        return true;
    }
    // A read may spell an enum's value in a way that the document does not allow, and that a write would be rejected for.
    let is_valid = choices(attribute)
        .zip(stored.as_str())
        .is_none_or(|(members, text)| members.iter().any(|member| member == text));
    let has_value = !body::is_blank(stored) || attribute.is_enforced();
    attribute.presence == Presence::OptionalComputed
        && attribute.plan == PlanRule::KeepsPriorValue
        && has_value
        && is_valid
}
