//! States one attribute's decisions in words. What holds for most attributes is left unsaid.

use super::writes::is_within;
use super::{Managed, is_secret, removal, validators};
use crate::clause::{Clause, Clauses};
use crate::spelling::{self, word, words};
use gen_model::diagnostic::harmless;
use gen_model::model::{
    Attribute, AttributeMap, Change, Equality, Fact, KeptBy, Kind, Operation, Part, PlanRule,
    Presence, Returned, Sent, Strictness, Then, Validator, Whole, WireForm,
};
use tfsdk_conventions::{fold, placeholder};

/// `list(string), required`
pub fn kind(attribute: &Attribute) -> String {
    let presence = match attribute.presence {
        Presence::Required => "required",
        Presence::Optional | Presence::OptionalComputed => "optional",
        Presence::Computed => "computed",
        Presence::Constant => "constant",
    };
    format!("{}, {presence}", type_of(attribute))
}

pub fn type_of(attribute: &Attribute) -> String {
    let variant = if attribute.is_form() { " variant" } else { "" };
    if attribute.as_map {
        return format!("map(object){variant}");
    }
    format!("{}{variant}", type_name(&attribute.kind))
}

fn type_name(kind: &Kind) -> String {
    match kind {
        Kind::String | Kind::Scalar(_) => "string".to_owned(),
        Kind::Integer => "integer".to_owned(),
        Kind::Number => "number".to_owned(),
        Kind::Boolean => "bool".to_owned(),
        Kind::Json => "JSON string".to_owned(),
        Kind::Dynamic => "dynamic".to_owned(),
        Kind::Object(_) => "object".to_owned(),
        Kind::List(element) => format!("list({})", type_name(element)),
        Kind::Set(element) => format!("set({})", type_name(element)),
        Kind::Map(element) => format!("map({})", type_name(element)),
    }
}

/// `chain` ends with the attribute. A member does not repeat what the objects around it state.
pub fn details(managed: Managed<'_>, address: &str, chain: &[&Attribute]) -> Clauses {
    let mut details = Clauses::default();
    let Some((attribute, outer)) = chain.split_last() else {
        return details;
    };
    if attribute.presence != Presence::Computed {
        details.extend(reference(managed, address));
        details.extend(removal::details(managed, address, chain));
        if replaces_by_header(managed, address, attribute) {
            details.push(
                "forces replacement unless the API returns the same object for the new value"
                    .to_owned(),
            );
        } else if !outer.iter().any(|object| object.replaces) {
            details.extend(
                replacement(attribute).or_else(|| replacement_by_version(managed, address)),
            );
        }
        let is_version = managed
            .resource
            .versions
            .values()
            .any(|name| name == address);
        if is_version || outer.iter().all(|object| object.sent == Sent::Always) {
            details.extend(sending(managed, address, attribute));
        }
        if attribute.is(Fact::ElementKey) {
            details.push("identifies its element in the collection".to_owned());
        } else if attribute.is(Fact::ReplacesElement) {
            details.push("changing it removes the element and adds it again".to_owned());
        }
        details.extend(validators::details(attribute, is_secret(chain)));
        details.extend(additions(managed, address));
    }
    if !attribute.changes_with.is_empty() {
        let arguments = attribute.changes_with.join(" or ");
        details.push(format!("changes only with {arguments}"));
    }
    let is_read = managed.resource.operations.read.is_some();
    if is_read
        && outer
            .iter()
            .all(|object| object.returned == Returned::Always)
    {
        details.extend(reading(managed, address, attribute));
    }
    details.extend(places(address, attribute));
    if is_file(managed, address, attribute) {
        details.push("the content of a file, in Base64".to_owned());
    }
    details.extend(sensitivity(attribute));
    if attribute.write_only {
        details.push("write-only".to_owned());
        let is_versioned = managed.resource.versions.contains_key(address);
        if !is_versioned && !outer.iter().any(|object| object.write_only) {
            details.push("changing or unsetting it causes no diff".to_owned());
        }
    }
    details
}

/// `refers to shelf.id`. It changes no request, so a record does not depend on it.
fn reference(managed: Managed<'_>, address: &str) -> Option<String> {
    let model = managed.model;
    let reference = model.possible_reference(managed.type_name, address)?;
    let target = format!(
        "{}.{}",
        model.without_prefix(&reference.resource),
        reference.attribute
    );
    if !reference.tentative {
        return Some(format!("refers to {target}"));
    }
    let is_own_key = managed.resource.key().is_some_and(|key| key == address);
    (!is_own_key).then(|| format!("may refer to {target}"))
}

/// The rules whose errors point at the argument, and its write-only twin.
pub fn additions(managed: Managed<'_>, address: &str) -> Vec<String> {
    let rules = managed.resource.constraints.iter();
    let own = rules.filter(|rule| rule.subject() == address);
    let mut all = Vec::from_iter(own.map(|rule| format!("the plan fails unless {}", rule.jq)));
    if managed.resource.twins.iter().any(|one| one == address) {
        let twin = tfsdk_conventions::twin::name(address);
        all.push(format!("or the write-only {twin} in its place"));
    }
    all
}

/// A value that is only suspected has the evidence, and the key that shows it.
pub fn sensitivity(attribute: &Attribute) -> Option<String> {
    match attribute.suspicion() {
        Some(because) => Some(format!("sensitive ({because})")),
        None => attribute.sensitive.then(|| "sensitive".to_owned()),
    }
}

fn is_file(managed: Managed<'_>, address: &str, attribute: &Attribute) -> bool {
    managed.requests().any(|call| {
        matches!(call.parts.get(&attribute.wire), Some(Part::File(_)))
            || matches!(&call.content, Some(Whole::Bytes(name)) if name == address)
    })
}

/// A header of the read may select another object, as a tenant does, or only describe the request.
pub fn replaces_by_header(managed: Managed<'_>, address: &str, attribute: &Attribute) -> bool {
    let reads = managed.resource.operations.read.iter();
    let mut headers = reads.flat_map(|read| read.headers.values().chain(read.cookies.values()));
    attribute.replaces
        && (attribute.sent, attribute.returned) == (Sent::Never, Returned::Never)
        && !attribute.handling.identifies
        && headers.any(|header| header.attribute().is_some_and(|name| name == address))
}

/// No plan has a write-only value, so its version stands for it.
pub fn replacement_by_version(managed: Managed<'_>, address: &str) -> Option<String> {
    let version = managed.resource.versions.get(address)?;
    let replaces =
        managed.resource.attributes.find(version)?.replaces || !managed.can_update(address);
    replaces.then(|| format!("forces replacement when {version} changes"))
}

fn replacement(attribute: &Attribute) -> Option<String> {
    if attribute.replaces {
        return Some("forces replacement".to_owned());
    }
    let any_of = |values: &[String]| match values {
        [] => "any value".to_owned(),
        values => words(values),
    };
    let changes = attribute.replaces_when.iter().map(|change| match change {
        Change::Shrinks => "shrinks".to_owned(),
        Change::Grows => "grows".to_owned(),
        Change::Set => "is set".to_owned(),
        Change::Unset => "is unset".to_owned(),
        Change::Between { from, to } => format!("goes from {} to {}", any_of(from), any_of(to)),
    });
    let changes = Vec::from_iter(changes).join(" or ");
    (!changes.is_empty()).then(|| format!("forces replacement when it {changes}"))
}

/// The follow-up requests that write it, and the main ones that have it too.
fn sending_apart(managed: Managed<'_>, address: &str, attribute: &Attribute) -> Option<String> {
    let resource = managed.resource;
    let spelled = |requests: &[&Then]| {
        let calls = requests.iter().map(|then| &then.call);
        let mut calls =
            Vec::from_iter(calls.map(|call| spelling::call(call.method.as_str(), &call.path)));
        calls.dedup();
        calls.join(" and ")
    };
    let switches = Vec::from_iter(
        resource
            .switches_at(address)
            .into_iter()
            .map(|(then, _)| then),
    );
    if !switches.is_empty() {
        return Some(format!("changed by calling {}", spelled(&switches)));
    }
    let names_it = |then: &&Then| {
        let mut names = then.carried().into_iter().chain(then.edited());
        names.any(|name| is_within(name, address))
    };
    let (of_others, own): (Vec<&Then>, Vec<&Then>) = managed
        .follow_ups_with(address)
        .filter(names_it)
        .partition(|then| then.switch().is_some());
    let is_in_main = attribute.sent != Sent::Never;
    let also = if is_in_main { "also " } else { "" };
    if !own.is_empty() {
        return Some(format!("{also}sent by {}", spelled(&own)));
    }
    let calls = spelled(&of_others);
    (!calls.is_empty())
        .then(|| format!("{also}sent with {calls} when that changes another argument"))
}

/// Whether `call` has the attribute in a parameter, a template or an envelope's key, or as its whole body.
fn takes(call: &Operation, address: &str) -> bool {
    let is_content = call
        .content
        .as_ref()
        .is_some_and(|whole| whole.attribute() == address);
    is_content
        || call.inputs().any(|input| is_within(input, address))
        || placeholder::in_pointer(&call.wraps).any(|name| name == address)
        || call.sends_object() && call.always.iter().any(|name| name == address)
}

fn sending(managed: Managed<'_>, address: &str, attribute: &Attribute) -> Option<Clause> {
    if let Some(text) = sending_apart(managed, address, attribute) {
        return Some(text.into());
    }
    let operations = &managed.resource.operations;
    let is_parameter = managed.requests().any(|call| takes(call, address));
    let is_in_update = operations.update.iter().any(|call| takes(call, address));
    match attribute.sent {
        Sent::Always => None,
        Sent::OnCreate if attribute.replaces || attribute.presence == Presence::Constant => None,
        Sent::OnCreate if is_in_update => None,
        Sent::OnUpdate if takes(&operations.create, address) => None,
        Sent::OnCreate => Some("sent only on create".to_owned().into()),
        Sent::OnUpdate => Some(Clause::reworded(
            "sent only by the update request, which also follows a create",
            "set by an update after the create",
        )),
        Sent::Never if is_parameter => None,
        Sent::Never => Some("never sent to the API".to_owned().into()),
    }
}

fn reading(managed: Managed<'_>, address: &str, attribute: &Attribute) -> Vec<String> {
    let mut details = Vec::new();
    let is_key = managed.resource.import.iter().any(|key| key == address);
    match (attribute.returned, attribute.presence) {
        (Returned::Always, _) | (_, Presence::Constant) => {}
        (Returned::Never, Presence::Computed) => {
            details.push("not updated by a refresh".to_owned())
        }
        (Returned::Never, _) if is_key => {}
        (Returned::Never, _) => details.push("drift is not detected".to_owned()),
    }
    if managed
        .resource
        .owns_listed
        .iter()
        .any(|name| name == address)
    {
        details.push("keeps elements that were added outside Terraform".to_owned());
    }
    if attribute.presence == Presence::Computed {
        return details;
    }
    details.extend(comparison(attribute));
    details.extend(canonical_forms(&managed.resource.attributes, attribute));
    if attribute.handling.strictness == Strictness::Similar {
        details.push("the server may normalise it without causing a diff".to_owned());
    }
    if !attribute.alias_of.is_empty() {
        details.push(format!("taken for an alias of {}", attribute.alias_of));
    }
    if attribute.handling.lock_version {
        details.push("taken for the object's version".to_owned());
    }
    if attribute.handling.may_default_to_true {
        details.push("may be true by default".to_owned());
    }
    if attribute.handling.kept_by == Some(KeptBy::Omission) {
        details.push("expects the server to keep an omitted secret".to_owned());
    }
    if attribute.handling.kept_by == Some(KeptBy::Mask) {
        details.push("expects the server to keep the secret when it gets its mask back".to_owned());
    }
    details
}

/// The expressions by which one of a resource's `attributes` is compared.
fn canonical_forms(attributes: &AttributeMap, attribute: &Attribute) -> Vec<String> {
    let shown = |jq: &str| {
        let words: Vec<_> = jq.split_whitespace().collect();
        harmless(&words.join(" "))
    };
    let mut details = Vec::new();
    if let Some(jq) = attribute.own_form() {
        details.push(format!("compared by {}", shown(jq)));
    }
    if let Some(jq) = attribute.joint_form() {
        let names: Vec<_> = attributes.jointly_compared().collect();
        details.push(format!("{} compared by {}", names.join(" and "), shown(jq)));
    }
    details
}

/// Which differences between the configured and the returned value are no drift.
fn comparison(attribute: &Attribute) -> Option<String> {
    Some(match &attribute.equality {
        Equality::Exact | Equality::Json => return None,
        Equality::JsonText => "compared as JSON".to_owned(),
        Equality::Subset => "JSON keys that the server adds cause no diff".to_owned(),
        Equality::CaseInsensitive => "letter case causes no diff".to_owned(),
        // The row names the format already.
        Equality::Form(form) if attribute.validators.contains(&Validator::Form(*form)) => {
            return None;
        }
        Equality::Form(form) => format!("compared as {}", validators::format_name(*form)),
        Equality::Unordered => "order causes no diff".to_owned(),
        Equality::KeyedBy(key) if attribute.as_map => {
            format!(
                "the API has a list, and each element's {} is its key",
                word(key)
            )
        }
        Equality::KeyedBy(key) | Equality::MatchedBy(key) => {
            format!("elements are matched by {}", word(key))
        }
    })
}

/// Where the API has it, if not under its own name.
fn places(address: &str, attribute: &Attribute) -> Clauses {
    let name = address.rsplit('.').next().unwrap_or(address);
    let mut details = Clauses::default();
    let is_in_body = attribute.sent != Sent::Never || attribute.returned == Returned::Always;
    let has_place =
        is_in_body && !attribute.wire.is_empty() && !attribute.inline && !attribute.whole;
    let is_sent = attribute.presence != Presence::Computed;
    if is_sent && !attribute.sent_at.is_empty() && attribute.sent_at != attribute.wire {
        let (sent, read) = (word(&attribute.sent_at), word(&attribute.wire));
        details.push(Clause::reworded(
            &format!("sent in the API property {sent}, read from {read}"),
            &format!("sent in {sent}, read from {read}"),
        ));
    } else if has_place && fold(&attribute.wire) != fold(name) {
        details.push(format!("API property {}", word(&attribute.wire)));
    }
    if let Some(names) = attribute.value_names() {
        details.push(format!("in the API {}", encoding(&names.to_form())));
        return details;
    }
    let [read, sent] = attribute.encodings();
    details.extend(sent.map(|form| format!("sent as {}", encoding(&form))));
    details.extend(read.as_ref().map(decoding));
    details
}

fn decoding(form: &WireForm) -> String {
    if let WireForm::Values(pairs) = form
        && let [(value, in_api)] = &pairs[..]
        && in_api.is_null()
    {
        return format!("a response without it means {value}");
    }
    format!("read as {}", encoding(form))
}

/// A table of values as the mapping writes it. The model stores a list of pairs.
fn encoding(form: &WireForm) -> String {
    let WireForm::Values(pairs) = form else {
        return form.to_string();
    };
    let entries = pairs
        .iter()
        .map(|(configured, in_api)| format!("{configured}: {in_api}"));
    format!("{{{}}}", Vec::from_iter(entries).join(", "))
}

/// The decisions that [`details`] leaves unsaid, so that a change of one can be shown.
pub fn fine_print(chain: &[&Attribute]) -> Vec<String> {
    let Some((attribute, outer)) = chain.split_last() else {
        return Vec::new();
    };
    let mut details = Vec::new();
    if outer.iter().any(|object| object.replaces) {
        details.extend(replacement(attribute));
    }
    if attribute.plan == PlanRule::ChangesOnUpdate && attribute.changes_with.is_empty() {
        details.push("may change with each update".to_owned());
    }
    if attribute.presence != Presence::Computed {
        details.extend(match attribute.sent {
            Sent::Always => None,
            Sent::OnCreate => Some("not in the update request".to_owned()),
            Sent::OnUpdate => Some("not in the create request".to_owned()),
            Sent::Never => Some("in the body of neither create nor update".to_owned()),
        });
    }
    if attribute.returned == Returned::Never {
        details.push("a refresh does not set it".to_owned());
    }
    let handling = attribute.handling;
    let facts = [
        (handling.identifies, "identifies the object in requests"),
        (handling.maybe_returned, "read if a response has it"),
        (
            handling.survives_renames,
            "stays the same when the object is renamed",
        ),
        (handling.keeps_imported, "keeps an imported value"),
        (
            handling.keeps_unconfigured,
            "keeps a value that was never set",
        ),
        (
            handling.starts_null,
            "null in a new element unless it is set",
        ),
        (handling.strictness == Strictness::Exact, "compared exactly"),
    ];
    let facts = facts.into_iter().filter(|(holds, _)| *holds);
    details.extend(facts.map(|(_, text)| text.to_owned()));
    details.extend(validators::fine_print(attribute));
    details
}
