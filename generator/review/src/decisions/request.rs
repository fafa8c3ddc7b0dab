//! The row of one request: what it sends, and how its response is read.

use super::writes::has_body;
use super::{About, Decided};
use crate::row::{Cells, Label, Row};
use crate::spelling::{self, word, words};
use gen_lower::report::one_line;
use gen_model::model::{Argument, Body, IfMatch, Method, Operation, Pages, Then, Told};
use serde_json::{Value as Json, json};
use tfsdk_conventions::Template;
use tfsdk_conventions::{fold, placeholder, secret};

const ALL: &str = "all arguments";

/// `extra` has further decisions that the row states.
pub fn row<'a>(label: Label, subject: &str, call: &'a Operation, extra: Json) -> Decided<'a> {
    let mut row = Row::new(
        label,
        subject,
        &spelling::call(call.method.as_str(), &call.path),
    )
    .deciding(json!([decision(call), extra]))
    .with_details(parameters(call))
    .with_details(body(label, call))
    .with_details(response(call))
    .with_details(transport(call));
    row.cells = Cells::Request {
        method: call.method.as_str().to_owned(),
        path: one_line(&word(&call.path)),
    };
    if label == Label::Create {
        row.leave_unsaid(&format!("sends {ALL}"));
    }
    for detail in json_dialect(call) {
        row.leave_unsaid(&detail);
    }
    let filled = filled_path(call);
    if filled != call.path {
        row.add_fine_print([format!(
            "the path with attribute names is {}",
            word(&filled)
        )]);
    }
    let about = About::Request(call);
    Decided { row, about }
}

/// The details that only name a dialect of JSON, such as `application/ld+json`. That of a patch decides what a body means.
fn json_dialect(call: &Operation) -> Vec<String> {
    let is_dialect = |name: &str| name.ends_with("json") && !name.contains("patch");
    let accepted = call.headers.iter().filter(|(name, value)| {
        name.eq_ignore_ascii_case("accept")
            && matches!(value, Argument::Constant(one) if is_dialect(one))
    });
    let mut details =
        Vec::from_iter(accepted.map(|(name, value)| format!("header {}", pair(name, value))));
    details.extend(is_dialect(&call.media_type).then(|| encoding(call)));
    details
}

fn encoding(call: &Operation) -> String {
    format!("encoded as {}", word(&call.media_type))
}

/// The same for a request of `then`.
pub fn row_of_further<'a>(subject: &str, then: &'a Then, extra: Json) -> Decided<'a> {
    let row = row(Label::Then, subject, &then.without_role().call, extra).row;
    let about = About::Request(&then.call);
    Decided { row, about }
}

/// The path with the names of attributes, which do not change when the document renames a parameter.
pub fn filled_path(call: &Operation) -> String {
    Template::new(&call.path).fill(|written| {
        let (name, suffix) = written.split_at(written.find('+').unwrap_or(written.len()));
        let attribute = call.path_parameters.get(name).map_or(name, String::as_str);
        format!("{{{attribute}{suffix}}}")
    })
}

fn decision(call: &Operation) -> Json {
    let mut call = call.clone();
    call.path = filled_path(&call);
    call.path_parameters.clear();
    // The row `gone` has these.
    call.gone.clear();
    json!(call)
}

fn parameters(call: &Operation) -> Vec<String> {
    let mut details = Vec::new();
    let renamed = call
        .path_parameters
        .iter()
        .filter(|(parameter, attribute)| {
            let (parameter, attribute) = (fold(parameter), fold(attribute));
            !parameter.ends_with(&attribute) && !attribute.ends_with(&parameter)
        });
    let renamed = renamed.map(|(parameter, attribute)| {
        format!(
            "{} is filled from {attribute}",
            word(&format!("{{{parameter}}}"))
        )
    });
    let renamed = Vec::from_iter(renamed);
    if !renamed.is_empty() {
        details.push(renamed.join(", "));
    }
    let locations = [
        ("query", &call.query),
        ("header", &call.headers),
        ("cookie", &call.cookies),
    ];
    for (location, arguments) in locations {
        let pairs = arguments
            .iter()
            .map(|(name, argument)| pair(name, argument));
        if !arguments.is_empty() {
            details.push(format!("{location} {}", Vec::from_iter(pairs).join(", ")));
        }
    }
    details
}

fn pair(name: &str, argument: &Argument) -> String {
    let value = match argument {
        Argument::Attribute(attribute) | Argument::Styled { attribute, .. } => {
            format!("{{{attribute}}}")
        }
        Argument::Constant(value) => constant(name, value),
    };
    format!("{}={value}", word(name))
}

/// A constant of the mapping may be a credential.
pub fn constant(name: &str, value: &str) -> String {
    if secret::is_conceivable(name) {
        "(hidden)".to_owned()
    } else {
        word(value)
    }
}

pub fn template(text: &str) -> String {
    fn hide_secrets(value: &mut Json) {
        match value {
            Json::Array(elements) => elements.iter_mut().for_each(hide_secrets),
            Json::Object(members) => {
                for (name, member) in members {
                    let is_constant = member.as_str().is_some_and(|text| !text.starts_with('{'));
                    if is_constant && secret::is_masked(name) {
                        *member = "(hidden)".into();
                    }
                    hide_secrets(member);
                }
            }
            _ => {}
        }
    }
    let mut value = serde_json::from_str(text).unwrap_or_else(|_| Json::from(text));
    hide_secrets(&mut value);
    value.to_string()
}

/// The details of a write of an element's parent, which has `effect` in place of a body of its own.
pub fn of_parent(call: &Operation, effect: &str) -> Vec<String> {
    let effect = vec![format!("updates the parent object {effect}")];
    [parameters(call), effect, transport(call)].concat()
}

fn body(label: Label, call: &Operation) -> Vec<String> {
    let sent = match (&call.content, &call.body) {
        (Some(whole), _) => format!("{} as the whole body", whole.attribute()),
        (_, Body::None) => return Vec::new(),
        _ if !has_body(call) => return Vec::new(),
        // To a create, every argument is new.
        (_, Body::ByMethod | Body::Changed | Body::Echo) if label == Label::Create => {
            ALL.to_owned()
        }
        (_, Body::ByMethod) if call.method == Method::Patch => "the changed arguments".to_owned(),
        (_, Body::Changed) => "the changed arguments".to_owned(),
        (_, Body::ByMethod | Body::Full) => ALL.to_owned(),
        (_, Body::JsonPatch) if call.scim => "the changes as a SCIM PatchOp".to_owned(),
        (_, Body::JsonPatch) => "the changes as a JSON Patch".to_owned(),
        (_, Body::Echo) => "the object as it was read, with the changes".to_owned(),
        (_, Body::Only(names)) => words(names),
        (_, Body::Fixed(text)) => format!("the body {}", template(text)),
    };
    let mut details = vec![match call.wraps.as_str() {
        "" => format!("sends {sent}"),
        _ if call.template().is_some() => format!("sends {sent}"),
        wraps => format!("sends {sent} inside {}", word(wraps)),
    }];
    details.extend(placeholders(label, call));
    if !call.media_type.is_empty() {
        details.push(encoding(call));
    }
    if !call.always.is_empty() && call.sends_object() {
        details.push(format!("always includes {}", words(&call.always)));
    }
    if call.mask.is_some() {
        details.push("with an update mask".to_owned());
    }
    details
}

/// How the runtime fills a body template.
fn placeholders(label: Label, call: &Operation) -> Vec<String> {
    let Some(text) = call.template() else {
        return Vec::new();
    };
    let mut details = Vec::new();
    if placeholder::has_others(text) {
        let is_partial = call.method == Method::Patch && label != Label::Create;
        let which = if is_partial { "changed" } else { "other" };
        details.push(format!("{{*}} stands for all {which} arguments"));
    }
    if placeholder::in_template(text).any(|address| address != "*") {
        details.push(
            "a placeholder takes the attribute's value, changed or not, and is left out while unset"
                .to_owned(),
        );
    }
    details
}

fn response(call: &Operation) -> Vec<String> {
    let mut details = Vec::new();
    if !call.unwraps.is_empty() {
        details.push(format!(
            "takes the property {} from the response",
            word(&call.unwraps)
        ));
    }
    if let Some(whole) = &call.answers {
        details.push(format!(
            "stores the whole response in {}",
            whole.attribute()
        ));
    }
    if !call.among.is_empty() {
        let conditions = call.among.iter();
        let conditions = conditions
            .map(|(property, attribute)| format!("{} is {{{attribute}}}", word(property)));
        let conditions = Vec::from_iter(conditions).join(" and ");
        details.push(format!("picks the list element whose {conditions}"));
    }
    match call.paging.as_ref().map(|paging| &paging.pages) {
        None | Some(Pages::OnePage) if !call.among.is_empty() => {
            details.push("reads only the first page".to_owned())
        }
        None | Some(Pages::OnePage) => {}
        Some(pages) => details.push(match pages.parameter() {
            Some(parameter) => format!("reads all pages, using the parameter {}", word(parameter)),
            None => "reads all pages, following their links".to_owned(),
        }),
    }
    match &call.told {
        Some(Told::Header(name)) => {
            details.push(format!("takes the id from the header {}", word(name)))
        }
        Some(Told::Answer(pointer)) => details.push(format!(
            "takes the id from {} in the response",
            word(pointer)
        )),
        None => {}
    }
    details
}

fn transport(call: &Operation) -> Vec<String> {
    let mut details = Vec::new();
    match &call.if_match {
        Some(IfMatch::Needed) => details.push("with If-Match".to_owned()),
        Some(IfMatch::Known) => details.push("with If-Match if a read has an ETag".to_owned()),
        Some(IfMatch::Field(name)) if has_body(call) => details.push(format!(
            "includes the last known {name}, to detect conflicting changes"
        )),
        Some(IfMatch::Field(_)) | None => {}
    }
    if !call.idempotency_key.is_empty() {
        details.push(format!(
            "with a unique {} header",
            word(&call.idempotency_key)
        ));
    }
    if !call.server.is_empty() {
        details.push(format!("sent to the provider's {}", call.server));
    }
    if call.anonymous {
        details.push("without credentials".to_owned());
    }
    if !call.signing.is_empty() {
        details.push(format!("authenticated by {}", alternatives(&call.signing)));
    }
    details
}

/// `key and secret, or token`
pub fn alternatives(sets: &[Vec<String>]) -> String {
    Vec::from_iter(sets.iter().map(|set| set.join(" and "))).join(", or ")
}
