//! What the document says of one request's operation, and the inputs of it that the provider does not send.

use super::attribute::Quotes;
use super::bodies::{self, Bodies};
use super::{Document, envelope, examples, sent, text_of};
use crate::clause::Clause;
use crate::decisions::Managed;
use crate::fit::body::Body;
use crate::row::{Label, Quote, Row, Weight};
use crate::spelling::{first_words, word};
use crate::{digest, prose};
use gen_input::openapi::{Location, Method, Operation, Parameter};
use gen_lower::infer;
use gen_lower::report::one_line;
use gen_model::model;
use gen_model::source::Position;
use serde_json::json;
use std::collections::BTreeSet;
use tfsdk_conventions::collections::OrderBy;

/// How many bytes of a description a brief sheet quotes.
pub const WRITE_LIMIT: usize = 2500;
const READ_LIMIT: usize = 500;
const INPUT_LIMIT: usize = 250;
const RESPONSE_LIMIT: usize = 200;
const BODY_LIMIT: usize = 800;
/// They add nothing to the title of an operation.
pub const EMPTY_WORDS: &str =
    "about allow api call can endpoint make manage operation request response single use you";
/// A longer summary is quoted like a description.
const LONGEST_TITLE: usize = 120;
const NO_WAIT: &str = "does not wait after create";

/// The request's row with its evidence, and then a row for each input that it does not send.
pub fn rows(
    document: &Document<'_>,
    managed: Managed<'_>,
    bodies: &Bodies<'_>,
    mut row: Row,
    call: &model::Operation,
) -> Vec<Row> {
    let operation = document.operation(call);
    if row.label == Label::Create {
        row.add_details(undeclared_wait(managed, operation));
        row.leave_unsaid(NO_WAIT);
    }
    let Some(operation) = operation else {
        row.add_details(["the document lacks this operation".to_owned()]);
        return vec![row];
    };
    let is_search = matches!(row.label, Label::List | Label::Find);
    let limit = match row.label {
        Label::List => 0,
        Label::Read | Label::Find => READ_LIMIT,
        _ => WRITE_LIMIT,
    };
    describe(operation, &mut row, limit, managed.name());
    if is_search {
        return vec![row];
    }
    let statuses = BTreeSet::from_iter(
        operation
            .responses
            .iter()
            .map(|response| response.status.as_str()),
    );
    if call.sends_object() && operation.request.is_none() {
        row.add_details(["no request body is documented".to_owned()]);
    }
    if statuses.contains("202") {
        row.add_details(["may return 202 Accepted".to_owned()]);
    }
    if matches!(row.label, Label::Create | Label::Read)
        && operation.success().is_none()
        && call.answers.is_none()
        && (row.label == Label::Create || has_read_attributes(managed))
    {
        let mut media = operation
            .responses
            .iter()
            .flat_map(|response| &response.content);
        row.add_clauses([
            match media.next().filter(|_| operation.answer().is_none()) {
                Some(media) if row.label == Label::Read => {
                    format!("expects JSON, but it returns {}", word(&media.name)).into()
                }
                _ if row.label == Label::Read => Clause::reworded(
                    "expects a JSON object, but its response body is not documented",
                    "response not documented",
                ),
                _ => Clause::reworded(
                    "its response body is not documented",
                    "response not documented",
                ),
            },
        ]);
    }
    row.schema = digest::of(json!([statuses.contains("202"), operation.deprecated]));
    add_responses(document, operation, &mut row);
    if let Some(quote) = examples::of_request(document, operation) {
        row.add_quote(quote);
    }
    let is_object_read =
        row.label == Label::Read || row.label == Label::Create && operation.success().is_none();
    if is_object_read && let Some(quote) = examples::of_response(document, operation) {
        row.add_quote(quote);
    }
    let step = row.key();
    let mut rows = vec![row];
    rows.extend(unsent_parameters(document, &step, call, operation));
    if let Some(message) = bodies.request_of(call) {
        let (object, names) = message.top_level(&managed.resource.attributes);
        let properties = object.names(document.api).into_iter();
        for name in properties.filter(|name| !names.contains(name)) {
            let exception = sent::exception(document.api, managed, bodies, call, &name);
            let row = unsent_property(document, &step, object, &name);
            rows.extend(row.map(|row| row.with_details(exception)));
        }
    } else if matches!(call.body, model::Body::None | model::Body::ByMethod) && !call.sends_object()
    {
        let object = Body::request(document.api, Some(operation), "");
        rows.extend(unsent_properties(
            document,
            &step,
            &object,
            &BTreeSet::new(),
        ));
    }
    if managed.resource.element.is_none() {
        envelope::add_unsent(document, managed, call, &mut rows);
    }
    rows
}

/// What a create without a wait does. The runtime follows the task of a 202 all the same.
fn undeclared_wait(managed: Managed<'_>, create: Option<&Operation>) -> Option<String> {
    let mut waits = managed.resource.waiting.waits.iter();
    if waits.any(|wait| wait.after.contains(&model::LifeStep::Create)) {
        return None;
    }
    let mut responses = create.into_iter().flat_map(|create| &create.responses);
    let text = if responses.any(|response| response.status.as_str() == "202") {
        "waits only if a 202 response links to a background task"
    } else {
        NO_WAIT
    };
    Some(text.to_owned())
}

/// An association is only checked for its existence.
fn has_read_attributes(managed: Managed<'_>) -> bool {
    managed
        .resource
        .attributes
        .values()
        .any(model::Attribute::is_readable)
}

/// Adds the title and the description. `noun` is what a description may repeat without saying anything.
pub fn describe(operation: &Operation, row: &mut Row, limit: usize, noun: &str) {
    if operation.summary.len() <= LONGEST_TITLE {
        row.title = one_line(&operation.summary);
    } else {
        row.add_quote(Quote::prose("", &operation.summary, limit));
    }
    let verbs = verbs(operation.method);
    if only_repeats_row(&row.title, row, operation, noun) {
        row.leave_unsaid(&operation.summary);
    }
    // Without a title, even an empty sentence is the best that there is.
    let names = if row.title.is_empty() {
        &[][..]
    } else {
        &[noun, verbs, EMPTY_WORDS]
    };
    row.add_prose("", &operation.description, limit, names);
    if let (Some(id), true) = (
        &operation.id,
        operation.summary.is_empty() && operation.description.is_empty(),
    ) {
        let detail = format!("operationId {}", word(id));
        if only_repeats_row(id, row, operation, noun) {
            row.leave_unsaid(&detail);
        }
        row.add_details([detail]);
    }
    if operation.deprecated {
        row.add_details(["deprecated".to_owned()]);
    }
}

fn verbs(method: Method) -> &'static str {
    match method {
        Method::Get => "fetch get list read retrieve return show",
        Method::Post => "create created",
        Method::Put | Method::Patch => "update updated",
        Method::Delete => "delete deleted",
    }
}

/// Whether a title or an id has only the path's words and the verb of the row's step. So "Update a pet" matters in the row
/// `create`, and beside an unused `POST`, which may do anything.
fn only_repeats_row(text: &str, row: &Row, operation: &Operation, noun: &str) -> bool {
    let verbs = match (row.label, operation.method) {
        (Label::Operation, _) => return false,
        (Label::Create, _) => verbs(Method::Post),
        (Label::Read | Label::List | Label::Find, _) => verbs(Method::Get),
        (Label::Update, _) => verbs(Method::Put),
        (Label::Destroy, _) => verbs(Method::Delete),
        (_, Method::Post) => "",
        (_, method) => verbs(method),
    };
    // gRPC's ids are such as `PetService_GetPet`.
    prose::only_repeats(
        text,
        &[&operation.path, noun, verbs, EMPTY_WORDS, "service"],
    )
}

/// The descriptions of the request body, and of the responses that can be particular to one operation.
pub fn add_responses(document: &Document<'_>, operation: &Operation, row: &mut Row) {
    /// Shorter ones are such as "The widget was not found."
    const FEWEST_WORDS: usize = 7;
    let responses = operation.position.child("responses");
    let statuses = document.read_node(&responses, |node| {
        BTreeSet::from_iter(node.members().iter().map(|(status, _)| status.to_string()))
    });
    let description = |position: &Position| {
        let text = document.read_node(position, |node| text_of(node, "description").to_owned());
        text.unwrap_or_default()
    };
    row.add_prose(
        "body",
        &description(&operation.position.child("requestBody")),
        BODY_LIMIT,
        &[EMPTY_WORDS, verbs(operation.method), &operation.path],
    );
    for status in statuses.unwrap_or_default() {
        if !status.starts_with(['2', '4'])
            || ["401", "402", "403", "406", "415", "429"].contains(&status.as_str())
        {
            continue;
        }
        let text = description(&responses.child(&status));
        let words = text.split_whitespace().count();
        let is_conflict = ["409", "412", "423"].contains(&status.as_str()) && words > 2;
        let is_short = words < FEWEST_WORDS && text.is_ascii();
        let is_general = is_short || document.is_common_response(&responses.child(&status));
        let says_little = is_general && !is_conflict;
        row.add_quote(Quote::prose(
            &word(&status),
            &text,
            if says_little { 0 } else { RESPONSE_LIMIT },
        ));
    }
}

pub fn of_task(document: &Document<'_>, mut row: Row, path: &str) -> Row {
    let key = infer::key(path.split('?').next().unwrap_or(path));
    let mut operations = document.api.operations.iter();
    let Some(operation) = operations
        .find(|operation| operation.method == Method::Get && infer::key(&operation.path) == key)
    else {
        return row;
    };
    describe(operation, &mut row, READ_LIMIT, "task");
    let task = Body::response(document.api, Some(operation), "");
    for name in task.names(document.api) {
        let values = bodies::values(&task.at(document.api, &bodies::pointer(&name)));
        if prose::words(&name)
            .iter()
            .any(|word| word == "status" || word == "state")
            && !values.is_empty()
        {
            row.schema = digest::of(json!([row.schema, values]));
            row.add_details([format!(
                "the task's {} is one of {}",
                word(&name),
                first_words(values, 16)
            )]);
        }
    }
    row
}

pub fn unsent_parameters(
    document: &Document<'_>,
    step: &str,
    call: &model::Operation,
    operation: &Operation,
) -> Vec<Row> {
    let mut parameters = Vec::from_iter(
        operation
            .parameters
            .iter()
            .filter(|parameter| !sent::has_parameter(document.model, call, parameter)),
    );
    parameters.order_by_key(|parameter| &parameter.name);
    let rows = parameters.into_iter().map(|parameter| {
        let mut row = of_parameter(document, Label::Unsent, step, parameter).tracking_evidence();
        if document.is_everywhere(&parameter.name) {
            row.weight = Weight::Minor;
        } else if operation.method == Method::Get && !parameter.required {
            row.weight = Weight::Name;
            row.quotes.iter_mut().for_each(|quote| quote.limit = 0);
        }
        row
    });
    rows.collect()
}

pub fn of_parameter(
    document: &Document<'_>,
    label: Label,
    step: &str,
    parameter: &Parameter,
) -> Row {
    let location = match parameter.location {
        Location::Path => "path",
        Location::Query => "query",
        Location::Header => "header",
        Location::Cookie => "cookie",
    };
    let name = format!("{location} {}", word(&parameter.name));
    let text = format!("{location} parameter {}", word(&parameter.name));
    let mut body = Body::of(
        parameter
            .schema
            .iter()
            .map(|schema| document.api.schema(schema)),
    );
    body.is_required = parameter.required;
    of_input(
        document,
        Row::new(label, &format!("{step} {name}"), &text),
        &body,
        &parameter.description,
    )
}

pub fn unsent_properties(
    document: &Document<'_>,
    step: &str,
    object: &Body,
    sent: &BTreeSet<String>,
) -> Vec<Row> {
    let names = object.names(document.api).into_iter();
    let unsent = names.filter(|name| !sent.contains(name));
    unsent
        .filter_map(|name| unsent_property(document, step, object, &name))
        .collect()
}

fn unsent_property(document: &Document<'_>, step: &str, object: &Body, name: &str) -> Option<Row> {
    let body = object.at(document.api, &bodies::pointer(name));
    if !body.is_required && body.schemas.iter().all(|schema| schema.read_only) {
        return None;
    }
    let name = format!("property {}", word(name));
    let row = Row::new(Label::Unsent, &format!("{step} {name}"), &name).tracking_evidence();
    Some(of_input(document, row, &body, ""))
}

/// Completes the row of a parameter or a property that has no attribute.
pub fn of_input(document: &Document<'_>, mut row: Row, body: &Body, description: &str) -> Row {
    let api = document.api;
    let types = BTreeSet::from_iter(
        body.schemas
            .iter()
            .map(|schema| bodies::type_name(api, schema)),
    );
    let values = bodies::values(body);
    let default = body
        .schemas
        .iter()
        .find_map(|schema| schema.default.as_ref().map(examples::spelled));
    row.schema = digest::of(json!([types, body.is_required, values, default]));
    let mut details = Vec::from_iter(types);
    if body.is_required {
        details.push("required".to_owned());
    }
    if body.schemas.iter().any(|schema| schema.read_only) {
        details.push("read-only".to_owned());
    }
    if !values.is_empty() {
        details.push(format!("one of {}", first_words(values, 12)));
    }
    if !tfsdk_conventions::secret::is_masked(&row.text) {
        details.extend(default.map(|default| format!("default {default}")));
    }
    if !details.is_empty() {
        row.add_details([details.join(", ")]);
    }
    let mut quotes = Quotes {
        limit: INPUT_LIMIT,
        names: [row.text.clone(), String::new(), String::new()],
        row: &mut row,
    };
    quotes.add_description("", description);
    for schema in &body.schemas {
        quotes.add_schema(api, "", schema);
    }
    row
}
