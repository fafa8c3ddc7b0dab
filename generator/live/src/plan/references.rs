//! Collects the arguments that refer to other resources, from the model and the `--overrides` file, so that the
//! live test can create those objects first.

use super::values::placeholders;
use super::{DEEPEST, TestPlan, arguments, nested, own_parameter};
use crate::body;
use gen_model::model::reference::{
    Parents, ReferenceEvidence, id_member, key_attribute, natural_key,
};
use gen_model::model::{Attribute, Fact, Kind, Operation, Presence, Provider, Resource};
use serde_json::{Value as Json, json};
use std::collections::BTreeMap;
use tfsdk_conventions::Template;
use tfsdk_conventions::collections::IntoMap;

/// The attribute of another resource that an argument refers to.
#[derive(Clone, Debug)]
pub struct Reference {
    pub type_name: String,
    pub attribute: String,
    /// Whether the create needs it.
    pub is_needed: bool,
    /// Whether it is a path parameter.
    pub is_parent: bool,
    /// Whether the document's paths, the mapping or the overrides show its type, and not only a similar name.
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

    /// The model's `reference`, for the argument at `path`.
    pub(super) fn of_model(
        resource: &Resource,
        path: &str,
        reference: &gen_model::model::Reference,
    ) -> Self {
        let is_certain = reference.evidence > ReferenceEvidence::Name;
        Self::new(resource, path, reference.target(), is_certain)
    }

    /// What a mapping line about the argument at `path` names: the argument, or the member of its entries.
    pub fn address(&self, path: &str) -> String {
        match &self.embedding {
            Embedding::Member(member) => format!("{path}.{member}"),
            Embedding::Direct | Embedding::Template(_) => path.to_owned(),
        }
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
        (Kind::Object(members), _) if !value.is_object() => natural_key(members)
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

/// The resource's references, by argument path.
pub fn of(
    model: &Provider,
    parents: &Parents,
    type_name: &str,
    resource: &Resource,
) -> BTreeMap<String, Reference> {
    let operations = &resource.operations;
    let mut found = to_nearest_parent(model, parents, type_name, resource);
    let parent = found.values().next_back().cloned();
    for (path, attribute) in arguments(&resource.attributes, DEEPEST) {
        let known = model.possible_reference(type_name, &key_address(&path, attribute));
        let is_stated = known.is_some_and(|reference| reference.is_stated());
        let is_own = Some(path.as_str()) == own_parameter(resource);
        let is_only_own = is_own
            && !is_association(resource, &path)
            && !is_foreign_key(type_name, resource, &path);
        let is_deep = path.matches('.').count() > 1;
        let is_covered = found.contains_key(&path)
            || body::parents(&path).any(|outer| found.contains_key(outer));
        let may_refer = is_stated || !(is_only_own || is_deep);
        if is_covered || !may_refer {
            continue;
        }
        let reference = known
            .map(|reference| Reference::of_model(resource, &path, reference))
            .or_else(|| nested::find(model, type_name, &path))
            .filter(|reference| reference.type_name != type_name || !reference.is_needed);
        // The read may have another name for the create's parent: `{owner}` for `{org}`.
        let is_alias = !is_own
            && !fills(&operations.create, &path)
            && !resource.denies_reference(&path)
            && operations.read.iter().any(|read| fills(read, &path));
        let alias = if is_alias { parent.clone() } else { None };
        found.extend(reference.or(alias).map(|reference| (path, reference)));
    }
    found
}

/// All parameters of the path up to the nearest parent take their values from that one object, so that they fit together.
fn to_nearest_parent(
    model: &Provider,
    parents: &Parents,
    type_name: &str,
    resource: &Resource,
) -> BTreeMap<String, Reference> {
    let create = &resource.operations.create;
    let mut found = BTreeMap::new();
    for ancestor in parents.ancestors(type_name, create, resource.element.is_some()) {
        let Some(&(key, _)) = ancestor.attributes.last() else {
            continue;
        };
        let known = model.possible_reference(type_name, key);
        let is_elsewhere = known.is_some_and(|known| known.resource != ancestor.type_name);
        if is_elsewhere || resource.denies_reference(key) {
            continue;
        }
        for &(own, theirs) in &ancestor.attributes {
            let theirs = match known {
                Some(stated) if own == key && resource.states_reference(key) => {
                    stated.attribute.as_str()
                }
                _ => theirs,
            };
            found.insert(
                own.to_owned(),
                Reference::to_parent(ancestor.type_name, theirs),
            );
        }
        break;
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
    whole.chain(embedded).into_map()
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
