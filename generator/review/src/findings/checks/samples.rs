//! Does the provider send a `default` that is only a sample? Some documents write their samples so, which shows in a
//! default for an id. That is one fact about the API, so all resources share the question.

use crate::audit::finding::listed;
use crate::audit::subject::{Member, Subject};
use crate::audit::{Finding, Kind, Repair};
use crate::fit::body::Body;
use crate::model::{self, Literal, Reset, Validator};
use crate::openapi::Method;
use crate::source::Tree;
use gen_input::mapping::keys::{ResourceKey, SettingsKey};
use tfsdk_conventions::suggestion::Value;

pub fn check(subject: &Subject<'_>) -> Vec<Finding> {
    let arguments = subject.members.iter().filter(|one| sends_default_text(one));
    let addresses = Vec::from_iter(arguments.clone().map(|one| one.address.as_str()));
    let known = &subject.audit.has_sample_defaults;
    if addresses.is_empty() || !*known.get_or_init(|| has_default_id(subject)) {
        return Vec::new();
    }
    let message = format!(
        "The document gives even ids a `default`, and the provider sends those of {}. Are they only samples?",
        listed(&addresses)
    );
    let settings = arguments.map(|one| (one.address.as_str(), without_default(subject, one)));
    let finding = Finding::new(
        Kind::DefaultSample,
        "",
        &subject.position(&subject.sent),
        message,
    )
    .repaired_by([Repair::entry(
        ResourceKey::Attributes,
        Value::object(settings),
    )])
    .with_outcomes(
        "the provider sends none of these defaults, and users must set those that the API requires",
        "an omitted or removed argument is set to the document's default",
    );
    vec![finding.suspected_if(true)]
}

fn without_default(subject: &Subject<'_>, argument: &Member<'_>) -> Value {
    let place = argument.in_request(subject.api, &subject.sent);
    match place.is_required {
        true => Value::object([("required", true.into())]),
        false => Value::object([("default", "server".into())]),
    }
}

/// A default among the values of an enum is no sample.
fn sends_default_text(member: &Member<'_>) -> bool {
    let attribute = member.attribute;
    let default = match attribute.effective_reset() {
        Some(Reset::To(default)) => Some(&**default),
        _ if attribute.has_mapped(SettingsKey::Default) => None,
        _ => attribute.default.as_ref(),
    };
    let mut validators = attribute.validators.iter();
    member.is_sent_argument()
        && attribute.kind == model::Kind::String
        && matches!(default, Some(Literal::String(text)) if !text.is_empty())
        && !validators.any(|one| matches!(one, Validator::OneOf(_)))
}

/// Whether some read returns an `id` with a default, which no two objects could share.
fn has_default_id(subject: &Subject<'_>) -> bool {
    let api = subject.api;
    let mut reads = api
        .operations
        .iter()
        .filter(|one| one.method == Method::Get && one.path.ends_with('}'));
    reads.any(|read| {
        let id = Body::response(api, Some(read), "").at(api, "id");
        let mut ids = id.schemas.iter().filter(|one| one.values.is_empty());
        ids.any(|id| {
            id.default
                .as_ref()
                .and_then(Tree::as_str)
                .is_some_and(|text| !text.is_empty())
        })
    })
}
