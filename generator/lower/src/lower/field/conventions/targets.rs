//! Finds the collection of the API whose objects a nested schema describes. That shows the schema to be a reference.
//!
//! ```text
//! the mooring has     pier: {id, name, depth}
//! the API has         GET /piers/{id}, which returns {id, name, depth, length}, and POST /piers
//! target              the piers, so a mooring needs only the id
//! ```
//!
//! | Step | Question |
//! | --- | --- |
//! | [`Targets::of`] | Which collections have a fitting name, and roughly the schema's properties? |
//! | [`Target::has_all_values_of`] | Is the schema certainly that of the collection's objects? |
//! | [`Target::exists_without`] | Do those exist without the resource? If not, only its requests can set their values, and an id would not suffice |

use crate::infer;
use crate::lexicon::deletion::path_words;
use crate::lexicon::{operations, references, writes};
use crate::lower::field::compatibility;
use crate::naming;
use crate::openapi::{Api, Method, Operation, Property, Schema};
use std::cell::OnceCell;
use std::collections::BTreeMap;
use std::rc::Rc;
use tfsdk_conventions::Template;
use tfsdk_conventions::is_listed;

/// The indices of the operations that read one object, by the singular noun of their collection.
#[derive(Debug, Default)]
pub struct Targets(OnceCell<BTreeMap<String, Vec<usize>>>);

/// The objects of one collection.
pub struct Target {
    pub noun: String,
    /// The path of one object, without the names of its parameters.
    pub path: String,
    pub response: Rc<Schema>,
    /// Whether the name of the property or its schema ends with the noun: true for `home_pier`, false for `pier_fee`.
    is_named: bool,
}

impl Targets {
    /// The collections whose noun is in the `name` of the property or of its schema, and whose responses resemble
    /// `object`.
    pub fn of(&self, api: &Api, name: &str, object: &Schema) -> Vec<Target> {
        let reads = self.0.get_or_init(|| index(api));
        // The schema's name in snake case, such as `pier_summary`.
        let title = naming::attribute(&object.name().unwrap_or_default()).unwrap_or_default();
        let mut targets = Vec::new();
        for noun in [phrases(&naming::singular(name)), phrases(&title)].concat() {
            for read in reads.get(&noun).into_iter().flatten() {
                let read = &api.operations[*read];
                let Some(body) = read.success() else { continue };
                let (_envelope, response) = infer::unwrap(api, body, &noun.as_str().into());
                targets.push(Target {
                    noun: noun.clone(),
                    path: infer::key(&read.path),
                    response: infer::flat(api, &response),
                    is_named: is_named_after(name, &noun) || is_named_after(&title, &noun),
                });
            }
        }
        targets.retain(|target| has_most_properties(&target.response, object));
        targets
    }
}

impl Target {
    /// Whether `object` has the schema of these objects, or is named after them and has no other writable property.
    pub fn has_all_values_of(&self, api: &Api, object: &Schema) -> bool {
        let has_same_schema = self.response.position == object.position;
        has_same_schema || (self.is_named && has_writable_properties(api, &self.response, object))
    }

    /// Whether these objects exist without the resource whose noun is `parent`. `is_list` says that it has a list of
    /// them.
    pub fn exists_without(&self, api: &Api, parent: &str, is_list: bool) -> bool {
        if self.is_created_alone(api, parent) {
            return true;
        }
        // A list of objects that no operation creates may be the resource's own parts, even if the API lists them too.
        !is_list && self.is_catalogue(api, parent)
    }

    /// Whether an operation creates these objects without a `parent`: `POST /piers`, or a `PUT /piers/{id}` that does
    /// more than edit.
    fn is_created_alone(&self, api: &Api, parent: &str) -> bool {
        api.operations.iter().any(|write| match write.method {
            Method::Post => {
                self.is_collection_path(&write.path)
                    && !nouns(&write.path).any(|noun| noun == parent)
            }
            Method::Put => infer::key(&write.path) == self.path && !writes::only_edits(write),
            _ => false,
        })
    }

    /// True for `/piers` and `/piers/create`.
    fn is_collection_path(&self, path: &str) -> bool {
        let words = path_words(path);
        let last_noun = words
            .iter()
            .rfind(|word| !is_listed(word, operations::CREATE_SEGMENTS));
        last_noun.is_some_and(|word| self.noun.ends_with(word.as_str()))
            && !Template::new(path).ends_in_parameter()
    }

    /// Whether the objects are listed and belong to no `parent`, like regions or plans that users only choose from.
    fn is_catalogue(&self, api: &Api, parent: &str) -> bool {
        let parent_id = naming::fold(&format!("{parent}_id"));
        let mut properties = self.response.properties().iter();
        let has_parent = properties.any(|property| naming::fold(&property.name) == parent_id);
        let collection = self.path.strip_suffix("/{}");
        let lists_them = |operation: &Operation| {
            operation.method == Method::Get
                && Some(infer::key(&operation.path).as_str()) == collection
        };
        !has_parent && api.operations.iter().any(lists_them)
    }
}

/// Whether `whole` has each writable property of `part`, with its type.
fn has_writable_properties(api: &Api, whole: &Schema, part: &Schema) -> bool {
    part.properties().iter().all(|property| {
        let schema = api.schema(&property.schema);
        let agrees =
            |other: &Property| compatibility::agree(api, &schema, &api.schema(&other.schema));
        schema.read_only || whole.property(&property.name).is_some_and(agrees)
    })
}

/// Whether `name` ends with `noun`, apart from suffixes such as that of `pier_summary`.
fn is_named_after(name: &str, noun: &str) -> bool {
    let mut words = Vec::from_iter(name.split('_').map(naming::singular));
    loop {
        if format!("_{}", words.join("_")).ends_with(&format!("_{noun}")) {
            return true;
        }
        if words
            .pop()
            .is_none_or(|last| !is_listed(&last, references::TARGET_SCHEMA_SUFFIXES))
        {
            return false;
        }
    }
}

/// Whether `whole` has at least four in five of the properties of `part`.
fn has_most_properties(whole: &Schema, part: &Schema) -> bool {
    let properties = part.properties().iter();
    let shared = properties.filter(|property| whole.property(&property.name).is_some());
    !part.properties().is_empty() && 5 * shared.count() >= 4 * part.properties().len()
}

fn index(api: &Api) -> BTreeMap<String, Vec<usize>> {
    let mut reads = BTreeMap::<_, Vec<_>>::new();
    for (index, operation) in api.operations.iter().enumerate() {
        let path = infer::without_format(&operation.path);
        if operation.method == Method::Get
            && Template::new(path).ends_in_parameter()
            && let Some(noun) = nouns(&operation.path).next()
        {
            reads.entry(noun).or_default().push(index);
        }
    }
    reads
}

/// The nouns of the collections in `path`, the innermost first.
fn nouns(path: &str) -> impl Iterator<Item = String> {
    let pairs = path.rsplit('/').zip(path.rsplit('/').skip(1));
    pairs
        .filter(|(key, collection)| key.starts_with('{') && !collection.starts_with('{'))
        .filter_map(|(_, collection)| naming::attribute(collection).ok())
        .map(|collection| naming::singular(&collection))
}

/// Each run of up to three words in `name`: `home`, `pier` and `home_pier` for `home_pier`.
fn phrases(name: &str) -> Vec<String> {
    let words = Vec::from_iter(name.split('_'));
    let runs = (1..=3).flat_map(|length| words.windows(length));
    runs.map(|run| run.join("_")).collect()
}
