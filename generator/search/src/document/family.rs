//! A create, and the operations that may belong to its objects.

use super::wording::{Verb, Wording};
use super::{BODY, Input, Operation, PATH, input};
use gen_input::openapi::{self, Api, Method};
use gen_model::naming;
use std::collections::{BTreeMap, BTreeSet};
use tfsdk_conventions::{fold, id};

/// The candidates for each step of one kind of object, the likeliest first.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Family {
    pub create: Operation,
    /// Of one object or of all.
    pub reads: Vec<Operation>,
    pub updates: Vec<Operation>,
    pub deletes: Vec<Operation>,
    /// The words of the create's path, without its verb.
    pub topic: Vec<String>,
    /// The indexes of operations that win where others do no better.
    preferred: Vec<usize>,
}

/// The families of the operations that `is_allowed` admits by their index.
pub fn families(api: &Api, is_allowed: impl Fn(usize) -> bool) -> Vec<Family> {
    let indexed = api.operations.iter().enumerate();
    let usable = indexed.filter(|(index, one)| is_plain(one) && is_allowed(*index));
    let all = Vec::from_iter(usable.map(|(index, one)| Operation {
        index,
        method: one.method,
        path: one.path.clone(),
        media_type: one.body().map(|body| body.name.clone()),
        inputs: input::all(api, one),
        returned: input::returned(api, one),
        wording: Wording::of(api, one),
    }));
    let mut by_topic = BTreeMap::<Topic, Vec<&Operation>>::new();
    for operation in &all {
        by_topic
            .entry(topic(operation))
            .or_default()
            .push(operation);
    }
    let creates = creates(&by_topic);
    // A write alone below an object sets one of its arguments.
    let is_lone = |topic: &&Topic| by_topic[*topic].len() == 1;
    let taken: BTreeSet<_> = creates
        .iter()
        .map(|(topic, _)| topic)
        .filter(|one| !is_lone(one))
        .collect();
    let family = |(own, create): &(Topic, &Operation)| {
        let near = by_topic.iter().filter(|(other, _)| {
            *other == own
                || other.is_superset(own) && !taken.iter().any(|one| is_between(own, one, other))
        });
        let near = Vec::from_iter(near.flat_map(|(_, all)| all.iter().copied()));
        Family::of(create, own, &near)
    };
    creates.iter().map(family).collect()
}

type Topic<'a> = BTreeSet<&'a str>;

fn topic(operation: &Operation) -> Topic<'_> {
    operation.wording.topic.iter().map(String::as_str).collect()
}

fn is_between(own: &Topic, middle: &Topic, other: &Topic) -> bool {
    middle != own && middle.is_superset(own) && other.is_superset(middle)
}

/// Whether its path and a JSON body say all that a request needs.
fn is_plain(operation: &openapi::Operation) -> bool {
    let is_json = |body: &openapi::MediaType| body.name.contains("json");
    !operation.path.contains(['?', '#', '*', '+'])
        && (operation.request.is_none() || operation.body().is_some_and(is_json))
}

/// Each create with the topic of its objects.
fn creates<'a>(
    by_topic: &BTreeMap<Topic<'a>, Vec<&'a Operation>>,
) -> Vec<(Topic<'a>, &'a Operation)> {
    let has = |all: &[&Operation], verbs: &[Verb]| {
        let mut own = all.iter().filter_map(|one| one.wording.verb);
        own.any(|verb| verbs.contains(&verb))
    };
    let create = |(own, all): (&Topic<'a>, &Vec<&'a Operation>)| {
        let plain = all.iter().copied().filter(|one| create_rank(one).is_some());
        let plain = plain.min_by_key(|one| (create_rank(one), one.path.len()));
        let unknown =
            || unknown_create(by_topic, own).filter(|_| has(all, &[Verb::Delete, Verb::End]));
        let is_sure = plain.is_some_and(|one| create_rank(one) < Some(LAST_RESORT));
        let create = if is_sure { plain } else { unknown().or(plain) };
        Some((own.clone(), create?))
    };
    by_topic.iter().filter_map(create).collect()
}

/// The only operation with an unknown word that takes what the reads of the topic return, or its updates take.
fn unknown_create<'a>(
    by_topic: &BTreeMap<Topic<'a>, Vec<&'a Operation>>,
    own: &Topic<'a>,
) -> Option<&'a Operation> {
    let near = by_topic
        .iter()
        .filter(|(other, _)| other.len() <= own.len() + 1 && other.is_superset(own));
    let near = Vec::from_iter(near.flat_map(|(_, all)| all.iter().copied()));
    let size = |candidate: &Operation| {
        let is_known = |input: &&Input| {
            near.iter().any(|other| match other.wording.verb {
                Some(Verb::Read) => other.returns(&input.name()).is_some(),
                _ => {
                    other.index != candidate.index
                        && other.body().any(|one| one.name() == input.name())
                }
            })
        };
        let count = candidate.body().filter(is_known).count();
        Some(count).filter(|count| *count > 2 && 2 * count > candidate.body().count())
    };
    let candidates = near
        .iter()
        .filter(|one| topic(one) != *own && takes_new_object(one, own));
    let mut sized = Vec::from_iter(candidates.filter_map(|one| Some((size(one)?, *one))));
    sized.sort_by_key(|(size, _)| *size);
    let (most, best) = sized.pop()?;
    sized.iter().all(|(size, _)| *size < most).then_some(best)
}

/// The rank of a write that creates only if nothing else does.
const LAST_RESORT: u8 = 3;

fn create_rank(operation: &Operation) -> Option<u8> {
    let is_keyed = operation.wording.last_parameter.is_some();
    let rank = match (operation.wording.verb, operation.method) {
        (_, Method::Get | Method::Delete | Method::Patch) => return None,
        (Some(Verb::Create), _) => u8::from(is_keyed),
        (None, Method::Post) if !is_keyed => 1,
        (Some(Verb::Upsert), _) => 2,
        (None, _) => LAST_RESORT,
        _ => return None,
    };
    (is_keyed || operation.body().next().is_some()).then_some(rank)
}

/// Whether a `POST` without a known verb has a body, and needs no object that exists.
fn takes_new_object(operation: &Operation, topic: &Topic) -> bool {
    let noun = operation
        .wording
        .topic
        .iter()
        .rfind(|word| topic.contains(word.as_str()));
    let is_key = |one: &Input| {
        one.is_required && !one.is_in(PATH) && is_id(&stem(&one.name(), noun.map_or("", |one| one)))
    };
    let names_object = operation
        .path
        .rsplit_once('}')
        .is_some_and(|(_, rest)| noun.is_some_and(|noun| !fold(rest).contains(noun.as_str())));
    operation.method == Method::Post
        && operation.wording.verb.is_none()
        && !names_object
        && !operation.inputs.iter().any(is_key)
}

/// A folded name in the singular and without the noun before it: `id` for `pet_ids`, and nothing for `pets`.
fn stem(name: &str, noun: &str) -> String {
    let rest = (name.strip_prefix(&naming::plural(noun)))
        .or(name.strip_prefix(noun))
        .unwrap_or(name);
    rest.strip_suffix('s').unwrap_or(rest).to_owned()
}

fn is_id(stem: &str) -> bool {
    stem.is_empty() || id::OPAQUE.contains(&stem)
}

impl Family {
    fn of(create: &Operation, own: &Topic, near: &[&Operation]) -> Self {
        let mut words = create.wording.topic.clone();
        words.retain(|word| own.contains(word.as_str()));
        let mut family = Self {
            create: create.clone(),
            reads: Vec::new(),
            updates: Vec::new(),
            deletes: Vec::new(),
            topic: words,
            preferred: Vec::new(),
        };
        family.reads = family.ranked(near, Self::read_rank);
        // The second time, it finds the setters below the updates.
        for _ in 0..2 {
            family.updates = family.ranked(near, Self::update_rank);
        }
        family.deletes = family.ranked(near, Self::delete_rank);
        // Beside a plain update or delete, one with an unusual word does something else.
        if family.updates.iter().any(|one| family.is_plain_update(one)) {
            let mut updates = std::mem::take(&mut family.updates);
            updates.retain(|one| family.is_plain_update(one) || family.is_setter(one));
            family.updates = updates;
        }
        let best = family
            .deletes
            .first()
            .and_then(|one| family.delete_rank(one));
        let mut deletes = std::mem::take(&mut family.deletes);
        deletes.retain(|one| family.delete_rank(one) == best);
        Self { deletes, ..family }
    }

    fn ranked(
        &self,
        near: &[&Operation],
        rank: fn(&Self, &Operation) -> Option<u8>,
    ) -> Vec<Operation> {
        let mut all = Vec::from_iter(near.iter().filter_map(|&one| Some((rank(self, one)?, one))));
        all.sort_by_key(|(rank, one)| (*rank, one.path.len()));
        all.into_iter().map(|(_, one)| one.clone()).collect()
    }

    /// The words of its path that the create's lacks.
    fn further_words<'a>(&self, operation: &'a Operation) -> Vec<&'a String> {
        let words = operation.wording.topic.iter();
        words.filter(|word| !self.topic.contains(word)).collect()
    }

    /// Whether a further word names something below an object, as in `/pets/{id}/photos`.
    fn is_below_object(&self, operation: &Operation) -> bool {
        let count = |one: &Operation| one.path.matches('{').count();
        let scope = count(&self.create) - usize::from(self.own_parameter().is_some());
        count(operation) > scope && operation.wording.last_parameter.is_none()
    }

    fn read_rank(&self, operation: &Operation) -> Option<u8> {
        match self.further_words(operation).len() {
            _ if operation.wording.verb != Some(Verb::Read) => None,
            0 => Some(0),
            1 if !self.is_below_object(operation) => Some(1),
            _ => None,
        }
    }

    fn delete_rank(&self, operation: &Operation) -> Option<u8> {
        let rank = match operation.wording.verb? {
            Verb::Delete => 0,
            Verb::End => 2,
            _ => return None,
        };
        let rank = match self.further_words(operation).len() {
            0 => rank,
            1 if !self.is_below_object(operation) && !self.is_setter(operation) => rank + 1,
            _ => return None,
        };
        self.takes_key(operation).then_some(rank)
    }

    fn update_rank(&self, operation: &Operation) -> Option<u8> {
        let is_create = operation.index == self.create.index;
        let takes_most = || 2 * self.shared_fields(operation) > self.create.body().count();
        let is_unknown = operation.wording.verb.is_none() && operation.method != Method::Get;
        let rank = match () {
            () if is_create && operation.wording.verb == Some(Verb::Upsert) => 2,
            () if is_create => return self.own_parameter().map(|_| 2),
            () if self.is_plain_update(operation) => 0,
            () if self.is_setter(operation) && Self::says_update(operation) => 1,
            () if is_unknown
                && self.further_words(operation).len() > 1
                && self.ends_with_field(operation) =>
            {
                4
            }
            () if is_unknown && self.further_words(operation).len() == 1 && takes_most() => 3,
            () => return None,
        };
        self.takes_key(operation).then_some(rank)
    }

    fn says_update(operation: &Operation) -> bool {
        match operation.wording.verb {
            Some(verb) => matches!(verb, Verb::Update | Verb::Upsert),
            None => matches!(operation.method, Method::Put | Method::Patch),
        }
    }

    /// Whether nothing in its words suggests anything but an update of the whole object.
    pub(crate) fn is_plain_update(&self, operation: &Operation) -> bool {
        let is_at_object = operation.method == Method::Post
            && operation.wording.verb.is_none()
            && operation.wording.last_parameter.is_some();
        (Self::says_update(operation) || is_at_object) && self.further_words(operation).is_empty()
    }

    /// Whether its further words are the name of one of the create's arguments.
    fn is_setter(&self, operation: &Operation) -> bool {
        self.names_field(&self.further_words(operation))
    }

    /// Whether its path is that of an update with an unknown verb, and the name of an argument.
    fn ends_with_field(&self, operation: &Operation) -> bool {
        let is_below =
            |update: &Operation| operation.path.starts_with(&format!("{}/", update.path));
        self.updates.iter().any(is_below) && self.names_field(&self.further_words(operation)[1..])
    }

    fn names_field(&self, words: &[&String]) -> bool {
        let has_words = |field: &Input| {
            let own = naming::words(crate::tree::name(&field.steps)).unwrap_or_default();
            let own = Vec::from_iter(own.iter().map(|word| naming::singular(word)));
            words.iter().all(|word| own.contains(word)) && !self.may_name_key(&field.name())
        };
        !words.is_empty() && self.create.body().any(has_words)
    }

    /// How many values of its body the create has too.
    fn shared_fields(&self, operation: &Operation) -> usize {
        let is_shared = |one: &&Input| self.create.body().any(|own| own.name() == one.name());
        operation.body().filter(is_shared).count()
    }

    fn takes_key(&self, operation: &Operation) -> bool {
        !self.key_inputs(operation).is_empty()
    }

    /// The path parameter of the create that names the new object.
    pub fn own_parameter(&self) -> Option<&str> {
        self.create.wording.last_parameter.as_deref()
    }

    pub(crate) fn noun(&self) -> &str {
        self.topic.last().map_or("", String::as_str)
    }

    /// A folded name without the noun before it.
    pub(crate) fn stem(&self, name: &str) -> String {
        stem(name, self.noun())
    }

    /// Whether a folded name says that a value is the object's own id.
    pub(crate) fn names_id(&self, name: &str) -> bool {
        is_id(&self.stem(name))
    }

    /// Whether a folded name is usual for the object's own id or name.
    pub(crate) fn may_name_key(&self, name: &str) -> bool {
        self.names_id(name) || id::KEYS.contains(&self.stem(name).as_str())
    }

    /// The input of the create that has the same parent or other value as `input`.
    pub(crate) fn source_of(&self, operation: &Operation, input: &Input) -> Option<&Input> {
        let before = |operation: &Operation, one: &Input| {
            let (start, _) = operation
                .path
                .split_once(&format!("{{{}}}", one.steps[1]))?;
            let fixed: String = start.split(['{', '}']).step_by(2).collect();
            Some(fixed).filter(|_| one.is_in(PATH))
        };
        let all = self.create.inputs.iter();
        let place = before(operation, input);
        let aligned = all
            .clone()
            .find(|one| place.is_some() && before(&self.create, one) == place);
        let named = all.filter(|one| one.name() == input.name());
        aligned.or(named.min_by_key(|one| !one.is_required))
    }

    /// Whether it is a parameter of the create that says where the object is.
    pub(crate) fn is_scope(&self, input: &Input) -> bool {
        input.is_in(PATH) && Some(input.steps[1].as_str()) != self.own_parameter()
    }

    /// The required inputs that neither a constant nor the create supplies.
    pub(crate) fn open_inputs<'a>(&self, operation: &'a Operation) -> Vec<&'a Input> {
        let is_open =
            |one: &&Input| one.constant.is_none() && self.source_of(operation, one).is_none();
        let required = operation.inputs.iter().filter(|one| one.is_required);
        required.filter(is_open).collect()
    }

    /// The inputs that may take the object's key, the likeliest first.
    pub(crate) fn key_inputs<'a>(&self, operation: &'a Operation) -> Vec<&'a Input> {
        let open = self.open_inputs(operation);
        let is_open = |one: &Input| open.iter().any(|other| other.steps == one.steps);
        let mut all = Vec::from_iter(&operation.inputs);
        all.retain(|one| self.may_take_key(operation, one, is_open(one)));
        // An update may take further required values from the object.
        let needed = open
            .iter()
            .filter(|one| !one.is_in(BODY) || !Self::has_fields(operation));
        all.retain(|one| needed.clone().all(|other| other.steps == one.steps));
        all.sort_by_key(|one| {
            let is_named = self.may_name_key(&one.name());
            (
                !one.is_in(PATH),
                !is_named,
                !is_open(one),
                !one.is_required,
                one.steps.len(),
            )
        });
        all
    }

    /// A write must not be able to run without the key. So an optional input counts only in the body of a document
    /// that marks nothing as required, and an unusual name only in an operation that plainly is about one object.
    fn may_take_key(&self, operation: &Operation, input: &Input, is_open: bool) -> bool {
        let source = self.source_of(operation, input);
        let is_named = self.may_name_key(&input.name());
        let is_plain =
            operation.wording.verb != Some(Verb::End) && self.further_words(operation).is_empty();
        let marks_nothing =
            (self.create.body().chain(operation.body())).all(|one| !one.is_required);
        match input.is_required {
            _ if !input.may_be_key() || source.is_some_and(|own| self.is_scope(own)) => false,
            _ if operation.wording.verb == Some(Verb::Read) => input.is_required || is_named,
            true if input.is_in(PATH) || is_named => true,
            true => is_plain && (is_open || !input.is_in(BODY) || !Self::has_fields(operation)),
            false => is_named && marks_nothing && input.is_in(BODY),
        }
    }

    /// Whether its body has the object's values, beside any key.
    fn has_fields(operation: &Operation) -> bool {
        !matches!(
            operation.wording.verb,
            Some(Verb::Read | Verb::Delete | Verb::End)
        )
    }

    /// Whether a read needs no key, so that it may list the objects.
    pub(crate) fn may_list(&self, operation: &Operation) -> bool {
        let is_own = |one: &Input| {
            let source = self.source_of(operation, one);
            source.is_some_and(|own| {
                !self.is_scope(own) && (one.is_in(PATH) || self.may_name_key(&one.name()))
            })
        };
        self.open_inputs(operation).is_empty()
            && !operation
                .inputs
                .iter()
                .any(|one| one.is_required && is_own(one))
    }

    /// Whether an object of the create could be read and deleted again.
    pub fn is_complete(&self) -> bool {
        let is_usable = |read: &Operation| self.may_list(read) || self.takes_key(read);
        !self.deletes.is_empty() && self.reads.iter().any(is_usable)
    }

    /// Lets the operations with these indexes be tried first, and be kept if they work.
    pub fn prefer(&mut self, indexes: Vec<usize>) {
        for all in [&mut self.reads, &mut self.updates, &mut self.deletes] {
            all.sort_by_key(|one| !indexes.contains(&one.index));
        }
        self.preferred = indexes;
    }

    pub(crate) fn prefers(&self, operation: &Operation) -> bool {
        self.preferred.contains(&operation.index)
    }

    /// All its operations, each once.
    pub fn operations(&self) -> impl Iterator<Item = &Operation> {
        let others = self.reads.iter().chain(&self.updates).chain(&self.deletes);
        std::iter::once(&self.create).chain(others.filter(|one| one.index != self.create.index))
    }
}
