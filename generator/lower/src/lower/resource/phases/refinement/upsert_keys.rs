//! Finds the arguments by which an upsert selects its object, if it serves as the update. Another value would write
//! a second object and leave the first, so they force replacement.
//!
//! | The upsert's keys are | Example |
//! | --- | --- |
//! | Those that the delete requires too | `PUT /role {userId, role}` with `DELETE /role {userId}` |
//! | Those that its description names, if it takes no id | "Links are upserted on vendor" |
//! | Without such a sentence, all that may be | Each required scalar, name and id that is no secret |

use crate::infer::evidence::fields;
use crate::infer::{self, safety};
use crate::lexicon::{last_word, sentences, split, upserts};
use crate::lower::context::Subject;
use crate::lower::decided::{self, EntryKey};
use crate::lower::operation::crud::Crud;
use crate::model::{Attribute, AttributeMap, Fact, OnConflict, Presence, Resource, Sent};
use crate::openapi::{Api, Operation};
use tfsdk_conventions::collections::IntoMap;
use tfsdk_conventions::id;

pub fn settle(subject: Subject<'_>, crud: &Crud<'_>, resource: &mut Resource) {
    let (api, proposal) = (subject.context.api, subject.proposal);
    let is_mapped = decided::in_entry(subject.user_entry(), &[EntryKey::Update]);
    if proposal.update != proposal.create || is_mapped {
        return;
    }
    let mut keys = required_by_delete(api, crud, &resource.attributes);
    if safety::upserts_by_values(api, crud.create, crud.reading.named, &proposal.noun) {
        let described = matching(&resource.attributes, |key| is_described(crud.create, key));
        if described.is_empty() {
            keys.extend(matching(&resource.attributes, may_be_key));
        } else {
            refuse_existing(subject, &described, resource);
            keys.extend(described);
        }
    }
    for name in keys {
        if let Some(key) = resource
            .attributes
            .get_mut(&name)
            .filter(|key| !key.replaces)
        {
            key.replaces = true;
            let because = "with another value, the update would write a second object";
            key.reasons.push(Fact::UpsertKey.because(because));
        }
    }
}

/// The names of the scalar arguments in the body that pass `test` and are no secrets.
fn matching(attributes: &AttributeMap, test: impl Fn(&Attribute) -> bool) -> Vec<String> {
    let found = attributes.iter().filter(|(_, attribute)| {
        attribute.presence.is_argument()
            && attribute.sent != Sent::Never
            && attribute.kind.is_scalar()
            && !attribute.sensitive
            && !attribute.is(Fact::LikelySecret)
            && test(attribute)
    });
    found.map(|(name, _)| name.clone()).collect()
}

fn required_by_delete(api: &Api, crud: &Crud<'_>, attributes: &AttributeMap) -> Vec<String> {
    // A delete with the id in its path needs no key beside it.
    let is_keyless = |delete: &&Operation| !infer::key(&delete.path).ends_with("{}");
    let Some(delete) = crud.delete.filter(is_keyless) else {
        return Vec::new();
    };
    let inputs = fields::inputs(api, delete);
    matching(attributes, |argument| {
        let property = argument.request_property();
        let is_required = inputs
            .iter()
            .any(|input| input.is_required && input.name == property);
        is_required && is_named_like_key(argument)
    })
}

fn is_described(create: &Operation, argument: &Attribute) -> bool {
    let name = split(&argument.request_property());
    let text = format!("{}\n{}", create.summary, create.description);
    !name.is_empty()
        && sentences(&text).filter_map(after_phrase).any(|keys| {
            let words = split(keys);
            words.windows(name.len()).any(|part| part == name)
        })
}

/// The clause that follows a phrase such as "upserted on".
fn after_phrase(sentence: &str) -> Option<&str> {
    let lower = sentence.to_ascii_lowercase();
    let mut phrases = upserts::BEFORE_KEYS.iter();
    let start = phrases.find_map(|phrase| Some(lower.find(phrase)? + phrase.len()))?;
    let rest = &lower[start..];
    let end = [" exist", " already", ";"]
        .iter()
        .filter_map(|word| rest.find(word))
        .min();
    Some(&sentence[start..start + end.unwrap_or(rest.len())])
}

fn may_be_key(argument: &Attribute) -> bool {
    argument.presence == Presence::Required || is_named_like_key(argument)
}

fn is_named_like_key(argument: &Attribute) -> bool {
    let word = last_word(&argument.request_property());
    let mut keys = id::OPAQUE
        .iter()
        .chain(id::UNIQUE)
        .chain(&["email", "login", "user", "username"]);
    keys.any(|key| *key == word)
}

/// Makes the create search the list for the `keys` first, because it would overwrite an object that has them.
fn refuse_existing(subject: Subject<'_>, keys: &[String], resource: &mut Resource) {
    let is_searchable = |name: &String| {
        let key = &resource.attributes[name.as_str()];
        key.presence == Presence::Required && key.is_readable()
    };
    let is_mapped = decided::in_entry(
        subject.user_entry(),
        &[EntryKey::Find, EntryKey::OnConflict],
    );
    if is_mapped || !keys.iter().all(is_searchable) {
        return;
    }
    let listing_read = resource
        .operations
        .read
        .iter()
        .find(|read| !read.among.is_empty());
    let Some(mut find) = resource.find.as_ref().or(listing_read).cloned() else {
        return;
    };
    let pairs = keys.iter().map(|name| {
        (
            resource.attributes[name.as_str()].wire.clone(),
            name.clone(),
        )
    });
    find.among = pairs.into_map();
    resource.find = Some(find);
    resource.on_conflict = OnConflict::Error;
}
