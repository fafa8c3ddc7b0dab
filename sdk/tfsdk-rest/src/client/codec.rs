//! Builds a resource's requests and decodes its responses without a server or a state, for tools such as the live test.

use super::observe::{HttpRequest, described, sendable};
use crate::declaration::{Attribute, Kind, Operation, Resource};
use crate::hooks::{self, Known, Owner};
use crate::value::{decode_quietly, untyped, with_defaults};
use crate::wire::request::{Content, Decision, Others, Request, Source};
use crate::wire::response::decode;
use tfsdk::value::json::Json;
use tfsdk::{Step, Value};

/// Translates between a resource's values and HTTP, for tools that send requests of their own. Values are JSON objects
/// by attribute name.
#[derive(Clone, Copy, Debug)]
pub struct Codec(pub(crate) &'static Resource);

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
        Self(resource)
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
        let Ok(object) = Json::parse(object) else {
            return Reading::default();
        };
        let decoded = decode(self.0.attributes, &self.after_hooks(object), "");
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
        self.run_hooks(
            operation,
            Known::nothing().config(&prior).prior(&prior),
            &mut request,
        )?;
        Ok(described(&request, Some(&request.path)))
    }

    fn run_hooks(
        self,
        operation: &Operation,
        known: Known<'_>,
        request: &mut Request,
    ) -> Result<(), String> {
        hooks::request(
            Owner::Resource(self.0),
            self.0.attributes,
            operation,
            known,
            request,
        )
        .map_err(|failure| failure.to_string())
    }

    /// A response hook may fail only because there is no state here. The provider reports its real failures.
    pub(crate) fn after_hooks(self, mut object: Json) -> Json {
        let _ = hooks::response(Owner::Resource(self.0), Known::nothing(), &mut object);
        object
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
        let others = Others {
            current,
            ..Others::default()
        };
        let decision = Decision::of(source.attributes, content);
        let mut request = Request::build_onto(operation, source, Some(&decision), others)
            .map_err(|failure| failure.to_string())?;
        let known = Known::nothing()
            .config(content.config)
            .plan(content.plan)
            .prior(content.prior);
        self.run_hooks(operation, known, &mut request)?;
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
