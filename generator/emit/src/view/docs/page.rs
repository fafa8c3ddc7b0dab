//! Pages of the registry: what a practitioner reads.

use super::prose::{block, code, line, own_block, plain, quoted};
use super::schema::{self, Shown};
use super::{import, provider_block, timeouts, wait_note};
use crate::model;
use crate::view::examples::example;
use crate::view::{IndexView, PageView, manifest};
use std::collections::BTreeSet;
use tfsdk_conventions::control::{self, EXISTS, IGNORE_NOT_FOUND};
use tfsdk_conventions::default_values;

/// The computed attribute with the entries of the one at `address`, and the provider's defaults.
fn all_entries(resource: &model::Resource, address: &str) -> Option<model::Attribute> {
    let own = resource.attributes.find(address)?;
    let mut outer = address.match_indices('.').map(|(dot, _)| &address[..dot]);
    let is_inside_secret = outer.any(|one| {
        resource
            .attributes
            .find(one)
            .is_some_and(|one| one.sensitive)
    });
    let mut all = model::Attribute {
        kind: own.kind.clone(),
        sensitive: own.sensitive || is_inside_secret,
        presence: model::Presence::Computed,
        description: default_values::all_description(address),
        ..Default::default()
    };
    let members = all
        .kind
        .object_mut()
        .into_iter()
        .flat_map(|all| all.values_mut());
    for member in members.filter(|one| one.presence != model::Presence::Constant) {
        all.sensitive |= member.sensitive;
        member.presence = model::Presence::Computed;
    }
    Some(all)
}

/// The page of a resource.
pub fn resource(
    provider: &model::Provider,
    type_name: &str,
    file: &str,
    resource: &model::Resource,
    lead: &str,
) -> PageView {
    let mut all = timeouts::shown(resource);
    for name in provider.extensions.defaulted(type_name) {
        let with_defaults = all_entries(resource, name);
        all.extend(with_defaults.map(|one| (default_values::all_name(name), one)));
    }
    let all = schema::shelf(&all, Shown::Configured);
    let mut description = block(lead);
    if !resource.deprecated.is_empty() {
        let note = line(&resource.deprecated);
        description = format!("~> **Deprecated** {note}\n\n{description}");
    }
    description.push_str(&super::destroy_note::note(resource));
    let page = page(provider, type_name, file, "Resource", lead);
    let mut page = PageView {
        descriptions: descriptions(description.trim()),
        schema: schema::with_blocks(
            &schema::provided(all, &resource.from_provider),
            &resource.state.blocks,
        ),
        imports: Vec::from_iter(import::import(type_name, resource)),
        ..page
    };
    page.descriptions
        .extend(wait_note::resource(&resource.waiting));
    with_additions(page, provider.pages.get(type_name))
}

/// The page with the author's note.
fn with_additions(mut page: PageView, additions: Option<&model::Page>) -> PageView {
    if let Some(model::Page { note, .. }) = additions
        && !note.is_empty()
    {
        page.descriptions
            .push(format!("-> **Note** {}", own_block(note)));
    }
    page
}

impl PageView {
    /// Sets the example, in a fence that nothing in it can close.
    pub(in crate::view) fn show(&mut self, example: String) {
        self.fence = super::fence::around(&example);
        self.example = example;
    }
}

/// The page of a data source.
pub fn data_source(
    provider: &model::Provider,
    type_name: &str,
    file: &str,
    source: &model::DataSource,
    lead: &str,
) -> PageView {
    let mut all = schema::shelf(&source.arguments, Shown::Configured);
    let mut list = found(source);
    if let Some(value) = source.single_value() {
        list.kind = model::Kind::List(Box::new(value.kind.clone()));
        list.sensitive = value.sensitive;
        list.description.clone_from(&value.description);
    }
    let controls = missing_controls(source);
    all.extend((controls.iter()).map(|(name, one)| (*name, (one, Shown::Configured))));
    match &source.lookup {
        model::Lookup::One => {
            for (name, attribute) in schema::shelf(&source.attributes, Shown::Answered) {
                all.entry(name).or_insert(attribute);
            }
        }
        model::Lookup::Many(name) => {
            all.insert(name, (&list, Shown::Answered));
        }
    }
    let page = PageView {
        schema: schema::text(&all),
        ..page(provider, type_name, file, "Data Source", lead)
    };
    let alone = !provider.resources.contains_key(type_name);
    with_additions(page, provider.pages.get(type_name).filter(|_| alone))
}

/// The attributes by which the runtime reports a missing object, unless the API has one of their names.
fn missing_controls(source: &model::DataSource) -> Vec<(&'static str, model::Attribute)> {
    let controls = [
        (IGNORE_NOT_FOUND, model::Presence::Optional),
        (EXISTS, model::Presence::Computed),
    ];
    let is_taken = |name: &str| {
        let own = source.attributes.get(name);
        own.is_some_and(|one| one.presence != model::Presence::Constant)
            || source.arguments.contains_key(name)
    };
    let is_one = matches!(source.lookup, model::Lookup::One);
    if !is_one || controls.iter().any(|(one, _)| is_taken(one.name)) {
        return Vec::new();
    }
    Vec::from(controls.map(|(control, presence)| {
        let attribute = model::Attribute {
            kind: model::Kind::Boolean,
            presence,
            description: control.description.to_owned(),
            ..Default::default()
        };
        (control.name, attribute)
    }))
}

/// The page of an action.
pub fn action(
    provider: &model::Provider,
    type_name: &str,
    file: &str,
    action: &model::Action,
) -> PageView {
    let shown = timeouts::shown_in_action(action);
    let page = page(provider, type_name, file, "Action", &action.description);
    let mut descriptions = descriptions(&warned(&action.deprecated, &action.description));
    descriptions.extend(wait_note::action(action));
    PageView {
        descriptions,
        schema: schema::text(&schema::shelf(&shown, Shown::Configured)),
        ..page
    }
}

/// The page of an ephemeral resource.
pub fn ephemeral(
    provider: &model::Provider,
    type_name: &str,
    file: &str,
    one: &model::Ephemeral,
) -> PageView {
    let all = schema::shelf(&one.attributes, Shown::Configured);
    let page = page(
        provider,
        type_name,
        file,
        "Ephemeral Resource",
        &one.description,
    );
    PageView {
        descriptions: descriptions(&warned(&one.deprecated, &one.description)),
        schema: schema::text(&schema::provided(all, &one.from_provider)),
        ..page
    }
}

/// A description below a note that it should not be used any more.
fn warned(deprecated: &str, description: &str) -> String {
    let description = block(description);
    match deprecated.is_empty() {
        true => description,
        false => {
            let note = line(deprecated);
            format!("~> **Deprecated** {note}\n\n{description}")
                .trim()
                .to_owned()
        }
    }
}

/// The list of all that a data source found.
fn found(source: &model::DataSource) -> model::Attribute {
    let element = model::Kind::Object(source.attributes.clone());
    model::Attribute {
        kind: model::Kind::List(Box::new(element)),
        presence: model::Presence::Computed,
        sent: model::Sent::Never,
        description: "The objects that the API returns.".to_owned(),
        ..Default::default()
    }
}

fn descriptions(text: &str) -> Vec<String> {
    if text.is_empty() {
        Vec::new()
    } else {
        vec![text.to_owned()]
    }
}

pub fn page(
    provider: &model::Provider,
    type_name: &str,
    file: &str,
    what: &str,
    description: &str,
) -> PageView {
    let summary = description.split("\n\n").next().unwrap_or_default();
    let category = provider
        .pages
        .get(type_name)
        .map(|page| page.category.as_str());
    PageView {
        categories: Vec::from_iter(category.filter(|text| !text.is_empty()).map(quoted)),
        fence: "```".to_owned(),
        file: file.to_owned(),
        page_title: quoted(&format!("{type_name} {what} - {}", provider.name)),
        summary: quoted(&super::links::resolved(plain(summary))),
        heading: format!("{} ({what})", line(type_name)),
        descriptions: descriptions(&block(description)),
        example: String::new(),
        schema: String::new(),
        imports: Vec::new(),
    }
}

/// `` `token` (String) … ``
pub fn item(name: &str, options: &str, text: &str, environment: &str) -> String {
    let mut item = format!("{} ({options}) {text}", code(name));
    if !environment.is_empty() {
        item += &format!(" Environment variable: {}.", code(environment));
    }
    item
}

/// The page of the provider itself.
pub fn index(provider: &model::Provider) -> IndexView {
    let title = manifest::title(provider);
    let mut arguments = Vec::new();
    let mut add = |name: &str, text: &str, environment: &str| {
        arguments.push(item(name, "String", text, environment));
    };
    let endpoint = match provider.endpoint.default.as_str() {
        "" => "The base URL of the API.".to_owned(),
        path if path.starts_with('/') => format!(
            "The base URL of the API. If it has no path, {} is appended.",
            code(path)
        ),
        default => format!("The base URL of the API. Defaults to {}.", code(default)),
    };
    add("endpoint", &endpoint, &provider.endpoint.environment);
    for (name, variable) in &provider.variables {
        let mut text = match variable.description.is_empty() {
            true => "A variable in the default `endpoint`.".to_owned(),
            false => line(&variable.description),
        };
        if !variable.values.is_empty() {
            let values: Vec<_> = variable.values.iter().map(|value| code(value)).collect();
            text += &format!(" Allowed values: {}.", values.join(", "));
        }
        text += &match variable.default.as_deref() {
            Some("") => String::new(),
            Some(default) => format!(" Defaults to {}.", code(default)),
            None => " Required unless `endpoint` is set.".to_owned(),
        };
        add(name, &text, &variable.environment);
    }
    for (name, parameter) in &provider.parameters {
        let text = match parameter.description.is_empty() {
            true => format!(
                "The default for {} in resources and data sources.",
                code(name)
            ),
            false => line(&parameter.description),
        };
        add(name, &text, &parameter.environment);
    }
    for (name, server) in &provider.servers {
        let text = format!(
            "The base URL for operations that use a separate server. Defaults to {}{}.",
            code(&server.default),
            match server.default.starts_with('/') {
                true => " on the host of `endpoint`",
                false => "",
            }
        );
        add(name, &text, &server.environment);
    }
    let mut seen = BTreeSet::new();
    for argument in provider_block::credentials(provider) {
        let (name, environment) = argument.source;
        if seen.insert(name) {
            arguments.push(item(name, argument.options, &argument.text, environment));
        }
    }
    for argument in provider
        .connection
        .iter()
        .flat_map(provider_block::connection)
    {
        let (name, environment) = argument.source;
        arguments.push(item(name, argument.options, &argument.text, environment));
    }
    let mut named = BTreeSet::new();
    for (name, types) in &provider.extensions.default_values {
        if !named.insert(default_values::default_name(name)) {
            continue;
        }
        let mut own = types
            .iter()
            .filter_map(|one| provider.resources.get(one)?.attributes.find(name));
        let is_set =
            own.any(|one| !matches!(one.kind, model::Kind::Map(_)) && one.kind.object().is_none());
        let kind = if is_set {
            "Set of String"
        } else {
            "Map of String"
        };
        arguments.push(item(
            &default_values::default_name(name),
            kind,
            &default_values::default_description(name),
            "",
        ));
    }
    let settings = provider.settings();
    for control in control::of_provider(provider.refreshed_from_list().next().is_some()) {
        if settings.iter().all(|one| one.name != control.name) {
            let (text, environment) = (control.description, control.environment(&provider.name));
            arguments.push(item(control.name, control.type_name, text, &environment));
        }
    }
    let mut description = if provider.description.is_empty() {
        format!("Manages objects of {title}.")
    } else {
        provider.description.clone()
    };
    if let Some(old) = &provider.extensions.beside {
        let derived = Vec::from_iter(
            old.arguments
                .keys()
                .filter_map(|name| Some(format!("{} ", code(name.split('.').next()?)))),
        );
        arguments.retain(|line| !derived.iter().any(|start| line.starts_with(start)));
        description += &format!("\n\n{}", provider_block::of_old(old));
    }
    IndexView {
        page_title: quoted(&format!("{} Provider", provider.name)),
        summary: quoted(&super::links::resolved(plain(
            description.split("\n\n").next().unwrap_or_default(),
        ))),
        heading: format!("{} Provider", line(title)),
        description: block(&description),
        source: plain(&provider.registry),
        example: example::provider(provider),
        arguments,
    }
}
