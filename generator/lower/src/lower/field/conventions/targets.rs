//! Finds the collection whose objects a nested schema describes, as `/piers/{id}` for the `pier` of a mooring.

use crate::infer;
use crate::naming;
use crate::openapi::{Api, Method, Schema};
use std::cell::OnceCell;
use std::collections::BTreeMap;
use std::rc::Rc;

/// The operations that read one object, by the singular noun of their collection.
#[derive(Debug, Default)]
pub struct Targets(OnceCell<BTreeMap<String, Vec<usize>>>);

/// The objects of one collection.
pub struct Target {
    pub noun: String,
    /// The path of one object, without the names of its parameters.
    pub path: String,
    pub response: Rc<Schema>,
}

impl Targets {
    /// The collections that the property `name` or its schema is named after, and whose responses resemble `object`.
    pub fn of(&self, api: &Api, name: &str, object: &Schema) -> Vec<Target> {
        let reads = self.0.get_or_init(|| index(api));
        let title = naming::attribute(&object.name().unwrap_or_default()).unwrap_or_default();
        let mut found = Vec::new();
        for noun in [phrases(&naming::singular(name)), phrases(&title)].concat() {
            for read in reads.get(&noun).into_iter().flatten() {
                let read = &api.operations[*read];
                let Some(body) = read.success() else { continue };
                let (_, response) = infer::unwrap(api, body, &noun.as_str().into());
                found.push(Target {
                    noun: noun.clone(),
                    path: infer::key(&read.path),
                    response: infer::flat(api, &response),
                });
            }
        }
        found.retain(|target| is_excerpt(object, &target.response));
        found
    }
}

/// Whether `whole` has at least four in five of the properties of `part`.
pub fn is_excerpt(part: &Schema, whole: &Schema) -> bool {
    let properties = part.properties().iter();
    let shared = properties.filter(|property| whole.property(&property.name).is_some());
    !part.properties().is_empty() && 5 * shared.count() >= 4 * part.properties().len()
}

fn index(api: &Api) -> BTreeMap<String, Vec<usize>> {
    let mut reads = BTreeMap::<_, Vec<_>>::new();
    for (index, operation) in api.operations.iter().enumerate() {
        let path = infer::without_format(&operation.path);
        if operation.method == Method::Get
            && path.trim_end_matches('/').ends_with('}')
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

/// Each run of up to three words in `name`.
fn phrases(name: &str) -> Vec<String> {
    let words = Vec::from_iter(name.split('_'));
    let runs = (1..=3).flat_map(|length| words.windows(length));
    runs.map(|run| run.join("_")).collect()
}
