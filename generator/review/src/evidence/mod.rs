//! Puts the document's text beside each decision, and adds the rows that only the document gives.
//!
//! | Question | Modules |
//! | --- | --- |
//! | What does the document say of a request, and which inputs are not sent? | `operation`, `sent` |
//! | What does it say of an attribute in each body? | `attribute`, `bodies` |
//! | Which properties are around the object? | `envelope` |
//! | What do examples have beyond their schemas? | `examples` |
//! | What does it say of constants, and which values may the server rewrite? | `notes` |
//! | Which lists could be maps? | `keyed_lists` |
//! | What do the mapping's expressions make of the examples? | `expression`, `difference` |
//! | Which operations are unused, near a resource or elsewhere? | `nearby`, `surroundings`, `raw`, `xml` |
//! | What does it say of security schemes and common parameters? | `provider` |
//! | What does it say of the types that are no resources? | `data_sources`, `unmanaged` |

mod attribute;
mod bodies;
mod data_sources;
mod difference;
mod envelope;
mod examples;
mod expression;
mod keyed_lists;
mod nearby;
mod notes;
mod operation;
mod provider;
mod raw;
mod sent;
mod surroundings;
mod unmanaged;
mod xml;

pub use bodies::may_be_state;

use crate::decisions::{About, Decided, Managed};
use crate::fit::index::Index;
use crate::row::{Label, Row, Weight};
use crate::spelling::first_words;
use bodies::Bodies;
use gen_input::openapi::{Api, Operation};
use gen_model::model::{self, Provider};
use gen_model::source::{Pointer, Position, Tree};
use std::cell::OnceCell;
use std::collections::{BTreeSet, HashMap};

/// How many bytes a brief sheet quotes of a text about the whole type or API.
const ABOUT_LIMIT: usize = 200;

/// The OpenAPI document, and how the provider uses its operations.
pub struct Document<'a> {
    api: &'a Api,
    model: &'a Provider,
    index: Index,
    /// For each operation.
    uses: Vec<Use<'a>>,
    /// How many operations have each parameter.
    parameter_counts: HashMap<&'a str, usize>,
    /// How many responses have each `$ref`.
    response_counts: OnceCell<HashMap<String, usize>>,
    surroundings: OnceCell<surroundings::Surroundings>,
}

#[derive(Clone, Default)]
struct Use<'a> {
    /// The resources that send it, by type name.
    resources: Vec<&'a str>,
    status: Status,
    /// Whether the mapping's `ignore` names it, so that a brief sheet does not.
    is_under_ignore: bool,
}

#[derive(Clone, Copy, Default, PartialEq, Eq)]
enum Status {
    #[default]
    Used,
    Ignored,
    Unused,
}

/// The indexes of the operations on whose use the sheets of the model's resources depend.
pub fn near_operations(api: &Api, model: &Provider) -> BTreeSet<usize> {
    let document = Document::new(api, model);
    let all = Managed::all(model).flat_map(|managed| nearby::operations(&document, managed));
    all.collect()
}

impl<'a> Document<'a> {
    pub fn new(api: &'a Api, model: &'a Provider) -> Self {
        let index = Index::new(api);
        let skipped = model.skipped.iter();
        let skipped =
            HashMap::<_, _>::from_iter(skipped.map(|skipped| (&skipped.subject, skipped)));
        let mut uses = Vec::from_iter(api.operations.iter().map(|operation| {
            let skipped = skipped.get(&operation.call());
            Use {
                resources: Vec::new(),
                status: match skipped {
                    None => Status::Used,
                    Some(one) if one.deliberate => Status::Ignored,
                    Some(_) => Status::Unused,
                },
                is_under_ignore: skipped
                    .is_some_and(|one| one.reason == gen_lower::for_review::IGNORED),
            }
        }));
        let mut parameter_counts = HashMap::new();
        for parameter in api
            .operations
            .iter()
            .flat_map(|operation| &operation.parameters)
        {
            *parameter_counts.entry(parameter.name.as_str()).or_default() += 1;
        }
        let mut document = Self {
            api,
            model,
            index,
            uses: Vec::new(),
            parameter_counts,
            response_counts: OnceCell::new(),
            surroundings: OnceCell::new(),
        };
        for managed in Managed::all(model) {
            for number in managed.requests().filter_map(|call| document.number(call)) {
                if !uses[number].resources.contains(&managed.type_name) {
                    uses[number].resources.push(managed.type_name);
                }
            }
        }
        document.uses = uses;
        document
    }

    /// The position of a request's operation among all. Paths that differ only in a fragment, as `/#CreateQueue` does,
    /// are distinguished by the constants that the request sends.
    fn number(&self, call: &model::Operation) -> Option<usize> {
        let numbers = self.index.all(call);
        let is_meant = |number: &&usize| {
            let path = &self.api.operations[**number].path;
            call.arguments().any(|argument| match argument {
                model::Argument::Constant(value) => {
                    path.contains('#') && path.ends_with(value.as_str())
                }
                _ => false,
            })
        };
        numbers.iter().find(is_meant).or(numbers.first()).copied()
    }

    fn operation(&self, call: &model::Operation) -> Option<&'a Operation> {
        Some(&self.api.operations[self.number(call)?])
    }

    /// Whether so many operations have the parameter that it says nothing about one of them.
    fn is_everywhere(&self, parameter: &str) -> bool {
        const FEWEST: usize = 12;
        let count = self.parameter_counts.get(parameter).copied().unwrap_or(0);
        count >= FEWEST && 2 * count > self.api.operations.len()
    }

    /// Whether so many operations refer to the response at `position` that it says nothing about one of them.
    fn is_common_response(&self, position: &Position) -> bool {
        const FEWEST: usize = 12;
        let file = self.api.sources.file(position.file);
        let Some(response) = file.at(&position.pointer) else {
            return false;
        };
        let counts = self
            .response_counts
            .get_or_init(|| response_counts(self.api));
        counts
            .get(text_of(response, "$ref"))
            .is_some_and(|count| *count >= FEWEST)
    }

    /// The node at `position`, after a `$ref` within its file.
    fn node(&self, position: &Position) -> Option<Tree> {
        self.read_node(position, Tree::clone)
    }

    fn read_node<T>(&self, position: &Position, read: impl FnOnce(&Tree) -> T) -> Option<T> {
        let file = self.api.sources.file(position.file);
        let node = file.at(&position.pointer)?;
        let target = node.get("$ref").and_then(Tree::as_str);
        let target =
            target.and_then(|target| file.at(&Pointer::from_fragment(target.strip_prefix('#')?)));
        Some(read(target.unwrap_or(node)))
    }

    /// The rows of a resource's sheet.
    pub fn resource_rows(&self, managed: Managed<'_>, decided: Vec<Decided<'_>>) -> Vec<Row> {
        let bodies = Bodies::of(self, managed);
        let mut rows = Vec::from_iter(self.about(managed, &bodies));
        let mut attributes = Vec::new();
        for Decided { mut row, about } in decided {
            match about {
                About::Request(call) => {
                    rows.extend(operation::rows(self, managed, &bodies, row, call))
                }
                About::Task(path) => rows.push(operation::of_task(self, row, path)),
                About::Attribute(chain) => {
                    attribute::add(self, managed, &bodies, &chain, &mut row);
                    attributes.push(row);
                }
                About::Expression(key) => {
                    expression::add(self, managed.resource, &key, &mut row);
                    rows.push(row);
                }
                _ if row.label == Label::Gone => {
                    rows.extend(beside_states(row, bodies.states(self.api)));
                }
                About::Result(_) | About::Scope | About::Nothing => rows.push(row),
            }
        }
        rows.extend(self.dropped(managed, &bodies));
        rows.extend(envelope::dropped_by_resource(self, managed));
        rows.extend(notes::rows(self, managed, &bodies));
        rows.extend(keyed_lists::row(managed));
        rows.extend(data_sources::rows(self, managed));
        rows.extend(nearby::rows(self, managed, &bodies));
        rows.extend(attributes);
        rows
    }

    /// Only the rows by which the provider's sheet ranks a resource. Those of its attributes would take far longer.
    pub fn ranking_rows(&self, managed: Managed<'_>) -> Vec<Row> {
        let bodies = Bodies::of(self, managed);
        let mut rows = nearby::rows(self, managed, &bodies);
        rows.extend(
            bodies
                .states(self.api)
                .filter(|_| managed.resource.operations.read.is_some()),
        );
        rows
    }

    /// Whether an unused write near the resource might change an argument that now replaces the object.
    pub fn may_update(&self, managed: Managed<'_>) -> bool {
        nearby::may_update(self, managed, &Bodies::of(self, managed))
    }

    /// What the document says of the object as a whole.
    fn about(&self, managed: Managed<'_>, bodies: &Bodies<'_>) -> Option<Row> {
        const INTRODUCTION: &str = "the OpenAPI document describes the object:";
        let mut row = Row::new(Label::About, "", INTRODUCTION).tracking_evidence();
        row.leave_unsaid(INTRODUCTION);
        let mut texts = Vec::from_iter(bodies.object_descriptions().map(|text| ("", text)));
        let create = self.operation(&managed.resource.operations.create);
        if let Some(create) = create {
            let description = self.read_node(
                &Position::root(create.position.file).child("tags"),
                |tags| {
                    let tag = tags
                        .elements()
                        .iter()
                        .find(|tag| create.tags.iter().any(|name| name == text_of(tag, "name")));
                    tag.map(|tag| text_of(tag, "description").to_owned())
                },
            );
            texts.extend(description.flatten().map(|text| ("tag", text)));
        }
        for (source, text) in texts {
            row.add_prose(
                source,
                &text,
                ABOUT_LIMIT,
                &[managed.name(), operation::EMPTY_WORDS],
            );
        }
        if row.quotes.iter().all(|quote| quote.limit == 0) {
            row.weight = Weight::Minor;
        }
        (!row.quotes.is_empty()).then_some(row)
    }

    /// The properties of the read that no attribute has.
    fn dropped(&self, managed: Managed<'_>, bodies: &Bodies<'_>) -> Option<Row> {
        const MOST_NAMES: usize = 20;
        let mut names = bodies.read()?.names(self.api);
        let kept = bodies::first_steps(&managed.resource.attributes, |attribute| {
            Some(&attribute.wire)
        });
        names.retain(|name| !kept.contains(name));
        let text = format!(
            "no attribute stores {}, which the read returns",
            first_words(&names, MOST_NAMES)
        );
        (!names.is_empty()).then(|| Row::new(Label::Dropped, "", &text))
    }
}

fn response_counts(api: &Api) -> HashMap<String, usize> {
    let operations = api.operations.iter();
    let files: BTreeSet<usize> = operations
        .map(|operation| operation.position.file)
        .collect();
    let mut counts = HashMap::new();
    for number in files {
        let file = api.sources.file(number);
        let operations = values(file.tree.get("paths")).flat_map(|item| values(Some(item)));
        let responses = operations.flat_map(|operation| values(operation.get("responses")));
        for target in responses.filter_map(|response| response.get("$ref")?.as_str()) {
            *counts.entry(target.to_owned()).or_default() += 1;
        }
    }
    counts
}

fn values(object: Option<&Tree>) -> impl Iterator<Item = &Tree> {
    let members = object.into_iter().flat_map(Tree::members);
    members.map(|(_, value)| value)
}

fn text_of<'t>(node: &'t Tree, key: &str) -> &'t str {
    node.get(key).and_then(Tree::as_str).unwrap_or_default()
}

/// What counts as deleted is worth a line, even if usual, beside values that may mean the same.
fn beside_states(mut gone: Row, states: Option<Row>) -> impl Iterator<Item = Row> {
    if states.is_some() {
        gone.weight = Weight::Line;
    }
    std::iter::once(gone).chain(states)
}
