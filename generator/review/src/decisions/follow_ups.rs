//! The row of a follow-up request (`then`): when it is sent, and for a switch what it sets and requires.
//!
//! It words the runtime's `create_follow_ups`, `update_requests` and `resource/switches/`.

use super::writes::has_body;
use super::{Decided, Managed, request};
use crate::spelling::{series, words};
use gen_model::diagnostic::harmless;
use gen_model::model::{
    Attribute, Presence, Resource, Returned, Sent, Switch, Switched, Then, When,
};
use serde_json::json;
use tfsdk_conventions::placeholder::{ElementEdit, Side};

pub fn row<'a>(managed: Managed<'_>, then: &'a Then) -> Decided<'a> {
    let resource = managed.resource;
    let method = then.call.method.as_str();
    let subject = format!("{method} {}", request::filled_path(&then.call));
    // Their order matters too.
    let mut all = resource.operations.then.iter();
    let position = all.position(|other| other.without_role() == then.without_role());
    let own_index = resource.operations.then.element_offset(then);
    let decision = match own_index.zip(then.switch()) {
        Some((index, switch)) => json!([then.when, position, crate::digest::switch(index, switch)]),
        None => json!([then.when, position]),
    };
    let mut decided = request::row_of_further(&subject, then, decision);
    let mut details = match then.switch() {
        _ if then.when.is_of_deletion() && !managed.sends_delete() => {
            vec!["never sent, as a destroy sends no delete".to_owned()]
        }
        Some(switch) => of_switch(resource, then.when, switch),
        None => occasions(resource, then),
    };
    details.append(&mut decided.row.details);
    if takes_only_element(then) {
        details.push(
            "`*` matches only a list of one element, so a longer list is not read".to_owned(),
        );
    }
    decided.row.add_details(details);
    decided
}

/// In the `unwrap` of a further read that gives no list, `*` does not mean every element.
fn takes_only_element(then: &Then) -> bool {
    let call = &then.call;
    let has_star = call.unwraps.split('/').any(|step| step == "*");
    then.is_read() && has_star && !call.wraps.ends_with("/*")
}

fn occasions(resource: &Resource, then: &Then) -> Vec<String> {
    if let supplied @ [_, ..] = then.supplied() {
        return vec![format!(
            "sent after each read, to fetch {}",
            words(supplied)
        )];
    }
    if let Some(collection) = then.edited() {
        return vec![element_edit(then, collection)];
    }
    let trigger = Trigger::of(resource, then);
    let on_create = || trigger.on_create(resource);
    let on_update = || trigger.on_update(resource, then);
    match then.when {
        When::Create => vec![on_create()],
        When::Update => vec![on_update()],
        When::Either => vec![on_create(), on_update()],
        When::BeforeDelete => vec!["sent before the delete".to_owned()],
        When::Delete => vec!["sent after the delete".to_owned()],
    }
}

fn element_edit(then: &Then, collection: &str) -> String {
    match then.edited_object().map(|(_, edit)| edit) {
        None if then.call.inputs().any(|input| input.ends_with(".removed")) => {
            format!("sent for each element that is removed from {collection}")
        }
        None | Some(ElementEdit::Add) => {
            format!("sent for each element that is added to {collection}")
        }
        Some(ElementEdit::Remove) => {
            format!("sent for each element that is removed from {collection}")
        }
        Some(ElementEdit::Patch) => {
            format!("sent for each changed element of {collection}, with its changed attributes")
        }
        Some(_) => {
            format!("sent for each changed element of {collection}, with all its attributes")
        }
    }
}

/// The attributes whose values make a follow-up request due.
enum Trigger<'a> {
    /// It has no attribute, and follows every main request.
    MainRequest,
    /// It has the arguments of the update.
    Updatable,
    /// It has no body. It follows every create, and completes an update.
    Completion,
    /// Empty if it has only attributes that nobody can set.
    Arguments(Vec<&'a str>),
}

impl<'a> Trigger<'a> {
    fn of(resource: &'a Resource, then: &'a Then) -> Self {
        let call = &then.call;
        let mut addresses = set_by_parameters(resource, then);
        if updatable(resource).next().is_some() {
            if !has_body(call) && addresses.is_empty() {
                return Self::Completion;
            }
            if call.sends_object() {
                return Self::Updatable;
            }
        }
        for address in then.carried() {
            let is_attribute = resource.attributes.find(address).is_some();
            let name = if is_attribute { address } else { top(address) };
            if resource.attributes.find(name).is_some() && !addresses.contains(&name) {
                addresses.push(name);
            }
        }
        if addresses.is_empty() {
            return Self::MainRequest;
        }
        addresses.retain(|address| is_argument(resource, address));
        Self::Arguments(addresses)
    }

    fn on_create(&self, resource: &Resource) -> String {
        let is_required = |attribute: &Attribute| attribute.presence == Presence::Required;
        match self {
            Self::Updatable if !updatable(resource).any(is_required) => {
                "sent after create if any updatable argument has a value".to_owned()
            }
            Self::MainRequest | Self::Completion | Self::Updatable => {
                "sent after every create".to_owned()
            }
            Self::Arguments(names) if names.is_empty() => {
                "not sent after create, as its body has no argument".to_owned()
            }
            Self::Arguments(names) => {
                format!("sent after create if {} has a value", series(names, "or"))
            }
        }
    }

    /// A change of any of its parameters also makes it due, unless that is a key.
    fn on_update(&self, resource: &Resource, then: &'a Then) -> String {
        let mut names = match self {
            Self::Updatable | Self::Completion => {
                return "sent on update if any updatable argument changes".to_owned();
            }
            Self::MainRequest if resource.operations.update.is_some() => {
                return "sent after every update request".to_owned();
            }
            Self::MainRequest => Vec::new(),
            Self::Arguments(names) => names.clone(),
        };
        for name in then.call.parameters().map(top) {
            if is_argument(resource, name) && !is_key(resource, name) && !names.contains(&name) {
                names.push(name);
            }
        }
        names.retain(|name| {
            resource
                .attributes
                .find(name)
                .is_some_and(|one| !one.replaces)
        });
        if names.is_empty() {
            return "not sent on update, as it has no updatable argument".to_owned();
        }
        format!("sent on update if {} changes", series(&names, "or"))
    }
}

fn top(address: &str) -> &str {
    address.split('.').next().unwrap_or(address)
}

fn is_argument(resource: &Resource, address: &str) -> bool {
    let attribute = resource.attributes.find(address);
    attribute.is_some_and(|attribute| attribute.presence.is_argument())
}

fn is_key(resource: &Resource, name: &str) -> bool {
    resource.import.iter().any(|key| key == name)
}

/// The arguments that the body of an update can have.
fn updatable(resource: &Resource) -> impl Iterator<Item = &Attribute> {
    resource.attributes.values().filter(|attribute| {
        attribute.presence.is_argument() && matches!(attribute.sent, Sent::Always | Sent::OnUpdate)
    })
}

/// The arguments to which a parameter gives a new value, as `size` in `POST /disks/{id}/resize?size={size}`.
fn set_by_parameters<'a>(resource: &Resource, then: &'a Then) -> Vec<&'a str> {
    let operations = &resource.operations;
    let addresses_object = |name: &str| {
        let calls = [&operations.read, &operations.update, &operations.delete];
        let mut parameters = calls
            .into_iter()
            .flatten()
            .flat_map(|call| call.parameters());
        is_key(resource, name) || parameters.any(|parameter| top(parameter) == name)
    };
    let has_no_other_way = |name: &&str| {
        resource.attributes.get(*name).is_some_and(|attribute| {
            attribute.presence.is_argument()
                && attribute.returned == Returned::Always
                && !attribute.replaces
                && matches!(attribute.sent, Sent::OnCreate | Sent::Never)
                && !addresses_object(name)
        })
    };
    let parameters = then.call.parameters();
    parameters
        .filter_map(|address| {
            Side::New
                .of(address)
                .or(Some(address).filter(has_no_other_way))
        })
        .collect()
}

fn of_switch(resource: &Resource, when: When, switch: &Switch) -> Vec<String> {
    let effects = switch.sets.iter();
    let effects = effects.map(|(address, value)| format!("{address} to {value}"));
    let occasion = match when {
        When::Create => "sent after create if needed to reach the configured values",
        When::Update => "sent on update if needed to reach the configured values",
        When::Either => "sent after create or on update if needed to reach the configured values",
        When::BeforeDelete => "sent before the delete, unless the object has that value already",
        When::Delete => "sent after the delete",
    };
    let mut details = vec![
        format!("sets {}", Vec::from_iter(effects).join(" and ")),
        occasion.to_owned(),
    ];
    for (address, values) in &switch.requires {
        let values = Vec::from_iter(values.iter().map(Switched::to_string)).join(" or ");
        let otherwise = unmet_requirement(resource, when, switch, address);
        details.push(format!(
            "needs {address} to be {values}: otherwise {otherwise}"
        ));
    }
    details.iter().map(|detail| harmless(detail)).collect()
}

/// What happens if `address` lacks the value that `switch` requires. A route changes no value that nobody has asked for.
fn unmet_requirement(resource: &Resource, when: When, switch: &Switch, address: &str) -> String {
    let others = resource.switches_at(address);
    let has_route = others.iter().any(|(other, _)| {
        other
            .switch()
            .is_some_and(|other| !std::ptr::eq(other, switch))
    });
    match (has_route, when.is_of_deletion()) {
        (false, true) => "it is skipped".to_owned(),
        (false, false) => "the apply fails".to_owned(),
        (true, true) => "other follow-up requests set that first, or it is skipped".to_owned(),
        (true, false) if switch.sets.contains_key(address) => {
            "other follow-up requests set that first".to_owned()
        }
        (true, false) => format!(
            "other follow-up requests set that first and restore it afterwards, but the apply fails if {address} is not configured"
        ),
    }
}
