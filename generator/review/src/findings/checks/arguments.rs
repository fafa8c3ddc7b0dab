//! Can every argument be set, is its value the user's to choose, and is each value asked for once?

use super::words;
use crate::audit::subject::{Member, Step, Subject};
use crate::audit::{Finding, Kind, Repair};
use crate::fit::Role;
use crate::fit::body::Body;
use crate::lexicon::writes;
use crate::model::{self, Attribute, Presence, Sent};
use crate::naming::fold;
use crate::openapi::Shape;
use gen_input::mapping::keys::SettingsKey;
use tfsdk_conventions::id;
use tfsdk_conventions::suggestion::Value;

pub fn check(subject: &Subject<'_>) -> Vec<Finding> {
    let mut found = Vec::new();
    for member in &subject.members {
        if member.is_sent_argument() {
            found.extend(unsettable(subject, member));
            found.extend(assigned(subject, member));
        } else if member.attribute.presence == Presence::Required
            && member.attribute.sent == Sent::Never
        {
            found
                .extend(twice(subject, member).or_else(|| only_in_later_requests(subject, member)));
        }
    }
    found
}

/// An object whose members are all computed, although requests take a value there.
fn unsettable(subject: &Subject<'_>, member: &Member<'_>) -> Option<Finding> {
    let api = subject.api;
    let attribute = member.attribute;
    let members = attribute.kind.object()?;
    if attribute.inline
        || members.is_empty()
        || members
            .values()
            .any(|one| one.presence != Presence::Computed)
    {
        return None;
    }
    let place = member
        .in_request(api, &subject.sent)
        .inside(api, &attribute.kind);
    let takes_other = [
        model::Kind::String,
        model::Kind::Integer,
        model::Kind::List(model::Kind::Json.into()),
    ]
    .iter()
    .any(|kind| {
        place.fits(api, kind, false) && place.schemas.iter().all(|one| one.shape != Shape::Any)
    });
    if !takes_other && attribute.presence != Presence::Required {
        return None;
    }
    let address = &member.address;
    let message = format!(
        "`{}` takes a value for `{address}`, but all nested attributes of that argument are read-only",
        subject.create.documented.call()
    );
    let mut repairs = vec![Repair::rule(&[address], SettingsKey::Type, "json")];
    if !takes_other {
        repairs.insert(0, Repair::rule(&[address], SettingsKey::Type, "reference"));
    }
    let finding = Finding::new(
        Kind::ArgumentUnsettable,
        address,
        &subject.position(&place),
        message,
    );
    Some(finding.repaired_by(repairs))
}

/// A required argument whose value only the server can know.
fn assigned(subject: &Subject<'_>, member: &Member<'_>) -> Option<Finding> {
    let attribute = member.attribute;
    let is_in_path = subject
        .create
        .call
        .inputs()
        .any(|one| one == member.address);
    if attribute.presence != Presence::Required
        || !member.outer.is_empty()
        || attribute.is_mapped()
        || is_in_path
    {
        return None;
    }
    let is_shared = |body: &Body| {
        let mut schemas = subject.sent.schemas.iter().zip(&body.schemas);
        schemas.any(|(sent, read)| sent.position == read.position)
    };
    let is_shared = is_shared(&subject.read) || is_shared(&subject.created);
    let place = member.in_request(subject.api, &subject.sent);
    let is_own_id = writes::is_opaque_id(member.name)
        && subject.is_id(&member.address)
        && (member.name == "id" && attribute.kind == model::Kind::Integer || !place.is_required);
    let is_own_id =
        is_own_id || member.name == "entity_id" && !subject.read.at(subject.api, "id").exists();
    let evidence = match () {
        () if writes::says_assigned(&attribute.description) => {
            "its description says that the server assigns it"
        }
        () if is_shared
            && (is_own_id
                || member.name == "timestamp"
                    && place.schemas.iter().any(|one| one.format == "byte")
                || words::is_timestamp(member.name)) =>
        {
            "that comes from a schema which the request shares with responses"
        }
        () => return None,
    };
    let address = &member.address;
    let message = format!("`{address}` must be configured, but {evidence}");
    let position = subject.position(&member.in_request(subject.api, &subject.sent));
    let finding = Finding::new(Kind::ArgumentAssigned, address, &position, message);
    Some(finding.repaired_by([Repair::rule(&[address], SettingsKey::Computed, true)]))
}

/// A required argument that the create does not send, but returns.
fn only_in_later_requests(subject: &Subject<'_>, argument: &Member<'_>) -> Option<Finding> {
    let address = &argument.address;
    let is_used = |role| {
        subject
            .step(role)
            .is_some_and(|step| step.call.inputs().any(|one| one == address))
    };
    if is_used(Role::Create) || argument.attribute.is_mapped() || !argument.outer.is_empty() {
        return None;
    }
    let (step, parameter) = subject
        .steps
        .iter()
        .find_map(|step| Some((*step, parameter_of(*step, address)?)))?;
    let has = |body: &Body| {
        body.names(subject.api)
            .iter()
            .any(|name| fold(name) == fold(parameter) || *name == argument.attribute.wire)
    };
    if !has(&subject.created) || has(&subject.sent) || words::is_scope(parameter) {
        return None;
    }
    let message = format!(
        "`{address}` must be configured for `{}`, but the create does not take it, and returns it",
        step.documented.call()
    );
    let finding = Finding::new(
        Kind::ArgumentAssigned,
        address,
        &step.documented.position,
        message,
    );
    // A value that reads do not return would be stale in the state.
    let repair = has(&subject.read).then(|| Repair::rule(&[address], SettingsKey::Computed, true));
    Some(finding.repaired_by(repair))
}

/// A required argument that only fills a parameter, beside one for the body's property of the same name.
fn twice(subject: &Subject<'_>, argument: &Member<'_>) -> Option<Finding> {
    let address = &argument.address;
    let (step, parameter) = subject
        .steps
        .iter()
        .find_map(|step| Some((*step, parameter_of(*step, address)?)))?;
    let folded = fold(parameter);
    // The `{id}` of a parent is not the `id` of its child.
    let has_other_meaning = |step: &Step<'_>| {
        step.call
            .path_parameters
            .get(parameter)
            .is_some_and(|own| own != address)
    };
    if id::KEYS.contains(&folded.as_str()) || subject.steps.iter().any(has_other_meaning) {
        return None;
    }
    let twin = subject.members.iter().find(|one| {
        one.is_sent_argument()
            && one.is_single()
            && is_string_or_integer(one.attribute)
            && is_named(one, &folded)
            && may_be_equal(one.attribute, argument.attribute)
    })?;
    let message = format!(
        "`{address}` and `{}` ask for the same value, which `{}` takes as `{parameter}`",
        twin.address,
        step.documented.call()
    );
    let finding = Finding::new(
        Kind::ArgumentTwice,
        address,
        &step.documented.position,
        message,
    );
    Some(finding.repaired_by([filled_by(subject, address, &twin.address)]))
}

fn parameter_of<'a>(step: Step<'a>, address: &String) -> Option<&'a str> {
    let mut in_path = step.call.path_parameters.iter();
    let mut in_query = step.call.query.iter();
    let in_path = in_path
        .find(|(_, own)| *own == address)
        .map(|(name, _)| name);
    let in_query = in_query.find(|(_, own)| own.attribute() == Some(address));
    in_path
        .or(in_query.map(|(name, _)| name))
        .map(String::as_str)
}

/// Two enums without a common value mean different things.
fn may_be_equal(first: &Attribute, second: &Attribute) -> bool {
    let values = |attribute: &Attribute| {
        attribute
            .validators
            .iter()
            .find_map(|validator| match validator {
                model::Validator::OneOf(values) => Some(values.clone()),
                _ => None,
            })
    };
    let both = values(first).zip(values(second));
    both.is_none_or(|(first, second)| first.iter().any(|value| second.contains(value)))
}

fn is_string_or_integer(attribute: &Attribute) -> bool {
    matches!(attribute.kind, model::Kind::String | model::Kind::Integer)
}

/// Whether it is `project`, `project_id` or `project.id` for the parameter `project` or `projectId`, at the top of the
/// body or in a required object there.
fn is_named(member: &Member<'_>, parameter: &str) -> bool {
    let path = member.chain().flat_map(Attribute::request_path);
    let mut path = Vec::from_iter(path.map(|step| fold(&step)));
    let is_reference = path.len() > 1 && path.pop_if(|last| last == "id").is_some();
    let is_named = |name: &str| {
        name == parameter || is_reference && parameter.strip_suffix("id") == Some(name)
    };
    match &path[..] {
        [name] => is_named(name),
        [_, name] => {
            is_named(name)
                && member
                    .chain()
                    .next()
                    .is_some_and(|one| one.presence == Presence::Required)
        }
        _ => false,
    }
}

/// Fills each parameter of the attribute `address` with `twin`.
fn filled_by(subject: &Subject<'_>, address: &String, twin: &str) -> Repair {
    let placeholder = format!("{{{twin}}}");
    let settings = subject.steps.iter().filter_map(|step| {
        let parameter = parameter_of(*step, address)?;
        let is_search = step.role == Role::Read && !step.call.among.is_empty();
        let setting = if step.call.path_parameters.contains_key(parameter) {
            let call = step
                .documented
                .call()
                .replace(&format!("{{{parameter}}}"), &placeholder);
            (if is_search { "list" } else { "call" }, call.into())
        } else {
            (
                "query",
                Value::object([(parameter, placeholder.as_str().into())]),
            )
        };
        Some((step.key().to_owned(), Value::object([setting])))
    });
    Repair::Entry(settings.collect())
}
