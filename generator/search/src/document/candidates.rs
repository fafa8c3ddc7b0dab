//! Selects, among the operations near a create, those that are safe to try as its read, update and delete. Together
//! they form a [`Family`]. An action such as `POST /pets/{id}/feed` must never be selected.
//!
//! An operation's *extra words* are the words of its path that are neither verbs nor the resource's name: `feed` above.

use super::grouping::Topic;
use super::{Family, Input, Operation};
use crate::tree;
use gen_input::openapi::Method;
use gen_model::naming::Verb;
use tfsdk_conventions::Template;
use tfsdk_conventions::collections::OrderBy;

/// An operation with an unknown verb may be an update only if it takes this many of the create's arguments besides a key.
const MIN_SHARED_ARGUMENTS: usize = 3;

impl Family {
    /// Selects the candidates for `create` among the operations `near`, whose paths all have the words `own`.
    pub(super) fn of(create: &Operation, own: &Topic, near: &[&Operation]) -> Self {
        let mut topic = create.wording.topic.clone();
        topic.retain(|word| own.contains(word.as_str()));
        let family = Self {
            create: create.clone(),
            reads: Vec::new(),
            updates: Vec::new(),
            deletes: Vec::new(),
            topic,
            preferred: Vec::new(),
            key_stems: Default::default(),
            unwraps_rows: false,
        };
        let mut near = near.to_vec();
        near.order_by_key(|one| one.path.len());
        Self {
            reads: family.reads_among(&near),
            updates: family.updates_among(&near),
            deletes: family.deletes_among(&near),
            ..family
        }
    }

    /// Whether the create's path has, apart from a verb, only words that the other operations share.
    pub fn has_plain_create(&self) -> bool {
        self.extra_words(&self.create).is_empty()
    }

    /// The family without the writes that only a real server could confirm as an update or a delete.
    pub(crate) fn without_uncertain_writes(&self) -> Option<Self> {
        let has_list = |one: &Operation| one.main_object().iter().any(|step| step == tree::FIRST);
        let is_bulk = |one: &Operation| has_list(one) && one.wording.last_parameter.is_none();
        let takes_keys = |one: &Operation| {
            self.key_inputs(one)
                .first()
                .is_some_and(|key| key.steps.last().is_some_and(|last| last == tree::FIRST))
        };
        let updates_whole_object = |one: &Operation| match one.index == self.create.index {
            true => one.wording.verb == Some(Verb::Upsert) || one.method == Method::Put,
            false => self.is_plain_update(one),
        };
        let sets_argument = |one: &Operation| {
            let words = self.extra_words(one);
            one.body().any(|input| self.is_named_by(input, &words))
        };
        let (mut family, has_whole_update) =
            (self.clone(), self.updates.iter().any(updates_whole_object));
        family.updates.retain(|one| {
            has_whole_update && !is_bulk(one) && (updates_whole_object(one) || sets_argument(one))
        });
        family
            .deletes
            .retain(|one| self.extra_words(one).is_empty() || takes_keys(one));
        family
            .updates
            .iter_mut()
            .chain([&mut family.create])
            .for_each(Operation::prefer_named_object);
        // A PUT of a list may replace the whole collection.
        let is_replacing = self.create.method == Method::Put && is_bulk(&self.create);
        Some(family).filter(|one| one.is_complete() && !is_replacing)
    }

    /// The best lists, and then the best single-object reads. A GET is best, and then the fewest extra path words.
    fn reads_among(&self, near: &[&Operation]) -> Vec<Operation> {
        let rank = |one: &Operation| {
            let extra = self.extra_words(one);
            let extra_count = extra.len();
            let is_near = extra_count == 0 || extra_count == 1 && !self.is_below_object(one);
            // `GET /ResetPet` would act in each refresh.
            let is_action = extra.iter().any(|word| Verb::of(word) == Some(Verb::Act));
            (one.wording.verb == Some(Verb::Read) && is_near && !is_action)
                .then_some((one.method != Method::Get, extra_count))
        };
        let lists = best(near, |one| rank(one).filter(|_| self.may_list(one)));
        let mut reads = best(near, |one| {
            rank(one).filter(|_| !self.may_list(one) && self.takes_key(one))
        });
        reads.splice(..0, lists);
        // Where a `GET` reads, a `POST` without a documented response does something else, whatever it is called.
        let has_get = reads.iter().any(|one| one.method == Method::Get);
        reads.retain(|one| one.method == Method::Get || !has_get || one.has_response());
        reads
    }

    /// The updates of the whole object, and then those of single arguments.
    fn updates_among(&self, near: &[&Operation]) -> Vec<Operation> {
        let mut all = best(near, |one| {
            self.update_rank(one).filter(|_| self.takes_key(one))
        });
        // A list may stand for the whole collection, so it is the last resort.
        let is_bulk = |one: &Operation| one.body().any(|input| input.steps[1] == tree::FIRST);
        if !all.iter().all(is_bulk) {
            all.retain(|one| !is_bulk(one));
        }
        let is_setter = |one: &&&Operation| {
            let mut words = self.extra_words(one);
            let above = all
                .iter()
                .find(|update| one.path.starts_with(&format!("{}/", update.path)));
            let above =
                above.filter(|update| update.wording.verb.is_none() && update.method == one.method);
            words.retain(|word| above.is_none_or(|update| !update.wording.topic.contains(word)));
            let mut own = one
                .body()
                .filter(|input| self.source_of(one, input).is_some());
            (above.is_some() || says_update(one))
                && self.takes_key(one)
                && own.any(|input| self.is_named_by(input, &words))
        };
        let known = Vec::from_iter(all.iter().map(|one| one.index));
        let setters = Vec::from_iter(near.iter().filter(is_setter).map(|one| (*one).clone()));
        all.extend(
            setters
                .into_iter()
                .filter(|one| !known.contains(&one.index)),
        );
        all
    }

    /// How likely `operation` is the update of the whole object; 0 is best.
    fn update_rank(&self, operation: &Operation) -> Option<u8> {
        let (verb, extra_count) = (operation.wording.verb, self.extra_words(operation).len());
        let own = operation.body().filter(|one| !self.may_name_key(&one.name));
        let is_shared = |one: &&Input| self.create.has_in_body(&one.name);
        let shared = own.clone().filter(is_shared).count();
        let takes_most =
            shared >= MIN_SHARED_ARGUMENTS && 2 * (shared + 1) > self.create.body().count();
        let takes_little_else = shared > 0 && 2 * shared >= own.count();
        match () {
            () if operation.index == self.create.index => {
                (verb == Some(Verb::Upsert) || self.own_parameter().is_some()).then_some(2)
            }
            () if self.is_plain_update(operation) => Some(u8::from(!says_update(operation))),
            () if extra_count != 1 || operation.method == Method::Get => None,
            () if verb == Some(Verb::Update) && !self.is_below_object(operation) => {
                takes_little_else.then_some(3)
            }
            () => (verb.is_none() && takes_most).then_some(4),
        }
    }

    /// The deletes to try. If there is a plain "delete", even an unusable one, a verb like "retire" is no delete.
    fn deletes_among(&self, near: &[&Operation]) -> Vec<Operation> {
        let is_of_object = |one: &Operation| {
            let words = self.extra_words(one);
            let is_of_other = words.iter().any(|word| one.wording.objects.contains(word));
            let clears_argument = self
                .create
                .body()
                .any(|input| self.is_named_by(input, &words));
            words.len() < 2 && !is_of_other && !clears_argument && !self.is_below_object(one)
        };
        let has_plain = near
            .iter()
            .any(|one| one.wording.verb == Some(Verb::Delete) && is_of_object(one));
        let verb = if has_plain { Verb::Delete } else { Verb::End };
        best(near, |one| {
            let applies =
                one.wording.verb == Some(verb) && is_of_object(one) && self.takes_key(one);
            applies.then(|| self.extra_words(one).len())
        })
    }

    /// Whether the operation's words suggest an update of the whole object and nothing else.
    pub(crate) fn is_plain_update(&self, operation: &Operation) -> bool {
        let is_argument = |one: &Input| self.create.has_in_body(&one.name);
        let is_at_object = operation.method == Method::Post
            && operation.wording.verb.is_none()
            && operation.wording.last_parameter.is_some()
            && 2 * operation.body().filter(|one| is_argument(one)).count()
                > operation.body().count();
        (says_update(operation) || is_at_object) && self.extra_words(operation).is_empty()
    }

    /// The words of the operation's path that do not name the family's objects.
    pub(super) fn extra_words<'a>(&self, operation: &'a Operation) -> Vec<&'a String> {
        let words = operation.wording.topic.iter();
        words.filter(|word| !self.topic.contains(word)).collect()
    }

    /// Whether an extra word names something below an object, as in `/pets/{id}/photos`.
    fn is_below_object(&self, operation: &Operation) -> bool {
        let count = |one: &Operation| Template::new(&one.path).parameters().count();
        let scope = count(&self.create) - usize::from(self.own_parameter().is_some());
        let rest = operation.path.splitn(scope + 2, '}').nth(scope + 1);
        rest.is_some_and(|rest| {
            self.extra_words(operation)
                .iter()
                .any(|word| rest.to_lowercase().contains(word.as_str()))
        })
    }

    /// Whether `input` is not a key and its name has all of `words`.
    fn is_named_by(&self, input: &Input, words: &[&String]) -> bool {
        let own = super::words::singulars(tree::name(&input.steps));
        !words.is_empty()
            && words.iter().all(|word| own.contains(word))
            && !self.may_name_key(&input.name)
    }
}

fn says_update(operation: &Operation) -> bool {
    match operation.wording.verb {
        Some(verb) => matches!(verb, Verb::Update | Verb::Upsert),
        None => matches!(operation.method, Method::Put | Method::Patch),
    }
}

/// The operations with the lowest rank: if one is plainly named, one with an unusual word does something else.
fn best<R: Ord>(all: &[&Operation], rank: impl Fn(&Operation) -> Option<R>) -> Vec<Operation> {
    let lowest = all.iter().filter_map(|one| rank(one)).min();
    let best = all
        .iter()
        .filter(|one| lowest.is_some() && rank(one) == lowest);
    best.map(|one| (*one).clone()).collect()
}
