//! Finds the operations near a resource that it does not use, and the other resources that write there.

use super::bodies::Bodies;
use super::surroundings::{Neighbour, Surroundings, fixed_segments, named_schemas, nouns};
use super::{Document, Status, operation};
use crate::decisions::Managed;
use crate::fit::body::Body;
use crate::prose;
use crate::row::{Label, Row, Tracking, Weight};
use crate::spelling::{self, first_words, words};
use gen_input::openapi::{Method, Operation};
use gen_lower::infer;
use gen_model::model::{self, Presence};
use gen_model::source::Position;
use std::collections::BTreeSet;
use tfsdk_conventions::collections::OrderBy;
use tfsdk_conventions::fold;

/// How many bytes of a description a brief sheet quotes.
const LIMIT: usize = 250;
/// The most writes that a brief sheet describes. It counts the others.
const MOST_DESCRIBED: usize = 10;
const MOST_INPUTS: usize = 10;

/// Why an operation is near, the strongest first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Nearness {
    /// At one of the resource's paths, or one step below.
    Beside,
    /// The resource's name is a step of its path.
    Named,
    Schema,
    /// Its path has the name of an argument, and it takes the resource's id.
    Linked,
    /// Further below the resource's path.
    Below,
}

/// What makes an operation near one resource.
struct Home {
    keys: BTreeSet<String>,
    noun: Vec<String>,
    schemas: Vec<Position>,
    /// The folded names of its arguments.
    arguments: BTreeSet<String>,
    /// Those of them whose change replaces the object.
    replacing: BTreeSet<String>,
    argument_words: BTreeSet<String>,
    /// The words of its own paths.
    own_words: BTreeSet<String>,
}

impl Home {
    fn of(document: &Document<'_>, managed: Managed<'_>, bodies: &Bodies<'_>) -> Self {
        let operations = &managed.resource.operations;
        let path = |call: &model::Operation| {
            document
                .operation(call)
                .map_or(call.path.clone(), |operation| operation.path.clone())
        };
        let paths = Vec::from_iter(operations.steps().into_iter().flatten().map(path));
        let mut keys = BTreeSet::from_iter(
            paths
                .iter()
                .filter(|path| !path.contains('#'))
                .map(|path| infer::key(path)),
        );
        keys.remove("");
        let arguments = managed.resource.attributes.iter();
        let arguments = Vec::from_iter(arguments.filter(|(name, attribute)| {
            attribute.presence != Presence::Computed
                && !managed.resource.import.contains(name)
                && !document.is_everywhere(&attribute.wire)
        }));
        let name = prose::words(managed.name());
        let path_nouns = paths.iter().flat_map(|path| nouns(path));
        let mut path_nouns =
            path_nouns.filter(|noun| name.ends_with(noun) || noun.ends_with(&name));
        Self {
            keys,
            own_words: paths.iter().flat_map(|path| prose::words(path)).collect(),
            noun: path_nouns.next().unwrap_or_else(|| name.clone()),
            schemas: named_schemas(
                bodies
                    .read()
                    .or(bodies.messages.first().map(|create| &create.object)),
            ),
            arguments: arguments
                .iter()
                .flat_map(|(name, attribute)| [fold(name), fold(&attribute.wire)])
                .collect(),
            replacing: arguments
                .iter()
                .filter(|(_, attribute)| attribute.replaces)
                .map(|(_, attribute)| fold(&attribute.wire))
                .collect(),
            argument_words: arguments
                .iter()
                .flat_map(|(name, _)| prose::words(name))
                .filter(|word| word != "id")
                .collect(),
        }
    }

    /// How many fixed segments the path has below the nearest of the resource's own.
    fn depth(&self, key: &str) -> Option<usize> {
        let depths = self.keys.iter().filter_map(|own| {
            let rest = key.strip_prefix(own.as_str())?;
            (rest.is_empty() || rest.starts_with(['/', ':', '.'])).then(|| fixed_segments(rest))
        });
        depths.min()
    }

    fn is_above(&self, key: &str) -> bool {
        !self.keys.contains(key) && self.depth(key).is_some()
    }

    /// Whether its name is a step of the path, unless that is a namesake below another parent.
    fn is_named_by(&self, neighbour: &Neighbour) -> bool {
        let is_own =
            |noun: &Vec<String>| noun.starts_with(&self.noun) && noun.len() <= self.noun.len() + 1;
        neighbour.nouns.iter().any(is_own)
            && !self
                .keys
                .iter()
                .any(|key| model::crosses_parents(key, &neighbour.key))
    }

    fn nearness(&self, neighbour: &Neighbour) -> Option<Nearness> {
        let depth = self.depth(&neighbour.key);
        let takes_id = || neighbour.stems.contains(&(self.noun.concat() + "id"));
        if depth.is_some_and(|depth| depth <= 1) {
            Some(Nearness::Beside)
        } else if self.is_named_by(neighbour) {
            Some(Nearness::Named)
        } else if neighbour
            .schemas
            .iter()
            .any(|schema| self.schemas.contains(schema))
        {
            Some(Nearness::Schema)
        } else if takes_id() && self.is_linked(neighbour) {
            Some(Nearness::Linked)
        } else {
            depth.filter(|depth| *depth == 2).map(|_| Nearness::Below)
        }
    }

    /// Whether its path names the other side of an argument, as `/crews/{id}/sailors` does for a sailor's `crew_ids`.
    fn is_linked(&self, neighbour: &Neighbour) -> bool {
        let mut others = neighbour
            .words
            .iter()
            .filter(|word| !self.own_words.contains(*word));
        others.any(|word| self.argument_words.contains(word))
    }

    /// Whether the step that ends its path has the name of an argument.
    fn ends_with_argument(&self, neighbour: &Neighbour) -> bool {
        let Some(last) = neighbour.nouns.first().map(|noun| noun.concat()) else {
            return false;
        };
        ["", "s", "ids"]
            .iter()
            .any(|ending| self.arguments.contains(&format!("{last}{ending}")))
    }

    fn concerns_argument(&self, neighbour: &Neighbour) -> bool {
        self.ends_with_argument(neighbour) || neighbour.takes_any(&self.arguments)
    }

    /// Whether an unused operation may supply a missing step, change a part of the object, or complete a delete.
    fn may_need(
        &self,
        managed: Managed<'_>,
        method: Method,
        neighbour: &Neighbour,
        nearness: Nearness,
    ) -> bool {
        let operations = &managed.resource.operations;
        if method == Method::Get {
            return operations.read.is_none();
        }
        let is_of_argument = self.ends_with_argument(neighbour) || self.is_linked(neighbour);
        if is_of_argument || neighbour.takes_any(&self.replacing) {
            return true;
        }
        if nearness != Nearness::Beside {
            return false;
        }
        if operations.update.is_none() || operations.delete.is_none() {
            return true;
        }
        match method {
            Method::Delete => !self.has_further_parameter(&neighbour.key),
            // At its own path, the resource uses the other of the two. Below that, either sets a part of the object.
            Method::Put | Method::Patch => !self.keys.contains(&neighbour.key),
            _ => neighbour.takes_any(&self.arguments),
        }
    }

    /// Whether the path has more parameters than the resource's own, and so addresses another object.
    fn has_further_parameter(&self, key: &str) -> bool {
        let parameters = |key: &str| key.matches("{}").count();
        self.keys
            .iter()
            .all(|own| parameters(own) < parameters(key))
    }
}

impl Neighbour {
    fn takes_any(&self, folded_names: &BTreeSet<String>) -> bool {
        self.inputs
            .iter()
            .any(|input| folded_names.contains(&fold(input)))
    }
}

/// The numbers of all operations on whose use the rows of the resource depend.
pub fn operations(document: &Document<'_>, managed: Managed<'_>) -> BTreeSet<usize> {
    let surroundings = document
        .surroundings
        .get_or_init(|| Surroundings::new(document));
    let home = Home::of(document, managed, &Bodies::of(document, managed));
    let mut all = surroundings.around(&home.keys, &home.noun, &home.schemas);
    all.retain(|number| home.nearness(&surroundings.neighbours[*number]).is_some());
    all.extend(managed.requests().filter_map(|call| document.number(call)));
    all.extend(task_reads(document, managed, &surroundings.neighbours));
    all
}

pub fn rows(document: &Document<'_>, managed: Managed<'_>, bodies: &Bodies<'_>) -> Vec<Row> {
    let surroundings = document
        .surroundings
        .get_or_init(|| Surroundings::new(document));
    let (home, neighbours) = (
        Home::of(document, managed, bodies),
        &surroundings.neighbours,
    );
    let own = BTreeSet::from_iter(managed.requests().filter_map(|call| document.number(call)));
    let mut around = surroundings.around(&home.keys, &home.noun, &home.schemas);
    around.extend(&own);
    let around = Vec::from_iter(
        around
            .into_iter()
            .map(|number| (number, &neighbours[number])),
    );
    let mut near = Vec::new();
    for (number, neighbour) in around.iter().copied() {
        let is_free = document.uses[number].resources.is_empty() && !own.contains(&number);
        if is_free && let Some(nearness) = home.nearness(neighbour) {
            near.push((nearness, !home.concerns_argument(neighbour), number));
        }
    }
    near.order_by_key(|(nearness, is_unrelated, number)| {
        (
            document.api.operations[*number].method == Method::Get,
            *is_unrelated,
            *nearness,
            *number,
        )
    });

    let mut rows = shared(document, managed, &home, &around);
    rows.extend(possible_tasks(document, managed, neighbours));
    let mut described = 0;
    for (nearness, is_unrelated, number) in near {
        let (operation, status) = (
            &document.api.operations[number],
            document.uses[number].status,
        );
        // A further read or a lookup is at the resource's own paths; without a read, any may serve.
        let lacks_read = managed.resource.operations.read.is_none();
        let is_read = operation.method == Method::Get;
        if is_read && !lacks_read && nearness != Nearness::Beside
            || !is_read && status == Status::Used
        {
            continue;
        }
        if let Some(reader) = surroundings.readers.get(&number).filter(|_| !lacks_read) {
            rows.extend(reader_row(managed, reader, operation));
            continue;
        }
        let mut row = unused(operation, &neighbours[number], managed.name());
        match status {
            Status::Ignored if !is_read => row.add_details(["ignored in the mapping".to_owned()]),
            Status::Unused if !is_read => row.tracking = Tracking::Evidence,
            _ if lacks_read => row.tracking = Tracking::Evidence,
            _ => {}
        }
        // The sheet of a child describes the operations beside it.
        let nearest = surroundings.home_of(&neighbours[number].key);
        let is_of_child = nearest.is_some_and(|key| home.is_above(key));
        if document.uses[number].is_under_ignore || is_of_child && is_unrelated && !is_read {
            row.weight = Weight::Minor;
        } else if described == MOST_DESCRIBED
            || !home.may_need(managed, operation.method, &neighbours[number], nearness)
        {
            row.weight = Weight::Counted;
        } else {
            described += 1;
        }
        rows.push(row);
    }
    rows
}

/// `None` for one of the resource's own data sources, which has a row already.
fn reader_row(managed: Managed<'_>, type_name: &str, operation: &Operation) -> Option<Row> {
    let is_own = (managed.data_sources().iter()).any(|own| own.type_name == type_name);
    let call = spelling::call(operation.method.as_str(), &operation.path);
    let name = Managed {
        type_name,
        ..managed
    }
    .name();
    let row = Row::new(Label::Data, &call, &format!("data.{name} calls {call}"));
    (!is_own).then(|| row.with_weight(Weight::Minor))
}

/// A `PUT` or a `PATCH` may be an update whatever its document says. Another write must take a replacing argument, which
/// `POST /clients/{id}/rotate-secret` does not.
pub fn may_update(document: &Document<'_>, managed: Managed<'_>, bodies: &Bodies<'_>) -> bool {
    let surroundings = document
        .surroundings
        .get_or_init(|| Surroundings::new(document));
    let home = Home::of(document, managed, bodies);
    let around = surroundings
        .around(&home.keys, &home.noun, &home.schemas)
        .into_iter();
    let mut unused = around.filter(|number| document.uses[*number].status == Status::Unused);
    unused.any(|number| {
        let (operation, neighbour) = (
            &document.api.operations[number],
            &surroundings.neighbours[number],
        );
        let may_edit = match operation.method {
            Method::Put | Method::Patch => true,
            Method::Post => {
                neighbour.takes_any(&home.replacing) || home.ends_with_argument(neighbour)
            }
            _ => false,
        };
        may_edit && home.nearness(neighbour).is_some()
    })
}

fn possible_tasks(
    document: &Document<'_>,
    managed: Managed<'_>,
    neighbours: &[Neighbour],
) -> Vec<Row> {
    let mut reads = task_reads(document, managed, neighbours);
    reads.retain(|number| document.uses[*number].resources.is_empty());
    let rows = reads.into_iter().map(|number| {
        let operation = &document.api.operations[number];
        let row = unused(operation, &neighbours[number], managed.name());
        row.with_details(["may be the background task of a 202 response".to_owned()])
    });
    rows.collect()
}

/// If a write may return 202 and no task is polled: the reads of single objects that its response is named after.
fn task_reads(
    document: &Document<'_>,
    managed: Managed<'_>,
    neighbours: &[Neighbour],
) -> Vec<usize> {
    let (api, resource) = (document.api, managed.resource);
    let polls_task =
        |wait: &model::Wait| !matches!(wait.sign, model::Sign::Attribute(_) | model::Sign::Gone);
    if resource.waiting.waits.iter().any(polls_task) {
        return Vec::new();
    }
    let mut nouns = BTreeSet::new();
    for call in managed
        .requests()
        .filter(|call| call.method != model::Method::Get)
    {
        let operation = document.operation(call);
        if operation.is_some_and(|operation| {
            operation
                .responses
                .iter()
                .any(|response| response.status == "202")
        }) {
            let bodies = ["", &call.unwraps].map(|place| Body::response(api, operation, place));
            let names = bodies.iter().flat_map(|body| body.names(api));
            nouns.extend(names.map(|name| prose::words(&name).concat()));
        }
    }
    if nouns.is_empty() {
        return Vec::new();
    }
    let is_task = |neighbour: &Neighbour| {
        let noun = neighbour
            .nouns
            .first()
            .map(|noun| noun.concat())
            .unwrap_or_default();
        neighbour.key.ends_with("{}") && (nouns.contains(&noun) || nouns.contains(&(noun + "id")))
    };
    let is_task_read = |number: &usize| {
        api.operations[*number].method == Method::Get && is_task(&neighbours[*number])
    };
    (0..api.operations.len()).filter(is_task_read).collect()
}

fn unused(operation: &Operation, neighbour: &Neighbour, noun: &str) -> Row {
    let method = operation.method.as_str();
    let fragment = operation
        .path
        .find('#')
        .map_or("", |start| &operation.path[start..]);
    let subject = format!("{method} {}{fragment}", neighbour.key);
    let mut row = Row::new(
        Label::Unused,
        &subject,
        &spelling::call(method, &operation.path),
    );
    if !neighbour.inputs.is_empty() {
        row.add_details([format!(
            "its inputs are {}",
            first_words(&neighbour.inputs, MOST_INPUTS)
        )]);
        row.schema = crate::digest::of(serde_json::json!(BTreeSet::from_iter(&neighbour.inputs)));
    }
    operation::describe(operation, &mut row, LIMIT, noun);
    row
}

/// The writes of other resources that it sends too, or that may change one of its arguments.
fn shared(
    document: &Document<'_>,
    managed: Managed<'_>,
    home: &Home,
    around: &[(usize, &Neighbour)],
) -> Vec<Row> {
    const MOST_TITLED: usize = 6;
    let mut rows = Vec::new();
    for (number, neighbour) in around.iter().copied() {
        let (operation, users) = (
            &document.api.operations[number],
            &document.uses[number].resources,
        );
        let others = Vec::from_iter(
            users
                .iter()
                .copied()
                .filter(|user| *user != managed.type_name),
        );
        if operation.method == Method::Get || others.is_empty() {
            continue;
        }
        // A child's create has a `name` too, but an edit of the object's own part may spare a replacement.
        let edits_part = operation.method != Method::Post && !neighbour.key.ends_with("{}");
        let is_shared = match home.nearness(neighbour) {
            _ if users.contains(&managed.type_name) => true,
            Some(Nearness::Beside) if edits_part && neighbour.takes_any(&home.replacing) => true,
            // `/pet_shops` is near a pet, but its objects are no pets.
            Some(Nearness::Named) if !neighbour.nouns.contains(&home.noun) => false,
            Some(Nearness::Named) => {
                home.ends_with_argument(neighbour) || home.is_linked(neighbour)
            }
            Some(Nearness::Beside | Nearness::Below) => home.ends_with_argument(neighbour),
            Some(Nearness::Schema | Nearness::Linked) | None => false,
        };
        if is_shared {
            let call = spelling::call(operation.method.as_str(), &operation.path);
            let mut row = Row::new(Label::Shared, &call, &call).with_details([format!(
                "may change the same values, and is called by {}",
                words(&others)
            )]);
            operation::describe(operation, &mut row, 0, managed.name());
            rows.push(row.with_weight(if rows.len() < MOST_TITLED {
                Weight::Line
            } else {
                Weight::Name
            }));
        }
    }
    rows
}
