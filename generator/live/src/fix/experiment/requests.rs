//! Builds the experiment's raw requests. It encodes them as the provider would, from a copy of the model with one
//! [`Encoding`] applied.
//!
//! The provider's own encoder (a [`Codec`]) builds an update from a prior state and a plan, so this file makes those up
//! from the test object's configuration and its last read:
//!
//! ```text
//! configuration   {"name": "a"}
//! read            {"id": 7, "name": "a"}
//! prior state     {"id": 7, "name": "a"}
//! plan            {"id": 7, "name": "a", "motto": "b"}   gives PATCH /pets/7 {"motto": "b"}
//! ```

use super::Assignment;
use super::encoding::Encoding;
use crate::body;
use crate::plan::{TestPlan, choices};
use crate::server::Parameters;
use crate::table::trace;
use gen_declared as declared;
use gen_model::model::{Attribute, AttributeMap, Kind, PlanRule, Presence, Provider};
use gen_search::tree;
use serde_json::Value as Json;
use std::cell::RefCell;
use tfsdk_rest::observe::{Codec, HttpRequest};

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
    let is_valid = match (choices(attribute), stored.as_str()) {
        (Some(members), Some(text)) => members.iter().any(|member| member == text),
        _ => true,
    };
    // An *enforced* attribute has a default in every plan, which may be a blank value such as `false`.
    let has_value = !body::is_blank(stored) || attribute.is_enforced();
    attribute.presence == Presence::OptionalComputed
        && attribute.plan == PlanRule::KeepsPriorValue
        && has_value
        && is_valid
}
