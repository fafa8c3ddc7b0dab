//! What `nearby` compares of each operation, computed and indexed once, so that a resource looks at few of them.

use super::Document;
use crate::decisions::Managed;
use crate::fit::body::Body;
use crate::prose;
use gen_input::openapi::{Location, Method, Operation};
use gen_lower::infer;
use gen_model::naming::{self, Verb};
use gen_model::source::Position;
use std::collections::{BTreeMap, BTreeSet, HashMap};
use tfsdk_conventions::fold;

#[derive(Default)]
pub struct Surroundings {
    /// One for each operation.
    pub neighbours: Vec<Neighbour>,
    by_key: BTreeMap<String, Vec<usize>>,
    by_noun: BTreeMap<Vec<String>, Vec<usize>>,
    by_schema: HashMap<Position, Vec<usize>>,
    by_input: HashMap<String, Vec<usize>>,
    /// The type name of the first data source that calls an operation.
    pub readers: HashMap<usize, String>,
    /// The keys of the paths of all resources' steps.
    homes: BTreeSet<String>,
}

pub struct Neighbour {
    /// The path with blank parameters.
    pub key: String,
    /// The words of its last two fixed segments and of a parameter that ends it, without verbs.
    pub nouns: Vec<Vec<String>>,
    /// The words of its whole path.
    pub words: Vec<String>,
    /// For a write: its query parameters and top-level properties, and the schemas of its bodies.
    pub inputs: Vec<String>,
    pub schemas: Vec<Position>,
    /// The inputs, folded and in the singular.
    pub stems: Vec<String>,
}

impl Neighbour {
    fn of(document: &Document<'_>, operation: &Operation) -> Self {
        let (mut names, mut schemas) = (Vec::new(), Vec::new());
        if operation.method != Method::Get {
            let request = Body::request(document.api, Some(operation), "");
            let response = Body::response(document.api, Some(operation), "");
            names = inputs(document, operation, &request);
            schemas = named_schemas([&request, &response]);
        }
        Self {
            key: infer::key(&operation.path),
            nouns: nouns(&operation.path),
            words: prose::words(&operation.path),
            stems: names
                .iter()
                .map(|name| fold(&naming::singular(name)))
                .collect(),
            inputs: names,
            schemas,
        }
    }
}

impl Surroundings {
    pub fn new(document: &Document<'_>) -> Self {
        let mut all = Self::default();
        for (number, operation) in document.api.operations.iter().enumerate() {
            let neighbour = Neighbour::of(document, operation);
            all.by_key
                .entry(neighbour.key.clone())
                .or_default()
                .push(number);
            for noun in &neighbour.nouns {
                all.by_noun.entry(noun.clone()).or_default().push(number);
            }
            for schema in &neighbour.schemas {
                all.by_schema
                    .entry(schema.clone())
                    .or_default()
                    .push(number);
            }
            for stem in &neighbour.stems {
                all.by_input.entry(stem.clone()).or_default().push(number);
            }
            all.neighbours.push(neighbour);
        }
        for (type_name, source) in &document.model.data_sources {
            for number in document.index.all(&source.read).iter() {
                all.readers
                    .entry(*number)
                    .or_insert_with(|| type_name.clone());
            }
        }
        let steps = Managed::all(document.model).flat_map(|one| one.resource.operations.steps());
        let numbers = steps.flatten().filter_map(|call| document.number(call));
        all.homes = numbers
            .filter(|number| !document.api.operations[*number].path.contains('#'))
            .map(|number| all.neighbours[number].key.clone())
            .collect();
        all
    }

    /// The longest path of a resource at which `key` is, or at most one fixed segment below.
    pub fn home_of<'k>(&self, key: &'k str) -> Option<&'k str> {
        let ends = key.rmatch_indices('/').map(|(end, _)| end);
        let is_close = |end: &usize| fixed_segments(&key[*end..]) <= 1;
        let starts = std::iter::once(key.len()).chain(ends).take_while(is_close);
        starts
            .map(|end| &key[..end])
            .find(|start| !start.is_empty() && self.homes.contains(*start))
    }

    /// The operations that begin with one of the paths or with the noun, have one of the schemas, or take the noun's id.
    pub fn around(
        &self,
        keys: &BTreeSet<String>,
        noun: &[String],
        schemas: &[Position],
    ) -> BTreeSet<usize> {
        let below = keys.iter().flat_map(|own| {
            let later = self.by_key.range(own.clone()..);
            later
                .take_while(move |(key, _)| key.starts_with(own.as_str()))
                .map(|(_, all)| all)
        });
        let later = self.by_noun.range(noun.to_vec()..);
        let named = later
            .take_while(|(words, _)| words.starts_with(noun))
            .map(|(_, all)| all);
        let alike = schemas
            .iter()
            .filter_map(|schema| self.by_schema.get(schema));
        let linked = self.by_input.get(&(noun.concat() + "id"));
        below
            .chain(named)
            .chain(alike)
            .chain(linked)
            .flatten()
            .copied()
            .collect()
    }
}

pub fn fixed_segments(key: &str) -> usize {
    let segments = key.split(['/', ':', '.']);
    segments
        .filter(|step| !step.is_empty() && *step != "{}")
        .count()
}

pub fn nouns(path: &str) -> Vec<Vec<String>> {
    let segments = Vec::from_iter(
        path.split(['/', ':', '#'])
            .filter(|segment| !segment.is_empty()),
    );
    let fixed = segments
        .iter()
        .rev()
        .filter(|segment| !segment.starts_with('{'))
        .take(2);
    let last_parameter = segments.last().filter(|segment| segment.starts_with('{'));
    let nouns = fixed.chain(last_parameter).map(|segment| {
        let mut words = prose::words(segment.rsplit('=').next().unwrap_or(segment));
        words.retain(|word| Verb::certain(word).is_none() && word != "id");
        words
    });
    nouns.filter(|words| !words.is_empty()).collect()
}

fn inputs(document: &Document<'_>, operation: &Operation, request: &Body) -> Vec<String> {
    let api = document.api;
    let mut names = request.names(api);
    names.retain(|name| {
        let property = request.at(api, &super::bodies::pointer(name));
        property.schemas.iter().any(|schema| !schema.read_only)
    });
    let in_query = operation
        .parameters_in(Location::Query)
        .map(|parameter| parameter.name.clone());
    names.extend(in_query);
    names
}

pub fn named_schemas<'a>(bodies: impl IntoIterator<Item = &'a Body>) -> Vec<Position> {
    let schemas = bodies.into_iter().flat_map(|body| &body.schemas);
    let named = schemas.filter(|schema| schema.name().is_some() && schema.properties().len() > 1);
    named.map(|schema| schema.position.clone()).collect()
}
