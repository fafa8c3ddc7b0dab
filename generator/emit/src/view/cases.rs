//! Computes `tests/cases.yaml`: for each resource, the values with which `tfsdk-acceptance` creates, updates, imports
//! and destroys it against the mock server.

mod attribute;
mod checks;
mod constraints;
mod elements;
mod ids;
mod reset;
mod sweep;
mod twins;

pub use attribute::{attribute_case, attribute_cases};
pub use checks::{checks, never_read, removal};

use super::examples::sample::{self, Sample};
use super::name;
use crate::model::{
    AttributeMap, Authentication, Body, Fact, Flow, Kind, Literal, Nesting, OnDestroy, Operation,
    Presence, Provider, Resource, Returned, Sent,
};
use serde::Serialize;
use serde_json::{Value as Json, json};
use std::collections::BTreeSet;
use tfsdk_cases::{Case, Cases, MOCK_URL, Step, Values};
use tfsdk_conventions::collections::{IntoMap, OrderBy};
use tfsdk_conventions::placeholder::{self, Side};

/// The number of cases that also run with the real Terraform by default; each takes seconds.
const WITH_TERRAFORM: usize = 3;

/// `tests/lifecycle.rs`
#[derive(Debug, Serialize)]
pub struct LifecycleView {
    package: String,
}

pub fn lifecycle(provider: &Provider) -> LifecycleView {
    LifecycleView {
        package: name::package(&provider.name),
    }
}

pub fn cases(provider: &Provider) -> Cases {
    let parents = crate::model::reference::Parents::listed(provider);
    let resources = provider.resources.iter().map(|(name, resource)| {
        (
            name.clone(),
            Case {
                sweep: sweep::listing(&parents, name, resource),
                ..case(resource)
            },
        )
    });
    let mut cases = Cases {
        provider: provider_block(provider),
        resources: resources.into_map(),
    };
    let mut ranked: Vec<_> = cases
        .resources
        .values_mut()
        .filter(|case| case.skip.is_none())
        .collect();
    ranked.order_by_key(|case| {
        (
            case.update.is_empty(),
            case.not_applicable.len(),
            std::cmp::Reverse(case.create.len()),
        )
    });
    for case in ranked.into_iter().take(WITH_TERRAFORM) {
        case.terraform = true;
    }
    cases
}

/// The provider block of the tests: points every URL at the mock, and supplies dummy credentials.
fn provider_block(provider: &Provider) -> Values {
    let addresses = provider
        .servers
        .keys()
        .map(String::as_str)
        .chain(["endpoint"]);
    let mut provider_block: Values = addresses
        .map(|name| (name.to_owned(), MOCK_URL.into()))
        .into_map();
    for (name, variable) in provider
        .variables
        .iter()
        .filter(|(_, one)| one.default.is_none())
    {
        provider_block.insert(
            name.clone(),
            variable
                .values
                .first()
                .map_or("test", String::as_str)
                .into(),
        );
    }
    let all = match provider.has_known_credential() {
        true => &provider.authentication[..],
        false => &[],
    };
    let needs_grant = all
        .iter()
        .all(|scheme| matches!(scheme, Authentication::Granted(_)));
    for name in provider.extensions.arguments.keys() {
        provider_block.insert(name.clone(), "dummy-credential".into());
    }
    // Skip extended schemes: the mock is not a token issuer, and a placeholder is not a private key.
    let mut extended = provider.extensions.schemes.clone();
    extended
        .retain(|_, one| one.digest || one.discovery.is_some() || one.private_key_jwt.is_some());
    for scheme in all
        .iter()
        .filter(|scheme| !extended.contains_key(scheme.name()))
    {
        let address = match scheme {
            Authentication::Granted(grant)
                if !needs_grant || matches!(grant.flow, Flow::Command | Flow::File) =>
            {
                continue;
            }
            Authentication::Granted(grant) => grant
                .address
                .as_ref()
                .map(|source| (source, &grant.default_address)),
            _ => None,
        };
        for name in scheme.attributes() {
            provider_block.insert(name.to_owned(), "dummy-credential".into());
        }
        if let Some((source, default)) = address {
            let rest = default
                .split_once("://")
                .map_or(default.as_str(), |(_, rest)| rest);
            let path = rest.find('/').map_or("/", |start| &rest[start..]);
            provider_block.insert(source.attribute.clone(), format!("{MOCK_URL}{path}").into());
        }
    }
    provider_block
}

fn case(resource: &Resource) -> Case {
    let mut case = Case {
        import: resource
            .import_formats()
            .into_iter()
            .next()
            .unwrap_or_else(|| "singleton".to_owned()),
        not_applicable: not_applicable(resource)
            .into_iter()
            .map(|(step, reason)| (step, reason.to_owned()))
            .into_map(),
        ..Case::default()
    };
    configure(resource, &mut case);
    constraints::satisfy(resource, &mut case);
    let mut unreadable: BTreeSet<String> = resource
        .owns_listed
        .iter()
        .chain(resource.versions.values())
        .cloned()
        .collect();
    let of_controllers = tfsdk_conventions::LISTS_OF_CONTROLLERS.into_iter();
    let of_controllers =
        of_controllers.filter(|address| resource.attributes.find(address).is_some());
    unreadable.extend(of_controllers.map(str::to_owned));
    collect_unreturned(
        &resource.attributes,
        &case.create.clone().into(),
        "",
        &mut unreadable,
    );
    unreadable.retain(|name| !resource.import.contains(name));
    case.not_imported = unreadable.into_iter().collect();
    if let (Some(_), Some(read)) = (&resource.element, &resource.operations.read) {
        case.given.insert(fill_path(read, &case.create), json!({}));
    }
    for (name, value) in case.create.iter_mut().chain(&mut case.update) {
        present(resource, name, value);
    }
    case
}

/// Writes the value of the top-level attribute `name` as Terraform sees it.
fn present(resource: &Resource, name: &str, value: &mut Json) {
    if let Some(attribute) = resource.attributes.get(name) {
        attribute.write_as_maps(value);
    }
    wrap_blocks(resource, name, value);
}

/// Writes the attribute at `address` as Terraform sees it: an object in a list or set block is its only element.
fn wrap_blocks(resource: &Resource, address: &str, value: &mut Json) {
    // Only blocks can contain blocks.
    let Some(nesting) = resource.state.blocks.get(address) else {
        return;
    };
    if value.is_object() && *nesting != Nesting::Single {
        *value = json!([value.take()]);
    }
    let objects = match value {
        Json::Array(elements) => elements.as_mut_slice(),
        one => std::slice::from_mut(one),
    };
    for (name, member) in objects.iter_mut().filter_map(Json::as_object_mut).flatten() {
        wrap_blocks(resource, &format!("{address}.{name}"), member);
    }
}

/// Chooses the values of the create and the update step.
fn configure(resource: &Resource, case: &mut Case) {
    let operations = &resource.operations;
    let mut attributes = AttributeMap::clone(&resource.attributes);
    for name in resource.from_provider.keys().chain(&resource.import) {
        require(&mut attributes, name);
    }
    for (name, attribute) in &mut attributes {
        if attribute.is(Fact::Needed)
            && !resource.import.contains(name)
            && matches!(
                attribute.presence,
                Presence::Optional | Presence::OptionalComputed
            )
        {
            attribute.presence = Presence::Required;
        }
    }
    ids::separate(resource, &mut attributes);
    let change = operations.update.as_ref().and_then(|update| {
        let selectable = with_fixed_selectors(resource, update, &attributes);
        reset::change_before(resource, &selectable)
    });
    if let Some(sample::Change {
        before: Json::Object(before),
        after: Json::Object(mut after),
        is_returned,
    }) = change
    {
        after.retain(|name, value| before.get(name) != Some(value));
        (case.create, case.update) = (before, after);
        if !is_returned {
            case.not_applicable.insert(
                Step::Drift,
                "responses do not show the updated value".to_owned(),
            );
        }
    } else {
        for member in sample::members(&attributes, 0) {
            match member.value.as_ref().and_then(Sample::to_json) {
                Some(value) => drop(case.create.insert(member.name, value)),
                None => case.skip = Some(format!("no valid value was found for `{}`", member.name)),
            }
        }
    }
    if !resource.protected_by.is_empty() {
        case.create
            .insert(resource.protected_by.clone(), false.into());
        case.update.remove(&resource.protected_by);
    }
}

/// An update without the object's id selects the object by the arguments that its body names, as `{"key": "{key}"}` does.
/// A new value there would find no object on the mock, so the test changes another argument.
fn with_fixed_selectors(
    resource: &Resource,
    update: &Operation,
    attributes: &AttributeMap,
) -> AttributeMap {
    let mut attributes = attributes.clone();
    let (Body::Fixed(template), Some(key)) = (&update.body, resource.key()) else {
        return attributes;
    };
    let named: Vec<&str> = placeholder::in_template(template).collect();
    let sends_key = update.path_parameters.values().any(|name| name == key)
        || update
            .arguments()
            .any(|argument| argument.attribute() == Some(key))
        || update.always.contains(key)
        || named.iter().any(|name| Side::strip(name) == key);
    if sends_key || !placeholder::has_others(template) {
        return attributes;
    }
    for (name, attribute) in &mut attributes {
        attribute.replaces |= named.contains(&name.as_str());
    }
    attributes
}

/// Makes the test configure an identifying attribute such as `metadata.name`, if a create can set it.
fn require(attributes: &mut AttributeMap, path: &str) {
    let (name, rest) = path.split_once('.').unwrap_or((path, ""));
    let Some(attribute) = attributes.get_mut(name) else {
        return;
    };
    if matches!(
        attribute.presence,
        Presence::Optional | Presence::OptionalComputed
    ) && attribute.sent != Sent::OnUpdate
    {
        attribute.presence = Presence::Required;
    }
    // An import id with such a part could not be split again.
    let is_ambiguous = |text: &str| text.is_empty() || text.contains('/');
    attribute
        .example
        .take_if(|example| matches!(example, Literal::String(text) if is_ambiguous(text)));
    match &mut attribute.kind {
        Kind::Object(members) => require(members, rest),
        _ => attribute.replaces = true,
    }
}

/// The test steps that the resource cannot run, each with the reason.
fn not_applicable(resource: &Resource) -> Vec<(Step, &'static str)> {
    let operations = &resource.operations;
    let mut steps = Vec::new();
    if operations.update.is_none() && operations.then.is_empty() {
        steps.push((Step::Update, "the resource has no update operation"));
    }
    match &operations.read {
        None => steps.extend(
            [Step::Plan, Step::Import, Step::Drift, Step::Disappears]
                .map(|step| (step, "the resource has no read operation")),
        ),
        Some(read)
            if operations.delete.is_none()
                && read.among.is_empty()
                && resource.element.is_none()
                && read.path == operations.create.path =>
        {
            steps.push((Step::Disappears, "the object always exists"));
        }
        Some(_) => {}
    }
    match resource.on_destroy {
        OnDestroy::Forget => {
            steps.push((Step::Destroy, "destroying only removes it from the state"))
        }
        OnDestroy::Error => steps.push((Step::Destroy, "the mapping forbids destroying it")),
        OnDestroy::Reset(_) => steps.push((Step::Disappears, "the object always exists")),
        OnDestroy::Delete => {}
    }
    steps
}

/// Collects the attributes that have a value in `config`, or a default, and that no response shows.
fn collect_unreturned(
    attributes: &AttributeMap,
    config: &Json,
    prefix: &str,
    found: &mut BTreeSet<String>,
) {
    for (name, attribute) in attributes {
        let value = &config[name];
        if value.is_null() && attribute.default.is_none() {
            continue;
        }
        if attribute.returned == Returned::Never {
            found.insert(format!("{prefix}{name}"));
        } else if let Some(members) = attribute.kind.object() {
            let any_key = if attribute.as_map { "*." } else { "" };
            collect_unreturned(
                members,
                value.get(0).unwrap_or(value),
                &format!("{prefix}{name}.{any_key}"),
                found,
            );
        }
    }
}

/// The operation's path, with its parameters filled from `config`.
fn fill_path(operation: &Operation, config: &Values) -> String {
    operation
        .path_parameters
        .iter()
        .fold(operation.path.clone(), |path, (parameter, name)| {
            let value = config.get(name).unwrap_or(&Json::Null);
            let text = value
                .as_str()
                .map_or_else(|| value.to_string(), str::to_owned);
            path.replace(&format!("{{{parameter}}}"), &text)
        })
}
