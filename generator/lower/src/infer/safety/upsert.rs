//! Decides whether a create is an upsert, which may be sent again for an existing object and so can serve as the
//! update. This matters because a resource without an update is replaced on every change.

use crate::infer::evidence::fields::{self, Input, Object};
use crate::infer::evidence::meaning::Meaning;
use crate::infer::{self, Form, Proposal, id_names, wording};
use crate::lexicon::{upserts, writes};
use crate::model::Topic;
use crate::naming::{Verb, verbs};
use crate::openapi::{Api, Method, Operation};
use crate::source::{Pointer, Tree};
use tfsdk_conventions::{id, is_listed};

/// Corrects `proposal.update`: removes an update that can only create, and uses the create as the update if it is an
/// upsert and there is no better one.
pub(super) fn correct_update(api: &Api, proposal: &mut Proposal) {
    let at = |index: Option<usize>| index.map(|index| &api.operations[index]);
    let item = at(proposal.read).or(at(proposal.delete));
    let Some((create, item)) = at(proposal.create).zip(item) else {
        return;
    };
    let is_at_object = |write: &Operation| {
        infer::key(&write.path).starts_with(&infer::key(&item.path))
            || Meaning::of(write).route.has_item()
    };
    let is_refused = || proposal.update == proposal.create && refuses_key(api, create);
    // Without a delete the update can stay: a replacement would send the same request and delete nothing.
    if proposal.delete.is_some()
        && at(proposal.update)
            .is_some_and(|one| only_creates(one, is_at_object(one)) || is_refused())
    {
        proposal.update = None;
        Topic::retract(&[Topic::UPDATE], &mut proposal.reasons);
    }
    let count = |write: &Operation| fields::writable(api, write, &proposal.noun).len();
    let sets_part = |update: &Operation| {
        count(update) == 1
            && count(create) > 2
            && update.path.starts_with(&format!("{}/", item.path))
    };
    let finds_object = || {
        body_identifies_object(api, create, item, &proposal.noun)
            || upserts_by_values(api, create, item, &proposal.noun)
    };
    if at(proposal.update).is_none_or(sets_part)
        && proposal.form == Form::Item
        && upserts(create)
        && finds_object()
        && !refuses_key(api, create)
    {
        proposal.update = proposal.create;
        Topic::retract(&[Topic::UPDATE], &mut proposal.reasons);
        let because = format!(
            "`{}` creates or updates the object with its key",
            create.call()
        );
        proposal
            .reasons
            .push(infer::reason("update.upsert", because));
    }
}

fn upserts(create: &Operation) -> bool {
    let meaning = Meaning::of(create);
    is_described_as_upsert(create) || meaning.verb == Verb::Upsert && !only_creates(create, false)
}

/// Whether the body has the key of the object and something to change. Without the key, each request adds an object.
fn body_identifies_object(api: &Api, create: &Operation, item: &Operation, noun: &str) -> bool {
    let taken = fields::writable(api, create, noun);
    let known = infer::parameters(&create.path).len();
    let keys = Vec::from_iter(infer::parameters(&item.path).into_iter().skip(known));
    // A response with only an id may have a new id after each write, unless the operation is named as an upsert.
    let may_change = |key: &str| {
        let returned = Object::returned(api, create, noun).own;
        let is_required = fields::inputs(api, create)
            .iter()
            .any(|one| one.is_required && one.name == key);
        returned.len() == 1
            && returned.key(key, noun).is_some()
            && !is_required
            && !Meaning::of(create).states(Verb::Upsert)
    };
    // If the object has no id property, `{id}` in the path stands for its name.
    let key_in_body = |parameter: &str| {
        let shown = Object::returned(api, item, noun).own;
        let is_natural = !shown.is_empty()
            && id::OPAQUE
                .iter()
                .chain([&parameter])
                .all(|id| shown.key(id, noun).is_none());
        fields::key_for(&taken, parameter, noun)
            .or_else(|| taken.get(&id_names::without_inner_noun(parameter, noun)?))
            .or_else(|| fields::key_for(&taken, noun, noun).filter(|_| is_natural))
    };
    // An import would lack a parent that only the create has.
    infer::shared_parameters(&create.path, &item.path) == known
        && (1..taken.len()).contains(&keys.len())
        && (keys.iter()).all(|key| key_in_body(key).is_some_and(|key| !may_change(key)))
}

/// Whether `create` is described as an upsert and takes no id, so that it finds an existing object by other values.
pub(crate) fn upserts_by_values(
    api: &Api,
    create: &Operation,
    item: &Operation,
    noun: &str,
) -> bool {
    let known = infer::parameters(&create.path).len();
    let parameters = infer::parameters(&item.path);
    let Some([id]) = parameters.get(known..) else {
        return false;
    };
    let taken = fields::writable(api, create, noun);
    let shown = Object::returned(api, create, noun).own;
    let may_be_key =
        |input: &Input| input.is_required && input.is_scalar && shown.get(&input.name).is_some();
    is_described_as_upsert(create)
        && infer::shared_parameters(&create.path, &item.path) == known
        && writes::is_opaque_id(id)
        && taken.key(id, noun).is_none()
        && taken.len() > 1
        && fields::inputs(api, create).iter().any(may_be_key)
        && !body_identifies_object(api, create, item, noun)
}

/// Whether the document says that the operation both creates and updates.
pub fn is_described_as_upsert(operation: &Operation) -> bool {
    let mut sentences = operation.description.split_terminator(['.', '\n']);
    let first = sentences.clone().next().unwrap_or_default();
    let last_segment = infer::fixed_segments(&operation.path).pop();
    let names = [operation.id.as_deref(), last_segment];
    let mut titles = [&operation.summary, first]
        .into_iter()
        .chain(names.into_iter().flatten());
    let is_denied = sentences.clone().any(|text| refuses_existing(&words(text)));
    titles.any(|text| offers_both(&words(text)))
        || !is_denied && sentences.any(|text| updates_existing(&words(text)))
}

/// "Upsert", "create or replace", "adds a new widget or updates one", "add/edit".
fn offers_both(words: &[String]) -> bool {
    // As in "this is not an upsert".
    let denial = words
        .iter()
        .position(|word| upserts::OFFER_NEGATIONS.contains(&word.as_str()));
    let words = &words[..denial.unwrap_or(words.len())];
    let creates = |word: &String| matches!(Verb::of(word), Some(Verb::Create | Verb::Add));
    let updates = |word: &String| {
        Verb::certain(word) == Some(Verb::Update)
            || ["replace", "overwrite"].contains(&word.as_str())
    };
    let follows = |first: &dyn Fn(&String) -> bool, second: &dyn Fn(&String) -> bool| {
        let rest = words
            .iter()
            .position(first)
            .map_or(&[][..], |at| &words[at..]);
        (rest.windows(2)).any(|pair| pair[0] == "or" && second(&pair[1]))
    };
    words.iter().any(|word| word == "upsert")
        || follows(&creates, &updates)
        || follows(&updates, &creates)
}

/// "If it exists already, it is updated", "updates it, and creates it if it does not exist".
fn updates_existing(words: &[String]) -> bool {
    let has = |stems: &[&str]| {
        let mut all = words.iter();
        all.any(|word| stems.iter().any(|stem| word.starts_with(stem)))
    };
    let has_word = |list: &[&str]| words.iter().any(|word| list.contains(&word.as_str()));
    // "It is updated instead" describes this operation, and "update it instead" points to another.
    let is_described = ["is updated instead", "will be updated instead"]
        .map(self::words)
        .iter()
        .any(|phrase| words.windows(phrase.len()).any(|part| part == phrase));
    let points_elsewhere = has_word(&["instead"]) && !is_described;
    has_word(&["if", "when"])
        && !points_elsewhere
        && has_word(&["exist"])
        && has(&upserts::UPDATE_STEMS)
        && !has(&upserts::UPDATE_HEDGES)
        && !has_word(&["use"])
        && (has(&["creat"]) || !has_word(&upserts::UPDATE_NEGATIONS))
}

fn words(text: &str) -> Vec<String> {
    gen_search::words::singulars(&text.replace('/', " or "))
}

/// Whether a second request for the same object would be refused, or would add another. For a write at the object's own
/// path (`is_at_object`), being named "create" is not enough: many documents name only its first use.
pub(crate) fn only_creates(operation: &Operation, is_at_object: bool) -> bool {
    let meaning = Meaning::of(operation);
    let is_named = meaning.states(Verb::Create);
    if operation.method == Method::Patch || meaning.is_stated && !is_named {
        return false;
    }
    let mut successes = operation
        .responses
        .iter()
        .filter(|one| one.status.starts_with('2'));
    let is_always_new =
        wording::has_status(operation, "201") && successes.all(|one| one.status == "201");
    let refuses = sentences(operation).iter().any(|one| refuses_existing(one));
    let is_evident = match is_named {
        true => !is_at_object || refuses || is_always_new,
        false => refuses && is_always_new,
    };
    is_evident && !may_update(operation)
}

fn sentences(operation: &Operation) -> Vec<Vec<String>> {
    let text = format!("{}. {}", wording::title(operation), operation.description);
    text.split(['.', '\n']).map(words).collect()
}

fn may_update(operation: &Operation) -> bool {
    sentences(operation)
        .iter()
        .any(|one| offers_both(one) || updates_existing(one))
        || wording::mentions(&wording::title(operation), verbs::UPDATING)
}

/// Whether the document says that `create` fails for a key that exists, in prose or by an error response.
pub(crate) fn refuses_key(api: &Api, create: &Operation) -> bool {
    if create.method == Method::Patch || may_update(create) {
        return false;
    }
    // "A user with this email exists" is about another value than the key, and so is "unless `overwrite` is set".
    let is_about_key = |text: &[String]| {
        let is_named = |name: &str| {
            let name = words(name);
            !name.is_empty() && text.windows(name.len()).any(|part| part == name)
        };
        let is_key = |name: &str| {
            let name = words(name);
            let is_in_path = infer::parameters(&create.path)
                .iter()
                .any(|key| words(key).ends_with(&name));
            let is_noun = infer::fixed_segments(&create.path)
                .iter()
                .any(|one| words(one) == name);
            is_in_path
                || is_noun
                || matches!(&name[..], [only] if id::PLAIN.contains(&only.as_str()) || id::is_name(only))
        };
        fields::inputs(api, create)
            .iter()
            .all(|one| !is_named(&one.name) || is_key(&one.name))
    };
    let errors = client_errors(api, create);
    let is_stated = sentences(create)
        .iter()
        .any(|one| refuses_existing(one) && is_about_key(one))
        || errors
            .iter()
            .any(|(_, text)| says_taken(text) && is_about_key(text));
    // A bare 409 may be what every operation lists, or stand for a concurrent change.
    let has_conflict = |errors: &[(String, Vec<String>)]| {
        errors.iter().any(|(status, text)| {
            status == "409"
                && text
                    .iter()
                    .all(|word| is_listed(word, upserts::BARE_CONFLICT))
        })
    };
    let mut others = api
        .operations
        .iter()
        .filter(|one| one.path == create.path && one.method != create.method);
    is_stated
        || has_conflict(&errors)
            && Meaning::of(create).states(Verb::Create)
            && !others.any(|one| has_conflict(&client_errors(api, one)))
}

/// The status and the words of the description of each 4xx response. The operation itself has only the successful ones.
pub fn client_errors(api: &Api, operation: &Operation) -> Vec<(String, Vec<String>)> {
    let file = api.sources.file(operation.position.file);
    let all = file.at(&operation.position.pointer.child("responses"));
    let errors = all
        .into_iter()
        .flat_map(Tree::members)
        .filter(|(status, _)| status.starts_with('4'));
    let described = errors.map(|(status, response)| {
        let target = response.get("$ref").and_then(Tree::as_str);
        let target = target.and_then(|target| file.at(&Pointer::parse(target.strip_prefix('#')?)));
        let text = target
            .unwrap_or(response)
            .get("description")
            .and_then(Tree::as_str);
        (status.to_string(), words(text.unwrap_or_default()))
    });
    described.collect()
}

/// "A note with this key exists", "duplicate key", "the name is already taken".
fn says_taken(words: &[String]) -> bool {
    let has = |list: &str| words.iter().any(|word| is_listed(word, list));
    (has("exist duplicate") || has("already") && has(upserts::TAKEN))
        && !has(upserts::TAKEN_NEGATIONS)
}

/// "Fails if it already exists."
fn refuses_existing(words: &[String]) -> bool {
    let has = |list: &[&str]| words.iter().any(|word| list.contains(&word.as_str()));
    has(&["exist"]) && has(&upserts::REFUSALS) && !has(&upserts::REFUSAL_NEGATIONS)
}
