//! Can the update change each argument that it is sent for?

use super::words;
use crate::audit::finding::listed;
use crate::audit::subject::{Member, Step, Subject, pointer};
use crate::audit::{Finding, Kind, Repair};
use crate::fit::Role;
use crate::fit::body::Body;
use crate::lexicon::{has_phrase, sentences};
use crate::model::{self, Presence, Sent};
use crate::source::{Pointer, Tree};
use gen_input::mapping::keys::{ResourceKey, SettingsKey};
use std::collections::BTreeSet;
use tfsdk_conventions::suggestion::Value;

pub fn check(subject: &Subject<'_>) -> Vec<Finding> {
    let Some(update) = subject.step(Role::Update) else {
        return Vec::new();
    };
    let updated = Vec::from_iter(subject.members.iter().filter(|one| is_updated(one)));
    let mut found = Vec::from_iter(updated.iter().filter_map(|one| immutable(subject, one)));
    found.extend(excluded(subject, update, &updated));
    if update.call.body == model::Body::JsonPatch || update.call.media_type.contains("json-patch") {
        found.extend(unpatched(subject, update, &updated));
        found.extend(object_as_patch(update));
    }
    found
}

fn is_updated(member: &Member<'_>) -> bool {
    let is_in_place = |one: &model::Attribute| {
        !one.replaces
            && one.replaces_when.is_empty()
            && one.sent == Sent::Always
            && !one.has_mapped(SettingsKey::Replace)
    };
    member.is_sent_argument() && member.is_single() && member.chain().all(is_in_place)
}

fn immutable(subject: &Subject<'_>, member: &Member<'_>) -> Option<Finding> {
    let address = &member.address;
    if !words::says_immutable(&member.attribute.description) {
        return None;
    }
    let message = format!(
        "`{address}` is updated in place, but its description says that it cannot be changed"
    );
    let position = subject.position(&member.in_request(subject.api, &subject.sent));
    let finding = Finding::new(Kind::UpdateRefused, address, &position, message);
    Some(finding.repaired_by([Repair::rule(&[address], SettingsKey::Replace, true)]))
}

/// The update's own description names arguments that it cannot change, or the only ones that it can.
fn excluded(subject: &Subject<'_>, update: Step<'_>, updated: &[&Member<'_>]) -> Option<Finding> {
    let top = updated
        .iter()
        .filter(|one| one.outer.is_empty() && !one.attribute.inline);
    let fixed = sentences(&update.documented.description).find_map(|sentence| {
        let is_denial =
            words::says_immutable(sentence) && !has_phrase(sentence, &["other", "only"]);
        if !is_denial && !words::limits_update(sentence) {
            return None;
        }
        let names = top.clone().map(|one| one.name);
        let (named, others): (Vec<_>, Vec<_>) = names.partition(|name| {
            words::mentions(sentence, name) && !words::mentions(subject.type_name, name)
        });
        match is_denial {
            _ if named.is_empty() => None,
            true => Some(named),
            false => (!others.is_empty()).then_some(others),
        }
    })?;
    let message = format!(
        "a change of {} is sent to `{}`, whose description excludes it",
        listed(&fixed),
        update.documented.call()
    );
    let finding = Finding::new(
        Kind::UpdateRefused,
        "",
        &update.documented.position,
        message,
    );
    Some(finding.repaired_by([Repair::rule(&fixed, SettingsKey::Replace, true)]))
}

/// A `PUT` sends the whole object, also under the media type of a JSON Patch.
fn object_as_patch(update: Step<'_>) -> Option<Finding> {
    if !update.call.sends_full_object() {
        return None;
    }
    let message = format!(
        "`{}` takes a JSON Patch, and the whole object is sent",
        update.documented.call()
    );
    let repair = Repair::entry(
        ResourceKey::Update,
        Value::object([("body", "json_patch".into())]),
    );
    Some(
        Finding::new(
            Kind::BodyType,
            "update",
            &update.documented.position,
            message,
        )
        .repaired_by([repair]),
    )
}

/// A JSON Patch has no schema of the object, so only the values or the examples of `path` show what it can change.
fn unpatched(subject: &Subject<'_>, update: Step<'_>, updated: &[&Member<'_>]) -> Option<Finding> {
    let api = subject.api;
    let media = update.documented.commands().or(update.documented.body())?;
    let commands = Body::of([api.schema(media.schema.as_ref()?)]).at(api, &update.call.wraps);
    let allowed = commands.elements(api).at(api, "path");
    let values = allowed
        .schemas
        .iter()
        .flat_map(|one| &one.values)
        .filter_map(Tree::as_str);
    let patterns = allowed.schemas.iter().flat_map(|one| &one.patterns);
    let mut paths = Vec::from_iter(
        values
            .map(str::to_owned)
            .chain(patterns.flat_map(|one| alternatives(one))),
    );
    let is_complete = !paths.is_empty();
    if !is_complete {
        paths = paths_of_examples(subject, update);
    }
    let properties = paths
        .iter()
        .filter_map(|path| pointer(path).segments().next());
    let properties = BTreeSet::from_iter(properties);
    // Examples are never complete, so they only tell against what defines the object.
    let others = updated.iter().filter(|one| {
        let is_defining =
            one.attribute.presence == Presence::Required && words::is_defining(one.name);
        one.outer.is_empty()
            && !one.attribute.inline
            && (is_complete || is_defining)
            && !properties.contains(&one.attribute.request_property())
    });
    let others = Vec::from_iter(others.map(|one| one.name));
    if properties.is_empty() || others.is_empty() {
        return None;
    }
    let message = format!(
        "a change of {} is sent as a JSON Patch, but `{}` {} only {}",
        listed(&others),
        update.documented.call(),
        if is_complete {
            "can patch"
        } else {
            "has examples that patch"
        },
        listed(&Vec::from_iter(properties))
    );
    let finding = Finding::new(
        Kind::UpdateRefused,
        "",
        &update.documented.position,
        message,
    );
    Some(finding.repaired_by([Repair::rule(&others, SettingsKey::Replace, true)]))
}

/// The start of each path in a pattern such as `^(/name|/order/number)$`; none for any other kind of pattern.
fn alternatives(pattern: &str) -> Vec<String> {
    let plain = pattern.replace('\\', "");
    let start = |alternative: &str| {
        let rest = alternative
            .trim_start_matches(['^', '('])
            .strip_prefix('/')?;
        let name = rest.split(['/', ')', '$', '(']).next()?;
        let is_literal =
            !name.is_empty() && name.chars().all(|one| one.is_alphanumeric() || one == '_');
        is_literal.then(|| format!("/{name}"))
    };
    let all: Option<Vec<String>> = plain.split('|').map(start).collect();
    all.unwrap_or_default()
}

/// The `path` of each command in all examples of the request.
fn paths_of_examples(subject: &Subject<'_>, update: Step<'_>) -> Vec<String> {
    let position = &update.documented.position;
    let file = subject.api.sources.file(position.file);
    let resolved = |node: &'_ Tree| -> Option<Tree> {
        match node.get("$ref").and_then(Tree::as_str) {
            Some(target) => file
                .at(&Pointer::from_fragment(target.strip_prefix('#')?))
                .cloned(),
            None => Some(node.clone()),
        }
    };
    let request = file
        .at(&position.pointer.child("requestBody"))
        .and_then(resolved)
        .unwrap_or_default();
    let mut examples = Vec::new();
    for (_, media) in request.get("content").map_or(&[][..], Tree::members) {
        examples.extend(media.get("example").cloned());
        for (_, named) in media.get("examples").map_or(&[][..], Tree::members) {
            examples.extend(resolved(named).and_then(|one| one.get("value").cloned()));
        }
    }
    let lists = examples
        .iter()
        .filter_map(|one| one.at(&pointer(&update.call.wraps)));
    let paths = lists
        .flat_map(Tree::elements)
        .filter_map(|command| command.get("path")?.as_str());
    paths.map(str::to_owned).collect()
}
