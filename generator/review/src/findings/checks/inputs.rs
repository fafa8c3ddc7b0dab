//! Is every required input sent, for each variant and each operation, and in the type that the document takes?

use super::words;
use crate::audit::finding::listed;
use crate::audit::subject::{Member, Step, Subject};
use crate::audit::{Finding, Kind, Repair};
use crate::fit::body::{Body, is_sent};
use crate::fit::{Check, Fault, Misfit, Role, is_described, requirements};
use crate::lexicon::writes;
use crate::model::{self, Attribute, Fact, Presence};
use crate::naming::fold;
use crate::openapi::{Location, Property, Shape};
use gen_input::mapping::keys::{ResourceKey, SettingsKey};
use tfsdk_conventions::id;
use tfsdk_conventions::suggestion::Value;

pub fn check(subject: &Subject<'_>) -> Vec<Finding> {
    // A hook may add anything to a request.
    if !subject.resource.hooks.is_empty() {
        return Vec::new();
    }
    let mut found = Vec::new();
    for step in &subject.steps {
        let misfits = misfits(subject, *step);
        found.extend(
            misfits
                .iter()
                .filter_map(|one| of_misfit(subject, *step, one)),
        );
        found.extend(unsent_body(subject, *step));
        found.extend(list_body(subject, *step));
        found.extend(undescribed(subject, *step));
    }
    found.extend(
        subject
            .step(Role::Update)
            .into_iter()
            .flat_map(|update| optional_in_update(subject, update)),
    );
    found.extend(read_only_tags(subject));
    found.extend(
        values_in_query(subject)
            .or_else(|| without_values(subject))
            .or_else(|| without_bodies(subject)),
    );
    found
}

fn misfits(subject: &Subject<'_>, step: Step<'_>) -> Vec<Misfit> {
    let attributes = &subject.resource.attributes;
    let mut check = Check {
        api: subject.api,
        attributes,
        former: attributes,
        inferred: None,
        role: step.role,
        found: Vec::new(),
    };
    check.request(step.call, &step.request(subject.api));
    check.found
}

fn of_misfit(subject: &Subject<'_>, step: Step<'_>, misfit: &Misfit) -> Option<Finding> {
    let call = step.documented.call();
    let position = &step.documented.position;
    let address = &misfit.address;
    let member = subject.member(address);
    if member.is_some_and(|one| one.chain().any(Attribute::is_mapped)) {
        return None;
    }
    let path = misfit.place.trim_start_matches('/').replace('/', ".");
    match &misfit.fault {
        Fault::Lacks(property, _) => lacking(subject, step, misfit, property, &path),
        Fault::Optional if step.role == Role::Create => {
            let member = member.filter(|one| one.outer.iter().all(|outer| !outer.inline))?;
            if member
                .attribute
                .validators
                .iter()
                .any(|one| one.is_relation())
                || subject.resource.from_provider.contains_key(address)
                || is_assigned(member.name, &member.attribute.description)
            {
                return None;
            }
            let message = format!("`{call}` requires `{path}`, but `{address}` is optional");
            let finding = Finding::new(Kind::InputOptional, address, position, message);
            Some(finding.repaired_by([Repair::rule(&[address], SettingsKey::Required, true)]))
        }
        // Servers mostly convert one scalar to another.
        Fault::Refused if member.is_some_and(|one| has_other_structure(subject, step, one)) => {
            let message = format!(
                "`{call}` takes another type for `{path}` than the argument `{address}` has"
            );
            Some(Finding::new(Kind::BodyType, address, position, message))
        }
        _ => None,
    }
}

/// Whether one of the argument and its property is a list, an object or a scalar, and the other is not.
fn has_other_structure(subject: &Subject<'_>, step: Step<'_>, member: &Member<'_>) -> bool {
    let place = member.in_request(subject.api, &step.request(subject.api));
    let is_plain = !member.attribute.sent_at.contains(['*', '{'])
        && !member.attribute.wire.contains(['*', '{']);
    let differs = |shape: &Shape| match (&member.attribute.kind, shape) {
        (_, Shape::Any | Shape::Union(_)) | (model::Kind::Json | model::Kind::Dynamic, _) => false,
        (model::Kind::List(_) | model::Kind::Set(_), shape) => !matches!(shape, Shape::Array(_)),
        (model::Kind::Map(_) | model::Kind::Object(_), shape) => !matches!(shape, Shape::Object(_)),
        (_, shape) => matches!(shape, Shape::Array(_) | Shape::Object(_)),
    };
    is_plain && place.exists() && place.schemas.iter().all(|one| differs(&one.shape))
}

/// A schema that requests share with responses also requires the server's own values.
fn is_assigned(name: &str, description: &str) -> bool {
    words::is_servers_value(name) || writes::says_assigned(description)
}

fn lacking(
    subject: &Subject<'_>,
    step: Step<'_>,
    misfit: &Misfit,
    property: &str,
    path: &str,
) -> Option<Finding> {
    let api = subject.api;
    let schema = step.request(api).at(api, &misfit.place);
    let description = schema.schemas.first().map_or("", |one| &one.description);
    // By the time of an update, the server's values are known.
    if step.role == Role::Create && is_assigned(property, description) {
        return None;
    }
    if super::effects::may_add(subject, property) {
        return None;
    }
    let is_beside =
        |address: &str| address.rsplit_once('.').map_or("", |(outer, _)| outer) == misfit.address;
    let mut members = subject.members.iter();
    let own =
        members.find(|one| is_beside(&one.address) && one.attribute.request_property() == property);
    if own.is_some_and(|one| {
        one.attribute.is_mapped() || step.role == Role::Update && is_sent_back(one.attribute)
    }) {
        return None;
    }
    if own.is_some_and(|own| is_version(subject, step.call, &own.address)) {
        return None;
    }
    let message = format!(
        "`{}` requires `{path}`, which is never sent",
        step.documented.call()
    );
    let repair = own
        .filter(|one| one.attribute.presence == Presence::Computed && step.role == Role::Create)
        .map(|one| Repair::configured(&one.address));
    Some(
        Finding::new(Kind::InputUnsent, path, &step.documented.position, message)
            .repaired_by(repair),
    )
}

/// Whether `etag` puts it into `call`, which is the update or the same operation as a singleton's create.
fn is_version(subject: &Subject<'_>, call: &model::Operation, address: &str) -> bool {
    subject.resource.operations.update.iter().any(|update| {
        update.call() == call.call()
            && matches!(&update.if_match, Some(model::IfMatch::Field(name)) if name == address)
    })
}

/// Whether updates have the value that was read.
fn is_sent_back(attribute: &Attribute) -> bool {
    attribute.is(Fact::Repeated) || attribute.is(Fact::Echoed)
}

/// The schema requires a property that it does not describe, so no attribute sends it.
fn undescribed(subject: &Subject<'_>, step: Step<'_>) -> Option<Finding> {
    let body = step.request(subject.api);
    let schema = body.schemas.first()?;
    let Shape::Object(object) = &schema.shape else {
        return None;
    };
    if !step.call.sends_full_object()
        || step.call.template().is_some()
        || object.choice.is_some()
        || !is_described(&body)
    {
        return None;
    }
    let is_unknown = |name: &&String| {
        let mut attributes = subject.resource.attributes.values();
        schema.property(name).is_none()
            && !words::is_servers_value(name)
            && !attributes.any(|one| is_sent(one) && one.request_property() == **name)
    };
    let names = Vec::from_iter(object.required.iter().filter(is_unknown));
    let first = names.first()?;
    let message = format!(
        "`{}` requires {}, which its schema does not describe and which is never sent",
        step.documented.call(),
        listed(&names)
    );
    Some(Finding::new(
        Kind::InputUnsent,
        first,
        &subject.position(&body),
        message,
    ))
}

/// Arguments that the update requires, and that have no value unless they are configured.
fn optional_in_update(subject: &Subject<'_>, update: Step<'_>) -> Vec<Finding> {
    let variants = requirements::of(subject.api, &update.request(subject.api));
    if variants.is_empty() || !update.call.sends_full_object() {
        return Vec::new();
    }
    let unset = subject.members.iter().filter(|one| {
        let attribute = one.attribute;
        one.outer.is_empty()
            && one.is_sent_argument()
            && attribute.presence == Presence::Optional
            && attribute.default.is_none()
            && !attribute.inline
            && !attribute.is_mapped()
            && attribute.request_path().len() == 1
            && variants
                .iter()
                .all(|variant| variant.needs_value(&attribute.request_property()))
    });
    let findings = unset.map(|one| {
        let message = format!(
            "`{}` requires `{}`, but `{}` is optional, so an update without it is refused",
            update.documented.call(),
            one.attribute.request_property(),
            one.address
        );
        let finding = Finding::new(
            Kind::InputOptional,
            &one.address,
            &update.documented.position,
            message,
        );
        finding.repaired_by([Repair::rule(&[&one.address], SettingsKey::Required, true)])
    });
    findings.collect()
}

/// The operation needs a body, and the request has none.
fn unsent_body(subject: &Subject<'_>, step: Step<'_>) -> Option<Finding> {
    let has_body = step.call.sends_object()
        || step.call.content.is_some()
        || matches!(step.call.body, model::Body::Only(_) | model::Body::Fixed(_));
    let request = step.documented.request.as_ref()?;
    let body = step.request(subject.api);
    if has_body || !request.required || step.role == Role::Read || !is_described(&body) {
        return None;
    }
    let variants = requirements::of(subject.api, &body);
    let required = variants.iter().map(|one| one.lacking(std::iter::empty()));
    let required = required.min_by_key(Vec::len).unwrap_or_default();
    let required = Vec::from_iter(required.into_iter().map(|(name, _)| name));
    let call = step.documented.call();
    let message = match required.is_empty() {
        true => format!("`{call}` requires a body, and none is sent"),
        false => format!(
            "`{call}` requires a body with {}, and none is sent",
            listed(&required)
        ),
    };
    let attribute_of = |property: &String| {
        let mut all = subject.resource.attributes.iter();
        let (name, _) = all.find(|(_, one)| fold(&one.wire) == fold(property))?;
        Some((property.clone(), format!("{{{name}}}").into()))
    };
    let template: Option<Vec<_>> = required.iter().map(attribute_of).collect();
    let repair = template
        .filter(|members| !members.is_empty())
        .map(|members| {
            Repair::entry(
                step.role.key(),
                Value::object([("body", Value::Object(members))]),
            )
        });
    let finding = Finding::new(
        Kind::InputUnsent,
        step.key(),
        &step.documented.position,
        message,
    );
    Some(finding.repaired_by(repair))
}

/// The operation takes a list, and the request has an object.
fn list_body(subject: &Subject<'_>, step: Step<'_>) -> Option<Finding> {
    let body = step.request(subject.api);
    let is_list = body.exists()
        && body
            .schemas
            .iter()
            .all(|one| matches!(one.shape, Shape::Array(_)));
    let is_object = step.call.sends_object()
        && step.call.content.is_none()
        && !matches!(
            step.call.body,
            model::Body::JsonPatch | model::Body::Fixed(_)
        );
    let is_whole =
        |one: &Attribute| is_sent(one) && (one.whole || one.request_property().is_empty());
    if !is_list || !is_object || subject.resource.attributes.values().any(is_whole) {
        return None;
    }
    let message = format!(
        "`{}` takes a list, and an object is sent",
        step.documented.call()
    );
    let repair = Repair::entry(step.role.key(), Value::object([("wrap", "/0".into())]));
    let finding = Finding::new(
        Kind::BodyType,
        step.key(),
        &step.documented.position,
        message,
    );
    Some(finding.repaired_by([repair]))
}

/// Whether the create has a schema of its own, in which `required` cannot be meant for responses.
fn is_only_of_request(subject: &Subject<'_>, property: &Property) -> bool {
    let has_id = |body: &Body| body.at(subject.api, "id").exists();
    has_id(&subject.read) && !has_id(&subject.sent) && !words::is_servers_value(&property.name)
}

/// A property that the create requires, although a schema that responses share calls it read-only.
fn read_only_tags(subject: &Subject<'_>) -> Vec<Finding> {
    let api = subject.api;
    let create = subject.create.documented;
    let properties = subject.sent.schemas.iter().flat_map(|one| one.properties());
    let tags = properties.filter(|property| {
        let schema = api.schema(&property.schema);
        let is_tag = schema.values.len() > 1 && words::is_tag(&property.name);
        property.required && schema.read_only && (is_tag || is_only_of_request(subject, property))
    });
    let findings = tags.filter_map(|tag| {
        let mut all = subject.resource.attributes.iter();
        let (name, attribute) = all.find(|(_, one)| one.wire == tag.name)?;
        if is_sent(attribute) {
            return None;
        }
        let message = format!(
            "`{}` requires `{}`, but it is also marked read-only and is never sent",
            create.call(),
            tag.name
        );
        let finding = Finding::new(Kind::InputUnsent, &tag.name, &create.position, message);
        Some(finding.repaired_by([Repair::configured(name)]))
    });
    findings.collect()
}

/// The create has no body, and takes the object's values as optional parameters that no argument sets.
fn values_in_query(subject: &Subject<'_>) -> Option<Finding> {
    let create = subject.create;
    if create.documented.request.is_some() {
        return None;
    }
    let is_value = |name: &str| {
        let has = |body: &Body| {
            body.names(subject.api)
                .iter()
                .any(|one| fold(one) == fold(name))
        };
        has(&subject.read) || has(&subject.created)
    };
    let unsent = create
        .documented
        .parameters_in(Location::Query)
        .filter(|one| {
            !create.call.query.contains_key(&one.name)
                && !words::is_scope(&one.name)
                && is_value(&one.name)
        });
    let names = Vec::from_iter(unsent.map(|one| one.name.as_str()));
    // A single parameter is mostly an option of the request.
    if names.len() < 2 && !names.iter().any(|name| id::TITLES.contains(name)) {
        return None;
    }
    let message = format!(
        "`{}` takes the object's {} as optional parameters, which no argument sets",
        create.documented.call(),
        listed(&names)
    );
    let finding = Finding::new(
        Kind::ArgumentUnsettable,
        "",
        &create.documented.position,
        message,
    );
    Some(finding.repaired_by([Repair::entry(ResourceKey::Parameters, Value::list(names))]))
}

/// The create sends nothing, although its objects have a name.
fn without_values(subject: &Subject<'_>) -> Option<Finding> {
    let create = subject.create;
    let is_named = id::TITLES
        .iter()
        .any(|name| subject.resource.attributes.contains_key(*name));
    let has_values = subject.arguments().next().is_some()
        || create.call.arguments().any(|one| one.attribute().is_some())
        || create.call.content.is_some();
    let is_assigned = subject.id()?.attribute.presence == Presence::Computed;
    if has_values || !is_named || !is_assigned {
        return None;
    }
    let message = format!(
        "`{}` is sent without any value, so not even the object's name can be set",
        create.documented.call()
    );
    Some(Finding::new(
        Kind::ArgumentUnsettable,
        "",
        &create.documented.position,
        message,
    ))
}

/// Neither write has a body, and their parameters are few of the values that the read does not call read-only.
fn without_bodies(subject: &Subject<'_>) -> Option<Finding> {
    let api = subject.api;
    let create = subject.create.documented;
    let update = subject.step(Role::Update)?.documented;
    if create.request.is_some() || update.request.is_some() || subject.create.call.sends_object() {
        return None;
    }
    let properties = subject.read.schemas.first()?.properties();
    let (read_only, writable): (Vec<_>, Vec<_>) = properties
        .iter()
        .partition(|one| api.schema(&one.schema).read_only);
    let unsent = writable.iter().map(|one| one.name.as_str());
    let unsent = Vec::from_iter(
        unsent.filter(|name| create.parameter(name).is_none() && !words::is_servers_value(name)),
    );
    if read_only.is_empty() || 2 * unsent.len() <= writable.len() {
        return None;
    }
    let message = format!(
        "`{}` documents no body, so nothing sets the writable {}",
        create.call(),
        listed(&unsent)
    );
    Some(Finding::new(
        Kind::ArgumentUnsettable,
        "",
        &create.position,
        message,
    ))
}
