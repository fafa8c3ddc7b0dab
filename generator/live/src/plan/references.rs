//! Collects the arguments that refer to other resources, from the shared finder and the `--overrides` file, so that the
//! live test can create those objects first.

use super::values::placeholders;
use super::{TestPlan, arguments, namesakes, nested, own_parameter};
use crate::body;
use gen_emit::view::{Evidence, Parents, References, id_member, key_attribute};
use gen_model::model::{Attribute, Fact, Kind, Operation, Presence, Provider, Resource};
use serde_json::{Value as Json, json};
use std::collections::BTreeMap;
use tfsdk_conventions::Template;

/// The attribute of another resource that an argument refers to.
#[derive(Clone, Debug)]
pub struct Reference {
    pub type_name: String,
    pub attribute: String,
    /// Whether the create needs it.
    pub is_needed: bool,
    /// Whether it is a path parameter.
    pub is_parent: bool,
    /// Whether the document's paths or the overrides show its type, and not only a similar name.
    pub is_certain: bool,
    /// Whether a placeholder in the overrides gives it. All placeholders of a type share their first object.
    pub is_placeholder: bool,
    pub embedding: Embedding,
}

/// How an argument holds the key of its target.
#[derive(Clone, Debug)]
pub enum Embedding {
    /// As its value, or as the id or the natural key of a nested object.
    Direct,
    /// At this path in an entry whose other members are samples.
    Member(String),
    /// In the placeholders of this value of the overrides.
    Template(Json),
}

impl Reference {
    /// The reference of the argument at `path`, which `resource` has.
    pub(super) fn new(
        resource: &Resource,
        path: &str,
        (type_name, key): (&str, &str),
        is_certain: bool,
    ) -> Self {
        let operations = &resource.operations;
        let is_parent = operations
            .read
            .iter()
            .chain([&operations.create])
            .any(|one| fills(one, path));
        let is_required = |one: &Attribute| {
            let mut around =
                body::parents(path).filter_map(|outer| resource.attributes.find(outer));
            one.presence == Presence::Required
                && around.all(|outer| outer.presence == Presence::Required)
                || one.is(Fact::Needed)
        };
        Self {
            type_name: type_name.to_owned(),
            attribute: key.to_owned(),
            is_needed: is_parent || resource.attributes.find(path).is_some_and(is_required),
            is_parent,
            is_certain,
            is_placeholder: false,
            embedding: Embedding::Direct,
        }
    }

    /// The reference that a rule of the overrides states. Without `key`, the argument holds the target's id.
    pub fn stated(
        model: &Provider,
        resource: &Resource,
        path: &str,
        (type_name, key): (&str, Option<&str>),
    ) -> Option<Self> {
        if let Some(reference) = nested::stated(model, resource, path, (type_name, key)) {
            return Some(reference);
        }
        let address = key_address(path, resource.attributes.find(path)?);
        let (name, argument) = (
            address.rsplit('.').next()?,
            resource.attributes.find(&address)?,
        );
        let key = key.or(key_attribute(
            model.resources.get(type_name)?,
            name,
            argument,
        ))?;
        Some(Self::new(resource, path, (type_name, key), true))
    }

    fn to_parent(type_name: &str, attribute: &str) -> Self {
        Self {
            type_name: type_name.to_owned(),
            attribute: attribute.to_owned(),
            is_needed: true,
            is_parent: true,
            is_certain: true,
            is_placeholder: true,
            embedding: Embedding::Direct,
        }
    }
}

fn fills(operation: &Operation, path: &str) -> bool {
    operation.path_parameters.values().any(|one| one == path)
}

/// Where the argument has the key of its target: `site.id` for the object `site`.
fn key_address(path: &str, attribute: &Attribute) -> String {
    id_member(attribute).map_or(path.to_owned(), |member| format!("{path}.{member}"))
}

/// The value by which `argument` refers to the object that has `key` in its `state`.
pub fn referring(argument: &Attribute, state: &Json, key: &str) -> Json {
    let value = body::get(state, key);
    let one = match (argument.kind.innermost(), body::text(value)) {
        (Kind::Object(members), _) if let Some(name) = id_member(argument) => {
            json!({name: referring(&members[name], state, key)})
        }
        (Kind::Object(members), _) if !value.is_object() => nested::natural_key(members)
            .into_iter()
            .map(|name| (name, referring(&members[name], state, name)))
            .collect(),
        (Kind::String | Kind::Scalar(_), Some(text)) => text.into(),
        (Kind::Json, _) => value.to_string().into(),
        (Kind::Integer | Kind::Number, Some(text)) => text
            .parse::<i64>()
            .map_or_else(|_| state["id"].clone(), Json::from),
        _ => value.clone(),
    };
    match argument.kind {
        Kind::List(_) | Kind::Set(_) => json!([one]),
        _ => one,
    }
}

/// The indexes of one model, which all its resources share.
pub struct Finders<'a> {
    pub references: References<'a>,
    parents: Parents<'a>,
}

impl<'a> Finders<'a> {
    pub fn new(model: &'a Provider) -> Self {
        Self {
            references: References::new(model),
            parents: Parents::new(model),
        }
    }
}

/// Finds the resource's references, by argument path.
pub fn of(
    model: &Provider,
    finders: &Finders,
    type_name: &str,
    resource: &Resource,
) -> BTreeMap<String, Reference> {
    let (operations, finder) = (&resource.operations, &finders.references);
    let ancestors =
        finders
            .parents
            .ancestors(type_name, &operations.create, resource.element.is_some());
    let mut found = BTreeMap::from_iter(ancestors.iter().take(1).flat_map(|parent| {
        let all = parent.attributes.iter();
        all.map(|&(own, theirs)| {
            (
                own.to_owned(),
                Reference::to_parent(parent.type_name, theirs),
            )
        })
    }));
    let parent = found.values().next_back().cloned();
    for (path, attribute) in arguments(&resource.attributes, 1) {
        let is_own = Some(path.as_str()) == own_parameter(resource);
        if found.contains_key(body::root(&path))
            || is_own
                && !is_association(resource, &path)
                && !is_foreign_key(type_name, resource, &path)
        {
            continue;
        }
        let address = key_address(&path, attribute);
        let is_in_path = fills(&operations.create, &path);
        let candidate = finder.find(type_name, &address);
        if let Some(((target, _), evidence)) = candidate
            && !is_in_path
            && namesakes::means_omitted_type(model, (type_name, &address), target, evidence)
        {
            continue;
        }
        let reference = candidate
            .filter(|&(target, evidence)| {
                is_in_path
                    || !namesakes::is_ambiguous(model, (type_name, &address), target, evidence)
            })
            .map(|(target, evidence)| {
                Reference::new(resource, &path, target, evidence > Evidence::Name)
            })
            .or_else(|| nested::find(model, finder, type_name, &path))
            .filter(|one| one.type_name != type_name || !one.is_needed);
        // The read may have another name for the create's parent: `{owner}` for `{org}`.
        let is_alias =
            !is_own && !is_in_path && operations.read.iter().any(|read| fills(read, &path));
        let alias = parent.clone().filter(|_| is_alias);
        found.extend(reference.or(alias).map(|one| (path, one)));
    }
    found
}

/// The last word of each fixed segment of the API's paths, in the singular, and whether an id follows it.
pub fn nouns(model: &Provider) -> BTreeMap<String, bool> {
    let operations = model.resources.values().map(|one| &one.operations);
    let creates = operations
        .flat_map(|all| all.read.iter().chain([&all.create]))
        .map(|one| &one.path);
    let reads = model.data_sources.values().map(|one| &one.read.path);
    let paths = creates
        .chain(reads)
        .chain(model.skipped.iter().map(|one| &one.subject));
    let mut nouns = BTreeMap::new();
    for segments in paths.map(|path| Vec::from_iter(path.split('/').skip(1))) {
        for (at, segment) in segments
            .iter()
            .enumerate()
            .filter(|(_, one)| !one.contains('{'))
        {
            let has_id = segments
                .get(at + 1)
                .is_some_and(|next| next.starts_with('{'));
            if let Some(word) = gen_model::naming::words(segment).and_then(|mut all| all.pop()) {
                *nouns.entry(gen_model::naming::singular(&word)).or_default() |= has_id;
            }
        }
    }
    nouns
}

/// Whether the last path parameter is the id of an object from another collection.
fn is_association(resource: &Resource, own: &str) -> bool {
    let create = &resource.operations.create;
    let mut segments = create.path.trim_end_matches('/').rsplit('/');
    let is_nested =
        create.path_parameters.len() > 1 && segments.next().is_some_and(|last| last.ends_with('}'));
    let stem = own
        .trim_end_matches("_id")
        .trim_end_matches("name")
        .trim_end_matches('_');
    let has_body = arguments(&resource.attributes, 0).len() > create.path_parameters.len() + 1;
    is_nested && !stem.is_empty() && !has_body
}

/// Whether a child is addressed by the id of another type that its create sends, as a stock level is by `location_id`.
fn is_foreign_key(type_name: &str, resource: &Resource, own: &str) -> bool {
    let create = &resource.operations.create;
    own.strip_suffix("_id")
        .is_some_and(|noun| !type_name.ends_with(noun))
        && !create.path_parameters.is_empty()
        && !fills(create, own)
}

/// References in placeholders such as `{acme_project.id}`. The key is the attribute if the placeholder is its only
/// value, and else the placeholder.
pub fn in_overrides(
    overrides: &Json,
    is_known: impl Fn(&str) -> bool,
) -> BTreeMap<String, Reference> {
    let reference = |text: &str| {
        let (type_name, attribute) = text.split_once('.')?;
        is_known(type_name).then(|| Reference::to_parent(type_name, attribute))
    };
    let whole = overrides["create"]
        .as_object()
        .into_iter()
        .flatten()
        .filter(|(name, _)| overrides["update"][name].is_null())
        .filter_map(|(name, value)| {
            let text = value
                .as_str()
                .or(value[0].as_str().filter(|_| value[1].is_null()))?;
            let inside = Template::new(text).as_parameter()?;
            Some((name.clone(), reference(inside)?))
        });
    let text = overrides.to_string();
    let embedded =
        placeholders(&text).filter_map(|one| Some((format!("{{{one}}}"), reference(one)?)));
    whole.chain(embedded).collect()
}

/// Lets the update point at a second object where the overrides give it no other placeholder than the create.
pub fn vary_placeholders(plan: &mut TestPlan) {
    let given = plan.overrides["create"].as_object().cloned();
    for (path, value) in given.unwrap_or_default() {
        let has_other = plan.overrides["update"]
            .get(&path)
            .is_some_and(|update| *update != value);
        if has_other || !plan.is_updated(&path) || plan.is_key(&path) {
            continue;
        }
        let Some(reference) = placeholder_reference(plan, &path, value) else {
            continue;
        };
        if let Some(Json::Object(update)) = plan.overrides.get_mut("update") {
            update.remove(&path);
        }
        plan.references.insert(path, reference);
    }
}

/// The reference for a value whose placeholders all name one type.
fn placeholder_reference(plan: &TestPlan, path: &str, value: Json) -> Option<Reference> {
    let texts = body::texts(&value);
    let names = Vec::from_iter(
        texts
            .iter()
            .flat_map(|text| placeholders(text))
            .map(|name| format!("{{{name}}}")),
    );
    let mut reference = plan.references.get(names.first()?)?.clone();
    let is_alike = |name| {
        plan.references
            .get(name)
            .is_some_and(|other: &Reference| other.type_name == reference.type_name)
    };
    // The other members of an object are tested one by one.
    let attribute = plan.attribute(path)?;
    let has_own_members =
        matches!(attribute.kind, Kind::Object(_)) && id_member(attribute).is_none();
    if has_own_members || !names.iter().all(is_alike) {
        return None;
    }
    reference.is_parent = false;
    if value != json!(names[0]) && value != json!([names[0]]) {
        reference.is_needed = false;
        reference.embedding = Embedding::Template(value);
    }
    Some(reference)
}
