//! Finishes the lists whose objects have requests of their own, after the mapping's `attributes` and `rules`. A member
//! never replaces the parent: a change that `update` does not take replaces only its element.

use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::lower::overrides::renaming;
use crate::mapping::ResourceMapping;
use crate::model::{
    Attribute, AttributeMap, Body, Equality, Fact, Kind, Presence, Resource, Returned, Sent, Then,
    Topic,
};
use serde_json::{Value as Json, json};
use tfsdk_conventions::placeholder::{ElementEdit, SPREAD};

pub fn settle(entry: Option<&ResourceMapping>, resource: &mut Resource, sink: &mut Sink) {
    let Some(entry) = entry else {
        return;
    };
    for (name, stated) in &entry.parts.members {
        let renamed = renaming::followed(name, entry);
        let requests = &mut resource.operations.then;
        let is_own = |then: &Then| {
            then.edited_object()
                .is_some_and(|(list, _)| list == renamed)
        };
        let list = resource.attributes.get_mut(&renamed);
        let Some(list) = list.filter(|_| requests.iter().any(is_own)) else {
            continue;
        };
        if let Equality::KeyedBy(key) = &mut list.equality {
            let address = renaming::followed(&format!("{name}.{key}"), entry);
            *key = address.rsplit('.').next().unwrap_or_default().to_owned();
        }
        if let Some((problem, keys)) = obstacle(list) {
            let message = format!("`{name}` cannot have requests for its elements: {problem}");
            sink.push(
                Diagnostic::error(Code::ModelInvariant, message)
                    .at(&stated.position, "")
                    .help(format!("remove {keys} under `attributes` or `rules`")),
            );
            continue;
        }
        if list.sent == Sent::Always {
            list.sent = Sent::OnCreate;
        }
        let Some(members) = list.kind.object_mut() else {
            continue;
        };
        let is_put = |then: &&mut Then| then.edited_object() == Some((&renamed, ElementEdit::Put));
        if let Some(put) = requests.iter_mut().find(is_put) {
            repeat_fixed(put, &renamed, members);
        }
        if stated.update.is_some() {
            update_as_stated(entry, name, members);
        }
        replace_only_element(members);
    }
}

/// What the mapping has made of the list that its requests cannot work with, and the keys that do so.
fn obstacle(list: &Attribute) -> Option<(&'static str, &'static str)> {
    let is_read = |one: &Attribute| one.returned == Returned::Always && !one.write_only;
    let (Kind::List(element), Equality::KeyedBy(key)) = (&list.kind, &list.equality) else {
        return Some((
            "it must be a list that is matched by its `key`",
            "its `type` or `order`",
        ));
    };
    let key = element.object().and_then(|members| members.get(key));
    if list.presence == Presence::Computed || !is_read(list) {
        Some((
            "it must be an argument that reads return",
            "its `computed`, `read` or `write_only`",
        ))
    } else if key.is_none_or(|key| key.presence != Presence::Required || !is_read(key)) {
        Some((
            "its `key` must be a required member that reads return",
            "the settings of that member",
        ))
    } else {
        None
    }
}

/// Gives a full body placeholders for the members that it takes but cannot change.
fn repeat_fixed(put: &mut Then, list: &str, members: &AttributeMap) {
    fn beside(template: &mut Json, whole: &Json, fixed: &[(String, Json)]) {
        match template {
            Json::Object(all) if all.get(SPREAD) == Some(whole) => {
                for (property, value) in fixed {
                    all.entry(property).or_insert_with(|| value.clone());
                }
            }
            Json::Object(all) => all.values_mut().for_each(|one| beside(one, whole, fixed)),
            Json::Array(all) => all.iter_mut().for_each(|one| beside(one, whole, fixed)),
            _ if template == whole => {
                *template = json!({SPREAD: whole});
                beside(template, whole, fixed);
            }
            _ => {}
        }
    }
    let placeholder =
        |member: &str| json!(format!("{{{}}}", ElementEdit::Put.address(list, member)));
    let fixed = members
        .iter()
        .filter(|(_, one)| one.replaces && one.sent == Sent::Always && !one.inline);
    let fixed = fixed.filter_map(|(name, one)| {
        let [property] = <[String; 1]>::try_from(one.request_path()).ok()?;
        Some((property, placeholder(name)))
    });
    let fixed = Vec::from_iter(fixed);
    let template = put.call.template().filter(|_| !fixed.is_empty());
    if let Some(mut template) = template.and_then(|text| serde_json::from_str(text).ok()) {
        beside(&mut template, &placeholder(""), &fixed);
        put.call.body = Body::Fixed(template.to_string());
    }
}

/// Applies `replace: false`, by which `update` takes a member although the document does not say so.
fn update_as_stated(entry: &ResourceMapping, list: &str, members: &mut AttributeMap) {
    let stated = entry
        .attributes
        .iter()
        .filter(|(_, one)| one.replace == Some(false));
    for (address, _) in stated.filter(|(address, _)| address.split('.').next() == Some(list)) {
        let address = renaming::followed(address, entry);
        let member = address
            .split_once('.')
            .and_then(|(_, member)| members.find_mut(member));
        if let Some(member) = member.filter(|one| one.sent == Sent::OnCreate) {
            member.sent = Sent::Always;
            member.redecide(&[Topic::SENT, Topic::REPLACE]);
        }
    }
}

fn replace_only_element(members: &mut AttributeMap) {
    for member in members.values_mut() {
        let is_fixed = member.sent == Sent::Never && member.presence == Presence::Required;
        if std::mem::take(&mut member.replaces) || is_fixed {
            if member.sent != Sent::Never {
                member.sent = Sent::OnCreate;
            }
            member.redecide(&[Topic::REPLACE]);
            if !member.is(Fact::ElementKey) {
                let because =
                    "no request changes it, so a change removes the element and adds it again";
                member.reasons.push(Fact::ReplacesElement.because(because));
            }
        }
        // Changing a shared nested object copies it.
        if member.kind.contains(|one| one.replaces) {
            let inner = member.kind.object_mut();
            inner
                .into_iter()
                .for_each(|inner| replace_only_element(inner));
        }
    }
}
