//! Builds a resource's requests and decodes its responses without a server or a state, for tools such as the live test.

use super::observe::{HttpRequest, described, sendable};
use crate::declaration::{Attribute, Equality, Kind, Operation, Resource};
use crate::hooks::{Draft, Expressions, Known, Owner, Transforms};
use crate::value::canonical_form::Respelling;
use crate::value::equality::equal;
use crate::value::{View, decode_quietly, untyped, with_defaults};
use crate::wire::request::{Content, Decision, Others, Source};
use crate::wire::response::decode;
use tfsdk::value::json::Json;
use tfsdk::{Step, Value};

/// Translates between a resource's values and HTTP, for tools that send requests of their own. Values are JSON objects
/// by attribute name.
#[derive(Clone, Copy, Debug)]
pub struct Codec(pub(crate) &'static Resource, Expressions);

/// The result of decoding an object.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct Reading {
    /// The values of all attributes, as JSON.
    pub values: String,
    /// Attributes whose property has another type: the name as the mapping has it, and the property's JSON pointer.
    pub misfits: Vec<(String, String)>,
}

/// A stored value that a provider accepts with a warning, because it is not proven equal to the configured one.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Similarity {
    /// The attribute as the mapping names it.
    pub attribute: String,
    /// The narrowest entry of the attribute that accepts this pair, such as `{equal: similar}`. The pair may still differ in meaning.
    pub mapping: String,
    /// The configured and the stored value, as JSON; null for a secret.
    pub values: [String; 2],
}

impl Codec {
    /// The codec of `resource`.
    pub fn new(resource: &'static Resource) -> Self {
        Self(resource, &[])
    }

    /// Also runs the resource's expressions.
    pub fn with_expressions(self) -> Self {
        Self(self.0, self.0.binding.expressions)
    }

    /// Its declaration.
    #[doc(hidden)]
    pub fn resource(self) -> &'static Resource {
        self.0
    }

    /// The JSON text `response` after the expression of `operation`, which is one of the resource's own; `None` if it
    /// has none, or that fails.
    #[doc(hidden)]
    pub fn response(self, operation: &Operation, response: &[u8]) -> Option<String> {
        let transforms = self.transforms(Known::nothing());
        let transforms = transforms.filter(|transforms| transforms.takes_response(operation))?;
        let json = transforms.response(operation, Json::parse_bytes(response).ok()?);
        Some(json.ok()?.to_string())
    }

    pub(crate) fn transforms(self, known: Known<'_>) -> Option<Transforms<'_>> {
        Transforms::new(Owner::Resource(self.0), self.1, known)
    }

    /// The request that creates an object with this configuration.
    ///
    /// # Errors
    /// Why there is no such request.
    pub fn create(self, config: &str) -> Result<HttpRequest, String> {
        let config = self.values(config)?;
        let content = Content::of_arguments(&config);
        self.request(self.0.binding.create.as_ref(), &config, content, None)
    }

    /// The first request of an update from `prior` to `plan`. `current` is the object as it was read, for `body: echo`.
    ///
    /// # Errors
    /// Why there is no such request.
    pub fn update(self, prior: &str, plan: &str, current: &str) -> Result<HttpRequest, String> {
        let (prior, plan) = (self.values(prior)?, self.values(plan)?);
        let content = Content::update(&plan, &plan, &prior);
        // The path has the old name of an object that is being renamed.
        let mut arguments = plan.clone();
        let update = self.0.binding.update.as_ref();
        let in_path = |name: &str| {
            let mut parameters = self.0.binding.path_parameters.iter();
            let parameter = parameters.find(|(_, own)| *own == name);
            let parameter = parameter.map_or(name, |(parameter, _)| parameter);
            update.is_some_and(|one| one.path.contains(&format!("{{{parameter}}}")))
        };
        for (name, value) in arguments.as_object_mut().into_iter().flatten() {
            if let Some(old) = prior.attribute(name).filter(|_| in_path(name)) {
                value.clone_from(old);
            }
        }
        let current = Json::parse(current).ok();
        self.request(update, &arguments, content, current.as_ref())
    }

    /// Decodes `object`, which is JSON without its envelope.
    pub fn read(self, object: &str) -> Reading {
        self.read_after("null", object)
    }

    /// Like [`read`](Self::read), after a write of `config`, which hooks and expressions see. A value with the canonical
    /// form of the configured one has its spelling.
    #[doc(hidden)]
    pub fn read_after(self, config: &str, object: &str) -> Reading {
        let config = self
            .values(config)
            .ok()
            .filter(|_| config != "null")
            .unwrap_or_default();
        let known = Known::nothing()
            .config(&config)
            .plan(&config)
            .prior(&config);
        let Ok(object) = Json::parse(object) else {
            return Reading::default();
        };
        let mut decoded = decode(self.0.attributes, &self.after_hooks(object, known), "");
        decoded.value = self.respelled(&config, &decoded.value);
        let misfits = decoded.misfits.into_iter().map(|misfit| {
            let names = misfit.path.steps().iter().filter_map(|step| match step {
                Step::Attribute(name) => Some(name.as_str()),
                _ => None,
            });
            (names.collect::<Vec<_>>().join("."), misfit.pointer)
        });
        Reading {
            values: untyped::json(&decoded.value)
                .map_or_else(|_| String::new(), |all| all.to_string()),
            misfits: misfits.collect(),
        }
    }

    /// Whether two different configurations have the same canonical form, so that no plan shows a change.
    #[doc(hidden)]
    pub fn is_respelling(self, config: &str, other: &str) -> bool {
        let (Ok(config), Ok(other)) = (self.values(config), self.values(other)) else {
            return false;
        };
        config != other && self.respelled(&config, &other) == config
    }

    /// Whether the provider takes two configurations for the same, as it does the decimals `1.5` and `1.50`.
    #[doc(hidden)]
    pub fn is_equal(self, config: &str, other: &str) -> bool {
        let attributes = self.0.attributes;
        let (Ok(config), Ok(other)) = (Json::parse(config), Json::parse(other)) else {
            return false;
        };
        let [config, other] = [config, other].map(|json| object(attributes, &json));
        let kind = Kind::Object(attributes);
        equal(&kind, Equality::Exact, &config, &other, View::Configured)
    }

    fn respelled(self, known: &Value, object: &Value) -> Value {
        let kind = Kind::Object(self.0.attributes);
        Respelling::new(View::Returned).everywhere(&kind, known, object)
    }

    /// `request` after the hook of `operation`, which is the resource's own read, list or delete.
    #[doc(hidden)]
    pub fn hooked(
        self,
        operation: &Operation,
        prior: &str,
        request: &HttpRequest,
    ) -> Result<HttpRequest, String> {
        let prior = self.values(prior)?;
        let mut request = sendable(request, "");
        if let Some(transforms) = self.transforms(Known::nothing().config(&prior).prior(&prior)) {
            let done = transforms.run_before(operation, &mut request);
            done.map_err(|failure| failure.to_string())?;
        }
        Ok(described(&request, Some(&request.path)))
    }

    /// A transform may fail only because there is no state here. The provider reports its real failures.
    pub(crate) fn after_hooks(self, object: Json, known: Known<'_>) -> Json {
        let transformed = self.transforms(known).map(|all| all.object(object.clone()));
        transformed.and_then(Result::ok).unwrap_or(object)
    }

    pub(crate) fn values(self, text: &str) -> Result<Value, String> {
        let json = Json::parse(text).map_err(|error| error.to_string())?;
        let attributes = self.0.attributes;
        Ok(with_defaults(attributes, &object(attributes, &json)))
    }

    fn request(
        self,
        operation: Option<&'static Operation>,
        arguments: &Value,
        content: Content<'_>,
        current: Option<&Json>,
    ) -> Result<HttpRequest, String> {
        let operation = operation.ok_or("The resource has no such operation.")?;
        let source = Source {
            attributes: self.0.attributes,
            path_parameters: self.0.binding.path_parameters,
            arguments,
        };
        let known = Known::nothing()
            .config(content.config)
            .plan(content.plan)
            .prior(content.prior);
        let transforms = self.transforms(known);
        let writable = current.map(|object| match transforms {
            Some(all) => all.writable(object, self.after_hooks(object.clone(), known)),
            None => object.clone(),
        });
        let decision = Decision::of(source.attributes, content);
        let draft = Draft {
            operation,
            source,
            decision: Some(&decision),
            others: Others {
                current: writable.as_ref(),
                ..Others::default()
            },
            current: current.or(Some(&Json::Null)),
            evidence: None,
        };
        let request = draft
            .build(transforms)
            .map_err(|failure| failure.to_string())?;
        let mut seen = described(&request, Some(&request.path));
        let media_type = request.media_type.to_str().unwrap_or_default();
        seen.headers
            .push(("content-type".to_owned(), media_type.to_owned()));
        Ok(seen)
    }
}

fn object(attributes: &[Attribute], json: &Json) -> Value {
    let member = |one: &Attribute| {
        json.get(one.name)
            .map_or(Value::Null, |json| value(&one.kind, json))
    };
    Value::object(attributes.iter().map(|one| (one.name, member(one))))
}

fn value(kind: &Kind, json: &Json) -> Value {
    match (kind, json) {
        (Kind::Object(attributes), Json::Object(_)) => object(attributes, json),
        (Kind::List(element), Json::Array(all)) => {
            Value::list(all.iter().map(|one| value(element, one)))
        }
        (Kind::Set(element), Json::Array(all)) => {
            Value::set(all.iter().map(|one| value(element, one)))
        }
        (Kind::Map(element), Json::Object(all)) => Value::map(
            all.iter()
                .map(|(key, one)| (key.clone(), value(element, one))),
        ),
        (Kind::Json, Json::String(text)) => Value::string(text.clone()),
        _ => decode_quietly(kind, json),
    }
}
