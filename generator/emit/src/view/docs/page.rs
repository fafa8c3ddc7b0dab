//! Computes the registry pages of resources, data sources, actions and ephemeral resources.

use super::attribute::Owner;
use super::lead::plural;
use super::markdown::{Block, Links, parse, print, unformatted};
use super::prose::{code, line, own_block, quoted, series};
use super::schema::{self, Shown};
use super::{Documentation, import, timeouts, wait_note};
use crate::model::reference::Subject;
use crate::model::{self, Fact, Page};
use crate::view::PageView;
use tfsdk_conventions::control::{EXISTS, IGNORE_NOT_FOUND};
use tfsdk_conventions::default_values;

const NO_READ_NOTE: &str = "~> Terraform cannot read this resource back, so it does not detect changes or a removal made elsewhere.";
const BEHAVIOR: &str = "The [resource behavior guide](../guides/resource-behavior.md) explains what happens when you omit, change or remove an argument.\n\n";

/// The computed attribute, such as `labels_all`, that merges the entries at `address` with the provider's defaults.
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

pub fn resource(docs: &Documentation<'_>, type_name: &str, file: &str) -> PageView {
    let (provider, resource) = (docs.provider, &docs.provider.resources[type_name]);
    let mut all = timeouts::resource_attributes(resource);
    super::canonical_forms::describe(&mut all);
    all.extend(super::destroy_note::force_argument(provider, type_name));
    let rules = super::constraints::describe(resource, &mut all);
    for name in provider.extensions.defaulted(type_name) {
        let with_defaults = all_entries(resource, name);
        all.extend(with_defaults.map(|one| (default_values::all_name(name), one)));
    }
    let all = schema::mark_provider_defaults(
        schema::show_all(&all, Shown::Configured),
        &resource.from_provider,
    );
    let owner = docs.resource_owner(type_name);
    let mut schema = schema::with_blocks(&owner, &all, &resource.state.blocks);
    schema.insert_str(0, BEHAVIOR);
    let mut lead = docs.leads.resource(type_name, &docs.usage.parents);
    if schema::always_replaces(&all) {
        let sentence = format!("Changing any argument replaces the {}.", owner.noun);
        lead.push(Block::Paragraph(sentence));
    }
    lead.extend(rules.into_iter().map(Block::Paragraph));
    let mut page = PageView {
        schema,
        imports: Vec::from_iter(import::import(&owner, resource)),
        ..page(provider, type_name, file, "Resource", &lead)
    };
    page.deprecate(&resource.deprecated, "resource");
    page.descriptions.extend(
        resource
            .operations
            .read
            .is_none()
            .then(|| NO_READ_NOTE.to_owned()),
    );
    let on_destroy = super::destroy_note::note(resource);
    page.descriptions
        .extend((!on_destroy.is_empty()).then(|| on_destroy.trim().to_owned()));
    let cascades = provider.cascades(type_name);
    page.descriptions
        .extend(cascades.map(super::destroy_note::cascade_note));
    page.descriptions
        .extend(wait_note::resource(&resource.waiting));
    page.set_example(docs.usage.resource(type_name));
    with_additions(page, provider.pages.get(type_name))
}

/// The note that explains replacements where the provider does not use an update operation of the API.
pub fn unused_update(resource: &model::Resource, operations: Option<&String>) -> Option<String> {
    let doubt = resource
        .doubts
        .iter()
        .find(|one| one.is(Fact::UpdateUnused));
    let of_doubt = || Some(format!("-> With this provider, {}.", line(&doubt?.because)));
    let named = operations.map(|all| {
        let all = series(&Vec::from_iter(all.split(", ").map(code)), "or");
        format!("-> Some changes replace the object, because the provider does not call {all}.")
    });
    named.or_else(of_doubt)
}

impl<'a> Documentation<'a> {
    pub(super) fn resource_owner(&'a self, type_name: &'a str) -> Owner<'a> {
        let subject = Subject::of_resource(type_name, &self.provider.resources[type_name]);
        self.owner(&subject, self.leads.noun(type_name))
    }

    fn owner(&'a self, subject: &Subject<'a>, noun: String) -> Owner<'a> {
        Owner {
            docs: self,
            type_name: subject.type_name,
            noun,
            root: "",
            operation: subject.operation,
            page: subject.type_name,
        }
    }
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
    fn set_example(&mut self, example: String) {
        self.fence = super::fence::around(&example);
        self.example = example;
    }

    /// Begins the page with a warning, unless `message` is empty.
    fn deprecate(&mut self, message: &str, kind: &str) {
        let note = match message {
            "" => return,
            Page::DEPRECATED => format!("This {kind} is deprecated."),
            message => line(message),
        };
        self.descriptions
            .insert(0, format!("~> **Deprecated** {note}"));
    }
}

pub fn data_source(docs: &Documentation<'_>, type_name: &str, file: &str) -> PageView {
    let (provider, source) = (docs.provider, &docs.provider.data_sources[type_name]);
    let subject = Subject::of_data_source(type_name, source);
    let mut owner = docs.owner(&subject, docs.leads.source_noun(type_name, source));
    owner.type_name = docs
        .leads
        .resource_of(type_name, source)
        .unwrap_or(type_name);
    let mut all = schema::show_all(&source.arguments, Shown::Configured);
    let mut list = result_list(source, &owner.noun);
    if let Some(value) = source.single_value() {
        list.kind = model::Kind::List(Box::new(value.kind.clone()));
        list.sensitive = value.sensitive;
        list.description.clone_from(&value.description);
    }
    let controls = not_found_attributes(source);
    all.extend((controls.iter()).map(|(name, one)| (*name, (one, Shown::Configured))));
    let maps = complete_maps(source);
    for (name, map) in &maps {
        all.insert(name, (map, Shown::ReadOnly));
    }
    match &source.lookup {
        model::Lookup::One => {
            for (name, attribute) in schema::show_all(&source.attributes, Shown::ReadOnly) {
                all.entry(name).or_insert(attribute);
            }
        }
        model::Lookup::Many(name) => {
            all.insert(name, (&list, Shown::ReadOnly));
            owner.root = name;
        }
    }
    let lead = docs
        .leads
        .data_source(type_name, source, &docs.usage.parents);
    let mut page = PageView {
        schema: schema::text(&owner, &all),
        ..page(provider, type_name, file, "Data Source", &lead)
    };
    page.set_example(docs.usage.data_source(type_name));
    let alone = !provider.resources.contains_key(type_name);
    with_additions(page, provider.pages.get(type_name).filter(|_| alone))
}

/// The attributes in which the runtime shows all entries of a map that a lookup takes, unless the API has their names.
fn complete_maps(source: &model::DataSource) -> Vec<(String, model::Attribute)> {
    let mut maps = Vec::new();
    for sought in source.search.iter().flat_map(|search| &search.by) {
        let name = tfsdk_conventions::default_values::all_name(sought);
        let is_taken =
            source.attributes.contains_key(&name) || source.arguments.contains_key(&name);
        if let Some(map) = source.attributes.get(sought)
            && matches!(map.kind, model::Kind::Map(_))
            && !is_taken
        {
            let attribute = model::Attribute {
                kind: map.kind.clone(),
                presence: model::Presence::Computed,
                description: format!(
                    "All `{sought}` of the object, also if it is found by some of them."
                ),
                ..Default::default()
            };
            maps.push((name, attribute));
        }
    }
    maps
}

/// The attributes by which the runtime reports a missing object, unless the API has one of their names.
fn not_found_attributes(source: &model::DataSource) -> Vec<(&'static str, model::Attribute)> {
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

pub fn action(docs: &Documentation<'_>, type_name: &str, file: &str) -> PageView {
    let action = &docs.provider.actions[type_name];
    let shown = timeouts::action_arguments(action);
    let owner = docs.owner(&Subject::of_action(type_name, action), String::new());
    let lead = parse(&action.description, Links::Resolvable);
    let mut page = PageView {
        schema: schema::text(&owner, &schema::show_all(&shown, Shown::Configured)),
        ..page(docs.provider, type_name, file, "Action", &lead)
    };
    page.deprecate(&action.deprecated, "action");
    page.descriptions.extend(wait_note::action(action));
    page.set_example(docs.usage.action(type_name));
    page
}

pub fn ephemeral(docs: &Documentation<'_>, type_name: &str, file: &str) -> PageView {
    let one = &docs.provider.ephemeral[type_name];
    let all = schema::mark_provider_defaults(
        schema::show_all(&one.attributes, Shown::Configured),
        &one.from_provider,
    );
    let owner = docs.owner(&Subject::of_ephemeral(type_name, one), String::new());
    let lead = parse(&one.description, Links::Resolvable);
    let mut page = PageView {
        schema: schema::text(&owner, &all),
        ..page(docs.provider, type_name, file, "Ephemeral Resource", &lead)
    };
    page.deprecate(&one.deprecated, "ephemeral resource");
    page.set_example(docs.usage.ephemeral(type_name));
    page
}

/// The attribute in which a plural data source returns its objects.
fn result_list(source: &model::DataSource, noun: &str) -> model::Attribute {
    let element = model::Kind::Object(source.attributes.clone());
    model::Attribute {
        kind: model::Kind::List(Box::new(element)),
        presence: model::Presence::Computed,
        sent: model::Sent::Never,
        description: format!("The {} found.", plural(noun)),
        ..Default::default()
    }
}

/// The first sentence of a page as plain text, for search results.
pub fn summary(lead: &[Block]) -> String {
    let first = lead.iter().find_map(|block| match block {
        Block::Paragraph(text) => Some(text.as_str()),
        _ => None,
    });
    let text = unformatted(first.unwrap_or_default()).replace(['<', '>'], "");
    let mut ends = text.match_indices(". ").map(|(at, _)| at + 1);
    let end = ends.find(|at| text[at + 1..].starts_with(char::is_uppercase));
    quoted(&text[..end.unwrap_or(text.len())])
}

/// The parts that all pages have. `what` is the kind of type, such as "Data Source".
pub fn page(
    provider: &model::Provider,
    type_name: &str,
    file: &str,
    what: &str,
    lead: &[Block],
) -> PageView {
    let category = provider
        .pages
        .get(type_name)
        .map(|page| page.category.as_str());
    PageView {
        categories: Vec::from_iter(category.filter(|text| !text.is_empty()).map(quoted)),
        fence: "```".to_owned(),
        file: file.to_owned(),
        page_title: quoted(&format!("{type_name} {what} - {}", provider.name)),
        summary: summary(lead),
        heading: format!("{} ({what})", line(type_name)),
        descriptions: Vec::from_iter((!lead.is_empty()).then(|| print(lead))),
        example: String::new(),
        schema: String::new(),
        imports: Vec::new(),
    }
}
