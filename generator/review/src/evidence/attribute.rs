//! What the document says of one attribute in each request, response and parameter, and where those disagree.

use super::bodies::{self, Bodies, Message, Role};
use super::{Document, examples};
use crate::clause::{Clause, Clauses};
use crate::decisions::{Managed, is_secret};
use crate::fit::body::Body;
use crate::row::{Quote, Row, Weight};
use crate::spelling::{self, first_words, word};
use crate::{digest, prose};
use gen_input::openapi::{Api, Location, Parameter, Schema};
use gen_model::model::{Attribute, Fact, Kind, Operation, Presence, Returned, Sent, Validator};
use gen_model::source::Tree;
use serde_json::json;
use std::collections::BTreeSet;
use tfsdk_conventions::{id, stamp};

/// How many bytes of a description a brief sheet quotes.
pub const ARGUMENT_LIMIT: usize = 700;
pub const COMPUTED_LIMIT: usize = 160;
const MOST_VALUES: usize = 16;

/// The attribute's schemas in one message.
struct Sighting<'a> {
    message: &'a Message<'a>,
    body: Body,
}

pub fn add(
    document: &Document<'_>,
    managed: Managed<'_>,
    bodies: &Bodies<'_>,
    chain: &[&Attribute],
    row: &mut Row,
) {
    let api = document.api;
    let attribute = chain[chain.len() - 1];
    let sightings = Vec::from_iter(bodies.messages.iter().map(|message| Sighting {
        message,
        body: message.locate(api, &row.subject, chain),
    }));
    let steps = managed.resource.operations.steps().into_iter().flatten();
    let parameters = parameters(document, steps, &row.subject);
    row.schema = specification(api, &sightings);

    let mut details = Clauses::default();
    if !attribute.is_form() {
        details.extend(differing_types(api, attribute, &sightings));
        if parameters.is_empty() {
            details.extend(disagreements(api, managed, &row.subject, chain, &sightings));
        }
    }
    details.extend(returned_values(attribute, is_secret(chain), &sightings));
    if is_unsupplied_key(managed, &row.subject, attribute, &sightings) {
        details.push("it identifies the object, but no response documents it".to_owned());
    }
    let is_filled_in = sightings
        .iter()
        .any(|sighting| fills_in(managed, &row.subject, attribute, sighting));
    if !details.is_empty() || is_filled_in {
        row.weight = Weight::Line;
    }
    row.add_clauses(details);

    let mut quotes = Quotes {
        limit: match is_filled_in {
            true => ARGUMENT_LIMIT,
            false => limit(managed, attribute, &row.subject),
        },
        names: [
            row.subject.clone(),
            attribute.wire.clone(),
            managed.name().to_owned(),
        ],
        row,
    };
    for sighting in &sightings {
        for schema in &sighting.body.schemas {
            quotes.add_schema(api, sighting.message.role.as_str(), schema);
        }
    }
    for parameter in parameters {
        quotes.add_description("parameter", &parameter.description);
        // Further operations only repeat its description.
        quotes.limit = 0;
    }
}

/// Whether the request has a value that users cannot set, such as a version, and the document says something about it.
fn fills_in(
    managed: Managed<'_>,
    address: &str,
    attribute: &Attribute,
    sighting: &Sighting<'_>,
) -> bool {
    let Sighting { message, body } = sighting;
    let is_key = managed.resource.import.iter().any(|key| key == address);
    let is_described = |schema: &Schema| !schema.read_only && !schema.description.is_empty();
    let is_sent = || {
        attribute.presence == Presence::Constant
            || is_sent_anyway(message, address, attribute)
            || managed.sends_as_version(message.call, address)
    };
    !attribute.presence.is_argument()
        && !is_key
        && message.role.is_request()
        && body.schemas.iter().any(|schema| is_described(schema))
        && is_sent()
}

/// A computed value matters if it may be a secret or a state.
fn limit(managed: Managed<'_>, attribute: &Attribute, address: &str) -> usize {
    let name = address.rsplit('.').next().unwrap_or(address);
    let is_number = matches!(
        attribute.kind.innermost(),
        Kind::Integer | Kind::Number | Kind::Boolean
    );
    let is_key = managed.resource.import.iter().any(|key| key == address);
    let is_time = stamp::is_of_server(name)
        || stamp::is_set_by_changes(name, true)
        || id::is_creation_time(name);
    let is_plain = is_number || is_key || is_time;
    match attribute.presence {
        Presence::Computed if is_plain && !bodies::may_be_state(name) => 0,
        Presence::Computed | Presence::Constant => COMPUTED_LIMIT,
        _ => ARGUMENT_LIMIT,
    }
}

/// The parameters that the attribute fills.
pub fn parameters<'a, 'm>(
    document: &Document<'a>,
    calls: impl IntoIterator<Item = &'m Operation>,
    address: &str,
) -> Vec<&'a Parameter> {
    let mut found = Vec::new();
    for call in calls {
        let in_path = call
            .path_parameters
            .iter()
            .map(|(name, attribute)| (Location::Path, name, Some(attribute)));
        let in_query = call
            .query
            .iter()
            .map(|(name, value)| (Location::Query, name, value.attribute()));
        let in_headers = call
            .headers
            .iter()
            .map(|(name, value)| (Location::Header, name, value.attribute()));
        for (location, name, attribute) in in_path.chain(in_query).chain(in_headers) {
            if attribute.is_some_and(|attribute| attribute == address) {
                found.extend(
                    document
                        .operation(call)
                        .and_then(|operation| operation.parameter_in(location, name)),
                );
            }
        }
    }
    found
}

/// A digest of the keywords that a reviewer judges by, in each message that has the attribute.
fn specification(api: &Api, sightings: &[Sighting<'_>]) -> String {
    let present = sightings.iter().filter(|sighting| sighting.body.exists());
    let keywords = present.map(|Sighting { message, body }| {
        let flags = body
            .schemas
            .iter()
            .map(|schema| (schema.read_only, schema.write_only, schema.deprecated));
        let is_required = body.is_required && message.role.is_request();
        json!([
            message.role,
            types(api, body),
            is_required,
            BTreeSet::from_iter(flags),
            bodies::values(body)
        ])
    });
    digest::of(keywords.collect())
}

fn types(api: &Api, body: &Body) -> BTreeSet<String> {
    body.schemas
        .iter()
        .map(|schema| bodies::type_name(api, schema))
        .collect()
}

fn differing_types(api: &Api, attribute: &Attribute, sightings: &[Sighting<'_>]) -> Option<Clause> {
    let mut distinct: Vec<(&Message<'_>, BTreeSet<String>)> = Vec::new();
    for sighting in sightings.iter().filter(|sighting| sighting.body.exists()) {
        let types = types(api, &sighting.body);
        if distinct.iter().all(|(_, known)| *known != types) {
            distinct.push((sighting.message, types));
        }
    }
    if distinct.len() < 2 {
        return None;
    }
    let (mut texts, mut briefs) = (Vec::new(), Vec::new());
    for (Message { role, call, .. }, types) in distinct {
        let place = match role {
            Role::Then => spelling::call(call.method.as_str(), &call.path),
            _ => format!("the {}", role.as_str()),
        };
        let types = types.into_iter().collect::<Vec<_>>().join(" or ");
        let verb = match role {
            Role::Create | Role::Update | Role::Then => "takes",
            Role::Read | Role::FurtherRead => "returns",
            Role::Created => "has",
        };
        texts.push(format!("{types} in {place}"));
        briefs.push(format!("{place} {verb} {types}"));
    }
    let text = format!("documented as {}", texts.join(", "));
    let clause = Clause::reworded(&text, &briefs.join(", but "));
    // The response's type is then that of one element.
    let is_gathered = attribute.wire.contains("/*");
    Some(if is_gathered {
        clause.without_note()
    } else {
        clause
    })
}

/// Where a schema has the property although the provider does not use it there, and the other way round.
fn disagreements(
    api: &Api,
    managed: Managed<'_>,
    address: &str,
    chain: &[&Attribute],
    sightings: &[Sighting<'_>],
) -> Clauses {
    let mut details = Clauses::default();
    let Some((attribute, outer)) = chain
        .split_last()
        .filter(|(own, _)| own.presence != Presence::Constant)
    else {
        return details;
    };
    let is_computed = attribute.presence == Presence::Computed;
    for Sighting { message, body } in sightings {
        let step = message.role.as_str();
        let is_writable = body.schemas.iter().any(|schema| !schema.read_only);
        let is_sent = chain.iter().all(|link| is_sent_by(message.role, link));
        let is_outer_sent = outer.iter().all(|link| is_sent_by(message.role, link));
        let is_returned = chain.iter().all(|link| link.returned == Returned::Always);
        let is_missing = || !body.exists() && is_described_around(api, message, address, chain);
        match message.role {
            Role::Create | Role::Update if is_sent && is_missing() => {
                details.push(Clause::reworded(
                    &format!("sent on {step}, although that request does not document it"),
                    &format!("undocumented on {step}"),
                ));
            }
            Role::Create | Role::Update if is_sent && body.exists() && !is_writable => {
                details.push(format!("sent on {step}, although documented as read-only"));
            }
            Role::Create | Role::Update
                if is_sent && body.is_required && is_optional(attribute) =>
            {
                details.push(format!("the API requires it on {step}"));
            }
            Role::Create | Role::Update if is_sent_anyway(message, address, attribute) => {}
            Role::Create | Role::Update if managed.sends_as_version(message.call, address) => {}
            Role::Update if !is_sent && is_returned && managed.echoes(message.call) => {}
            Role::Create | Role::Update if !is_sent && managed.may_add(&attribute.wire) => {}
            Role::Create | Role::Update if !is_sent && is_outer_sent && is_writable => {
                let verb = if body.is_required {
                    "requires"
                } else {
                    "accepts"
                };
                details.push(Clause::reworded(
                    &format!("the API {verb} it on {step}, but the provider does not send it"),
                    &format!("not sent, although the {step} {verb} it"),
                ));
            }
            Role::Read
                if is_returned && !is_computed && is_missing() && !is_read_elsewhere(sightings) =>
            {
                details.push("not documented in the read's response".to_owned());
            }
            Role::Read
                if attribute.returned == Returned::Never
                    && body.schemas.iter().any(|schema| !schema.write_only) =>
            {
                details.push(Clause::reworded(
                    "the read's response documents it",
                    "the read returns it",
                ));
            }
            _ => {}
        }
    }
    details
}

fn is_unsupplied_key(
    managed: Managed<'_>,
    address: &str,
    attribute: &Attribute,
    sightings: &[Sighting<'_>],
) -> bool {
    let resource = managed.resource;
    let is_key = attribute.presence == Presence::Computed
        && resource.import.iter().any(|key| key == address);
    let mut responses = sightings
        .iter()
        .filter(|sighting| !sighting.message.role.is_request());
    is_key
        && resource.operations.create.told.is_none()
        && responses.all(|sighting| !sighting.body.exists())
}

pub fn is_optional(attribute: &Attribute) -> bool {
    matches!(
        attribute.presence,
        Presence::Optional | Presence::OptionalComputed
    ) && attribute.default.is_none()
}

fn is_sent_by(role: Role, attribute: &Attribute) -> bool {
    match attribute.sent {
        _ if attribute.presence == Presence::Computed => false,
        Sent::Always => true,
        Sent::OnCreate => role == Role::Create,
        Sent::OnUpdate => role == Role::Update,
        Sent::Never => false,
    }
}

/// Whether the request has the server's value, or names the attribute in its template.
fn is_sent_anyway(message: &Message<'_>, address: &str, attribute: &Attribute) -> bool {
    let is_sent_back =
        attribute.is(Fact::Repeated) || attribute.is(Fact::Echoed) || attribute.handling.sent_back;
    let mut named = message
        .call
        .inputs()
        .chain(message.call.always.iter().map(String::as_str));
    message.role == Role::Update && is_sent_back || named.any(|name| name == address)
}

fn is_read_elsewhere(sightings: &[Sighting<'_>]) -> bool {
    sightings
        .iter()
        .any(|sighting| sighting.message.role == Role::FurtherRead && sighting.body.exists())
}

/// Whether the message lists the properties of the object around the attribute.
fn is_described_around(
    api: &Api,
    message: &Message<'_>,
    address: &str,
    chain: &[&Attribute],
) -> bool {
    let object = match &chain[..chain.len() - 1] {
        [] => message.object.clone(),
        outer @ [.., parent] => message
            .locate(api, address, outer)
            .inside(api, &parent.kind),
    };
    object.exists() && !object.is_free_form()
}

/// The values of a response, unless the row has them as its validator. The only value of a secret is the secret.
fn returned_values(
    attribute: &Attribute,
    is_secret: bool,
    sightings: &[Sighting<'_>],
) -> Option<String> {
    let responses = sightings
        .iter()
        .filter(|sighting| !sighting.message.role.is_request());
    let mut values =
        BTreeSet::from_iter(responses.flat_map(|sighting| bodies::values(&sighting.body)));
    if is_secret && values.len() == 1 {
        return None;
    }
    if let Some(names) = attribute.value_names() {
        // The row shows the table.
        values.retain(|value| names.name_of(value) == value.as_str() && !names.has_name(value));
    }
    let mut verb = "the API returns one of";
    for validator in &attribute.validators {
        if let Validator::OneOf(allowed) = validator
            && attribute.presence != Presence::Computed
        {
            values.retain(|value| !allowed.contains(value));
            verb = "the API may also return";
        }
    }
    let is_news = !values.is_empty() && attribute.presence != Presence::Constant;
    is_news.then(|| format!("{verb} {}", first_words(values, MOST_VALUES)))
}

/// Collects the quotes of one row.
pub struct Quotes<'a> {
    pub row: &'a mut Row,
    pub limit: usize,
    /// A text that only repeats these is shown only in a full sheet.
    pub names: [String; 3],
}

impl Quotes<'_> {
    pub fn add_schema(&mut self, api: &Api, source: &str, schema: &Schema) {
        let text = if schema.description.is_empty() {
            &schema.title
        } else {
            &schema.description
        };
        self.add_description(source, text);
        if let Some(element) = schema.element().map(|element| api.schema(element))
            && element.properties().is_empty()
        {
            self.add_description("elements", &element.description);
        }
        if let Some(example) = schema
            .example
            .as_ref()
            .filter(|example| examples::is_telling(schema, example))
        {
            self.row
                .add_quote(Quote::value("example", &examples::spelled(example)));
        }
        let mut keywords = Vec::new();
        if schema.deprecated {
            keywords.push("deprecated: true".to_owned());
        }
        if schema.write_only {
            keywords.push("writeOnly: true".to_owned());
        }
        if schema.format == "password" {
            keywords.push("format: password".to_owned());
        }
        let extensions = schema
            .extensions
            .iter()
            .filter(|(name, value)| speaks_of_value(name, value));
        keywords.extend(
            extensions.map(|(name, value)| format!("{}: {}", word(name), examples::spelled(value))),
        );
        if !keywords.is_empty() {
            self.row.add_quote(Quote {
                source: String::new(),
                sentences: keywords
                    .iter()
                    .map(|keyword| gen_lower::report::one_line(keyword))
                    .collect(),
                limit: self.limit,
            });
        }
    }

    /// The first description needs no source.
    pub fn add_description(&mut self, source: &str, text: &str) {
        let is_first = self.row.quotes.iter().all(|quote| quote.limit == 0);
        let source = if is_first { "" } else { source };
        self.row.add_prose(
            source,
            text,
            self.limit,
            &self.names.each_ref().map(String::as_str),
        );
    }
}

/// Most extensions only guide a code generator, by a position, a class or a name.
fn speaks_of_value(name: &str, value: &Tree) -> bool {
    const FOR_TOOLS: &str = "class codegen enum example go java json name nullable omitempty order position ref struct \
        resource summary tag title type variant varname";
    let is_for_tools = prose::words(name)
        .iter()
        .any(|word| tfsdk_conventions::is_listed(word, FOR_TOOLS));
    !is_for_tools && !matches!(value, Tree::Null | Tree::Number(_))
}
