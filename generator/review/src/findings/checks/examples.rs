//! Do the document's own examples fit? A request's must be expressible as arguments, and a response's readable. An
//! example can be wrong too, so the schema decides which of the two is at fault.

use super::words;
use crate::audit::finding::listed;
use crate::audit::subject::{Step, Subject, pointer};
use crate::audit::{Finding, Kind, Repair};
use crate::fit::body::{Body, is_sent};
use crate::fit::{Role, is_described};
use crate::model::{self, Attribute, AttributeMap, Literal, Presence};
use crate::openapi::Api;
use crate::source::Tree;
use std::collections::BTreeMap;
use tfsdk_conventions::PropertyPath;
use tfsdk_conventions::suggestion::Value;

pub fn check(subject: &Subject<'_>) -> Vec<Finding> {
    let mut found = of_request(subject);
    let reads = subject
        .steps
        .iter()
        .filter(|one| matches!(one.role, Role::Create | Role::Read));
    found.extend(reads.filter_map(|step| of_response(subject, *step)));
    found
}

/// The property paths at which an example does not fit, by the reason.
#[derive(Default)]
struct Mismatches {
    /// The schema allows the value, and no argument can send it.
    unsendable: Vec<String>,
    /// The schema has no such property.
    unknown: Vec<String>,
    /// The schema has another type there.
    mistyped: Vec<String>,
}

fn of_request(subject: &Subject<'_>) -> Vec<Finding> {
    let create = subject.create;
    let is_plain = create.call.sends_object()
        && create.call.template().is_none()
        && create.call.content.is_none();
    let example = create
        .documented
        .body()
        .and_then(|media| subject.example(media));
    let Some((example, position)) = example.filter(|_| is_plain) else {
        return Vec::new();
    };
    let call = create.documented.call();
    let Some(object) = example.at(&pointer(&create.call.wraps)) else {
        if example.members().is_empty() {
            return Vec::new();
        }
        let message = format!(
            "the example of `{call}` lacks the envelope `{}` that its schema has and the provider sends",
            create.call.wraps
        );
        return vec![Finding::new(
            Kind::ExampleInvalid,
            "request",
            &position,
            message,
        )];
    };
    let mut mismatches = Mismatches::default();
    mismatches.object(
        subject.api,
        &subject.resource.attributes,
        &subject.sent,
        object,
        "",
    );
    let is_parameter = |path: &String| create.documented.parameter(path).is_some();
    mismatches.unsendable.retain(|path| !is_parameter(path));
    mismatches.unknown.retain(|path| !is_parameter(path));

    let mut found = Vec::new();
    if !mismatches.unsendable.is_empty() {
        let message = format!(
            "the example of `{call}` sets {} as its schema allows, but no argument can send that",
            listed(&mismatches.unsendable)
        );
        found.push(Finding::new(
            Kind::ExampleUnfit,
            "request",
            &position,
            message,
        ));
    }
    let faults = [
        (&mismatches.unknown, "which the schema lacks"),
        (&mismatches.mistyped, "with another type than the schema"),
    ];
    let faults = faults.iter().filter(|(paths, _)| !paths.is_empty());
    let faults = Vec::from_iter(faults.map(|(paths, fault)| format!("{} {fault}", listed(paths))));
    if !faults.is_empty() {
        let message = format!(
            "the example of `{call}` has {}; the provider follows the schema, and cannot send the example",
            faults.join(", and ")
        );
        found.push(Finding::new(
            Kind::ExampleInvalid,
            "request",
            &position,
            message,
        ));
    }
    found
}

impl Mismatches {
    /// The example is finite, so this ends also for a recursive schema.
    fn object(
        &mut self,
        api: &Api,
        attributes: &AttributeMap,
        body: &Body,
        example: &Tree,
        prefix: &str,
    ) {
        let all = with_variants(attributes);
        let takes_any = all
            .iter()
            .any(|one| one.whole || one.inline && !one.is_form());
        if takes_any || !is_described(body) {
            return;
        }
        let mut by_property = BTreeMap::<_, Vec<&Attribute>>::new();
        for attribute in all.into_iter().filter(|one| !one.inline) {
            by_property
                .entry(attribute.request_property())
                .or_default()
                .push(attribute);
        }
        for (name, value) in example
            .members()
            .iter()
            .filter(|(_, value)| !is_empty(value))
        {
            let path = format!("{prefix}{name}");
            let place = body.at(api, pointer("").child(name).as_str());
            let own = by_property.get(&**name).map_or(&[][..], Vec::as_slice);
            let senders = Vec::from_iter(own.iter().copied().filter(|one| is_sent(one)));
            let is_servers = words::is_servers_value(name)
                || own
                    .iter()
                    .any(|one| one.is_mapped() || one.is_conventional())
                || place
                    .schemas
                    .iter()
                    .any(|one| one.read_only || one.deprecated);
            match senders[..] {
                [] if is_servers => {}
                [] if place.exists() => self.unsendable.push(path),
                [] if own.is_empty() => self.unknown.push(path),
                [only]
                    if only.sent_at.is_empty()
                        && !PropertyPath::new(&only.wire).is_pointer()
                        && !only.is_mapped() =>
                {
                    self.value(api, &only.kind, &place, value, &path);
                }
                _ => {}
            }
        }
    }

    fn value(&mut self, api: &Api, kind: &model::Kind, place: &Body, example: &Tree, path: &str) {
        use model::Kind::{Dynamic, Json, List, Map, Object, Set};
        match (kind, example) {
            (Json | Dynamic, _) | (_, Tree::Null) | (Map(_), Tree::Object(_)) => {}
            (Object(members), Tree::Object(_)) => {
                self.object(api, members, place, example, &format!("{path}."))
            }
            (Object(members), _) if members.values().any(|one| one.whole) => {}
            (List(element) | Set(element), Tree::Array(all)) => {
                if let Some(first) = all.first() {
                    self.value(api, element, &place.elements(api), first, path);
                }
            }
            (Object(_) | List(_) | Set(_) | Map(_), _) | (_, Tree::Object(_) | Tree::Array(_)) => {
                let written = match example {
                    Tree::Object(_) => Object(Default::default()),
                    Tree::Array(_) => List(Json.into()),
                    Tree::Number(_) => model::Kind::Integer,
                    Tree::Boolean(_) => model::Kind::Boolean,
                    _ => model::Kind::String,
                };
                match place.fits(api, &written, false) {
                    true => self.unsendable.push(path.to_owned()),
                    false => self.mistyped.push(path.to_owned()),
                }
            }
            _ => {}
        }
    }
}

fn is_empty(value: &Tree) -> bool {
    match value {
        Tree::Null => true,
        Tree::Array(all) => all.is_empty(),
        Tree::Object(all) => all.is_empty(),
        _ => false,
    }
}

/// The attributes of an object, and those of its variants.
fn with_variants(attributes: &AttributeMap) -> Vec<&Attribute> {
    let mut all = Vec::from_iter(attributes.values());
    for variant in attributes
        .values()
        .filter(|one| one.is_form() && !one.whole)
    {
        all.extend(
            variant
                .kind
                .object()
                .into_iter()
                .flat_map(|members| with_variants(members)),
        );
    }
    all
}

fn of_response(subject: &Subject<'_>, step: Step<'_>) -> Option<Finding> {
    let (example, position) = subject
        .response_examples(step.documented)
        .into_iter()
        .next()?;
    let object = example.at(&pointer(&step.call.unwraps))?;
    let attributes = &subject.resource.attributes;
    let call = step.documented.call();
    if !step.call.among.is_empty() {
        return None;
    }
    // The provider finds a new id in an envelope, and then reads the object.
    let is_undocumented = |name: &str| {
        step.role == Role::Read
            && !subject
                .read
                .names(subject.api)
                .iter()
                .any(|one| one == name)
    };
    if let Some(envelope) = envelope(attributes, object).filter(|name| is_undocumented(name)) {
        let message = format!(
            "the example response of `{call}` has the object inside `{envelope}`, which the schema lacks; if the example is right, no attribute is read"
        );
        let place = pointer(&step.call.unwraps).child(envelope).to_string();
        let settings = Value::object([("unwrap", place.into()), ("undocumented", true.into())]);
        let finding = Finding::new(Kind::BodyEnvelope, step.key(), &position, message);
        return Some(finding.repaired_by([Repair::entry(step.role.key(), settings)]));
    }
    let tag = unknown_tag(attributes, object)?;
    let message = format!(
        "the `{tag}` in the example response of `{call}` is that of no variant in the schema, so the object would be read as none"
    );
    Some(Finding::new(
        Kind::ExampleInvalid,
        "response",
        &position,
        message,
    ))
}

/// The property that has the attributes, if the object itself has none of them.
fn envelope<'a>(attributes: &AttributeMap, object: &'a Tree) -> Option<&'a str> {
    let all = with_variants(attributes);
    let known = |object: &Tree| {
        let properties = all
            .iter()
            .filter(|one| !one.inline)
            .filter_map(|one| pointer(&one.wire).segments().next());
        properties.filter(|name| object.get(name).is_some()).count()
    };
    if known(object) > 0 {
        return None;
    }
    let (name, _) = object
        .members()
        .iter()
        .find(|(_, inner)| known(inner) > 1)?;
    Some(name)
}

/// The discriminator, if its value in the example selects no variant.
fn unknown_tag<'a>(attributes: &'a AttributeMap, object: &Tree) -> Option<&'a str> {
    let variants = Vec::from_iter(attributes.values().filter(|one| one.is_form()));
    let constants = |variant: &'a Attribute| {
        variant
            .kind
            .members()
            .filter(|one| one.presence == Presence::Constant)
    };
    let tag = constants(variants.first()?).next()?;
    let value = Some(Literal::String(object.get(&tag.wire)?.as_str()?.to_owned()));
    let is_other = |variant: &&'a Attribute| {
        constants(variant).any(|one| one.wire == tag.wire && one.default != value)
    };
    variants.iter().all(is_other).then_some(&tag.wire)
}
