//! The rows of a resource's steps, its waits and its settings.

use super::{About, Decided, Managed, follow_ups, gone, request};
use crate::row::{Label, Row, Weight};
use crate::spelling::{self, word, words};
use gen_model::diagnostic::harmless;
use gen_model::model::{
    Body, Fact, LifeStep, Method, OnConflict, OnDestroy, Operation, Presence, Resource, Sent, Sign,
    Wait, When,
};
use serde_json::{Value as Json, json};
use tfsdk_conventions::Safeguard;

pub fn rows(managed: Managed<'_>) -> Vec<Decided<'_>> {
    let resource = managed.resource;
    let operations = &resource.operations;
    let mut update = update(managed);
    update.row.leave_unsaid(super::writes::READS);
    let mut rows = vec![create(managed), read(managed), update, destroy(managed)];
    rows.extend(
        operations
            .then
            .iter()
            .map(|then| follow_ups::row(managed, then)),
    );
    if let Some(find) = &resource.find {
        let mut find = request::row(Label::Find, "", find, Json::Null);
        find.row.details.insert(
            0,
            "searches for the object while its id is unknown".to_owned(),
        );
        rows.push(find);
    }
    if let Some(list) = operations.list.as_ref() {
        let mut list = request::row(Label::List, "", list, Json::Null);
        list.row.weight = Weight::Name;
        rows.push(list);
    }
    for declared in &resource.waiting.waits {
        let mut decided = wait(declared);
        decided.row.text = wait(&without_idle_update(resource, declared)).row.text;
        decided
            .row
            .add_details(further_occasions(managed, declared));
        rows.push(decided);
    }
    rows.extend(gone::row(resource).map(Decided::from));
    rows.push(import(resource).into());
    rows.extend(settings(managed).into_iter().map(Decided::from));
    rows.extend(resource.expressions().into_iter().map(expression));
    rows
}

pub fn expression<'a>((key, source): (String, String)) -> Decided<'a> {
    let one_line = Vec::from_iter(source.split_whitespace()).join(" ");
    let text = format!("{key}: {}", harmless(&one_line));
    Decided {
        row: Row::new(Label::Expression, &key, &text).deciding(json!(source)),
        about: About::Expression(key),
    }
}

fn create(managed: Managed<'_>) -> Decided<'_> {
    let resource = managed.resource;
    let call = &resource.operations.create;
    let extra = json!([resource.on_conflict, resource.element]);
    let mut decided = request::row(Label::Create, "", call, extra);
    if let Some(element) = &resource.element {
        let effect = format!("with one more element in {}", word(&element.at));
        decided.row.details.clear();
        decided.row.add_details(request::of_parent(call, &effect));
    }
    let mut details = Vec::from_iter(managed.read_before_create());
    match resource.on_conflict {
        OnConflict::Adopt => details.push("adopts the object if it exists already".to_owned()),
        OnConflict::Error => details.push("fails if the object exists".to_owned()),
        OnConflict::AsAnswered => {}
    }
    decided.row.add_details(details);
    decided
}

fn read(managed: Managed<'_>) -> Decided<'_> {
    let Some(call) = &managed.resource.operations.read else {
        let text = "none: a refresh detects neither drift nor that the object was deleted";
        return Row::new(Label::Read, "", text).deciding(Json::Null).into();
    };
    let from_list = managed.resource.refreshes_from_list;
    let mut decided = request::row(Label::Read, "", call, json!(from_list));
    if from_list {
        decided
            .row
            .add_details(["a refresh uses the list operation instead".to_owned()]);
    }
    decided
}

fn update(managed: Managed<'_>) -> Decided<'_> {
    let resource = managed.resource;
    let Some(call) = &resource.operations.update else {
        let mut follow_ups = resource.operations.then.iter();
        let has_writes = follow_ups.any(|then| then.when.is_after_update() && !then.is_read());
        let may_read = has_writes && resource.operations.read.is_some();
        return Row::new(Label::Update, "", "none: no update operation is used")
            .with_details(
                may_read.then(|| "a follow-up request may read the object first".to_owned()),
            )
            .deciding(Json::Null)
            .into();
    };
    let keeps_omitted = resource.writes.keeps_omitted;
    let extra = json!([keeps_omitted, resource.writes.max_properties]);
    let mut decided = request::row(Label::Update, "", call, extra);
    if resource.element.is_some() {
        decided.row.details.clear();
        decided
            .row
            .add_details(request::of_parent(call, "with the changed element"));
    }
    let is_listed_patch = call.method == Method::Patch && matches!(call.body, Body::Only(_));
    if is_listed_patch && resource.writes.is_exact() {
        decided
            .row
            .add_details(["may leave out arguments that do not change".to_owned()]);
    }
    decided.row.add_details(missing_key(resource, call));
    if keeps_omitted {
        decided
            .row
            .add_details(["expects the server to keep omitted properties".to_owned()]);
    }
    if let Some(most) = resource.writes.max_properties {
        decided
            .row
            .add_details([format!("at most {most} properties per request")]);
    }
    decided.row.add_details(managed.read_before_update(call));
    decided
}

fn destroy(managed: Managed<'_>) -> Decided<'_> {
    let resource = managed.resource;
    let decision = json!([resource.on_destroy, resource.protected_by]);
    let text = match (&resource.on_destroy, &resource.operations.delete) {
        (OnDestroy::Delete, Some(call)) => {
            let mut decided = request::row(Label::Destroy, "", call, decision);
            if resource.element.is_some() {
                decided.row.details.clear();
                decided
                    .row
                    .add_details(request::of_parent(call, "without the element"));
            }
            decided.row.add_details(managed.read_before_destroy());
            decided.row.add_details(missing_key(resource, call));
            decided.row.add_details(protection(resource));
            decided.row.add_details(cascade(managed));
            return decided;
        }
        (OnDestroy::Error | OnDestroy::Delete, _) => {
            "fails, and the object stays on the server".to_owned()
        }
        (OnDestroy::Reset(values), _) => {
            let values = values.iter().map(|(name, value)| {
                let is_secret = resource
                    .attributes
                    .get(name)
                    .is_some_and(|attribute| attribute.sensitive);
                match is_secret {
                    true => format!("{name} = (hidden)"),
                    false => format!("{name} = {}", spelling::literal(value)),
                }
            });
            format!(
                "does not delete the object, but sets {}",
                Vec::from_iter(values).join(", ")
            )
        }
        (OnDestroy::Forget, _) => "sends nothing: the object stays on the server".to_owned(),
    };
    let row = Row::new(Label::Destroy, "", &text).deciding(decision);
    row.with_details(managed.read_before_destroy())
        .with_details(protection(resource))
        .into()
}

/// States it if a write lacks the attribute that distinguishes the object from the others of its parent.
fn missing_key(resource: &Resource, call: &Operation) -> Option<String> {
    let read = resource
        .operations
        .read
        .as_ref()
        .filter(|_| resource.element.is_none())?;
    let is_sent = |name: &str| {
        let attribute = resource
            .attributes
            .get(name.split('.').next().unwrap_or(name));
        let is_in_object = attribute.is_some_and(|attribute| {
            let is_argument = attribute.presence != Presence::Computed
                && matches!(attribute.sent, Sent::Always | Sent::OnUpdate);
            is_argument
                || attribute.is(Fact::Repeated)
                || attribute.is(Fact::Echoed)
                || call.body == Body::Echo
        });
        call.inputs()
            .chain(call.always.iter().map(String::as_str))
            .any(|input| input == name)
            || call.sends_object() && is_in_object
    };
    let mut keys = Vec::from_iter(read.among.values().map(String::as_str));
    if keys.is_empty() {
        keys.extend(resource.import.iter().map(String::as_str).filter(|key| {
            !resource
                .operations
                .create
                .inputs()
                .any(|input| input == *key)
        }));
    }
    let is_missing = !keys.is_empty() && !keys.iter().any(|key| is_sent(key));
    is_missing.then(|| {
        format!(
            "does not send {}, by which the read finds the object",
            words(keys)
        )
    })
}

fn cascade(managed: Managed<'_>) -> Option<String> {
    let cascades = managed.model.cascades(managed.type_name)?;
    Some(format!(
        "first lists its {}, and stops if there are any, unless {} is true",
        words(cascades.types()),
        cascades.forced_by
    ))
}

fn protection(resource: &Resource) -> Option<String> {
    let attribute = &resource.protected_by;
    (!attribute.is_empty()).then(|| format!("refused unless {attribute} is false"))
}

/// An update that sends nothing is not awaited.
fn without_idle_update(resource: &Resource, declared: &Wait) -> Wait {
    let operations = &resource.operations;
    let may_write = operations.update.is_some() || !operations.then.is_empty();
    let mut wait = declared.clone();
    if !may_write && wait.after != [LifeStep::Update] {
        wait.after.retain(|step| *step != LifeStep::Update);
    }
    wait
}

/// Where the steps of a wait do not show when it applies. Without the safeguard `known_outcomes`, a switch before a
/// delete is awaited like an update.
fn further_occasions(managed: Managed<'_>, wait: &Wait) -> Vec<String> {
    let operations = &managed.resource.operations;
    let is_after = |step: LifeStep| wait.after.contains(&step);
    let has_follow_up = |test: fn(When) -> bool| {
        let mut follow_ups = operations.then.iter();
        follow_ups.any(|then| test(then.when) && !then.is_read())
    };
    let is_of_updates =
        is_after(LifeStep::Update) || operations.update.is_none() && is_after(LifeStep::Create);
    let is_of_task = !matches!(wait.sign, Sign::Attribute(_) | Sign::Gone);

    let mut details = Vec::new();
    if is_of_updates && has_follow_up(|when| !when.is_of_deletion()) {
        details.push("also after follow-up requests");
    }
    let safeguards = managed.model.safeguards(managed.name());
    let awaits_switches_as_updates = !safeguards.contains(&Safeguard::KnownOutcomes);
    if is_of_updates && awaits_switches_as_updates && managed.switches_before_delete() {
        details.push("also after a follow-up request that sets a value before the delete");
    }
    if is_after(LifeStep::Delete) && !managed.sends_delete() {
        details.push("not on destroy, which sends no delete");
    } else if is_after(LifeStep::Delete) && is_of_task && has_follow_up(When::is_of_deletion) {
        details.push("also after the follow-up requests of the delete");
    }
    details.into_iter().map(str::to_owned).collect()
}

pub fn polled(wait: &Wait) -> String {
    match &wait.sign {
        Sign::Attribute(name) => format!("the object's {}", word(name)),
        Sign::Gone => "the object until it no longer exists".to_owned(),
        Sign::Header(name) => format!(
            "the background task at the URL in the header {}",
            word(name)
        ),
        Sign::Answer(place) => format!("the background task at the URL in {}", word(place)),
        Sign::Path(path) => format!("the background task at {}", spelling::call("GET", path)),
    }
}

pub fn wait(wait: &Wait) -> Decided<'_> {
    let steps = Vec::from_iter(wait.after.iter().map(|step| step.as_str())).join(", ");
    let polled = polled(wait);
    let mut details = Vec::new();
    if !wait.field.is_empty() {
        details.push(format!("its status is in {}", word(&wait.field)));
    }
    let done = if wait.outcome.is_empty() {
        "succeeds on"
    } else {
        "ends on"
    };
    let success = format!("then succeeds only if {} is", word(&wait.outcome));
    for (outcome, states) in [
        (done, &wait.done),
        (&success, &wait.success),
        ("fails on", &wait.fail),
    ] {
        if !states.is_empty() {
            let named = |state: &String| {
                if state.is_empty() {
                    "null".to_owned()
                } else {
                    state.clone()
                }
            };
            let states = Vec::from_iter(states.iter().map(named));
            details.push(format!("{outcome} {}", words(&states)));
        }
    }
    let mut decision = wait.clone();
    decision.done.sort();
    decision.fail.sort();
    decision.success.sort();
    let row = Row::new(
        Label::Wait,
        &steps,
        &format!("after {steps}: polls {polled}"),
    );
    Decided {
        row: row.deciding(json!(decision)).with_details(details),
        about: match &wait.sign {
            Sign::Path(path) => About::Task(path),
            _ => About::Nothing,
        },
    }
}

fn import(resource: &Resource) -> Row {
    let formats = &resource.state.import_formats;
    let keys = resource.import.iter().map(|name| format!("{{{name}}}"));
    let text = match (formats.is_empty(), resource.import.is_empty()) {
        _ if resource.operations.read.is_none() => {
            "none: it cannot be imported, as it has no read".to_owned()
        }
        (false, _) => words(formats),
        (true, false) => Vec::from_iter(keys).join("/"),
        (true, true) => "has no parts, as there is only one such object".to_owned(),
    };
    Row::new(Label::Import, "", &text).deciding(json!([resource.import, formats]))
}

/// A row for each setting that most resources lack.
fn settings(managed: Managed<'_>) -> Vec<Row> {
    let (resource, waiting) = (managed.resource, &managed.resource.waiting);
    let mut rows = Vec::new();
    let mut add = |subject: &str, text: String, decision: Json| {
        rows.push(Row::new(Label::Settings, subject, &text).deciding(decision));
    };
    if !resource.hooks.is_empty() {
        let text = format!(
            "hand-written hooks may change any behaviour shown here: {}",
            words(&resource.hooks)
        );
        add("hooks", text, json!(resource.hooks));
    }
    if !resource.writes.is_exact() {
        let text = "exact_writes is off: a PATCH sends all that it lists, a full update sends unchanged secrets, and a destroy goes on after a 404 or a reported error of a request before the delete";
        add("exact_writes", text.to_owned(), json!(false));
    }
    if waiting.ignores_status {
        let text = "wait is none: no status of the object delays or fails a write";
        add("wait", text.to_owned(), json!(true));
    }
    if !waiting.lock.is_empty() {
        let text = format!(
            "writes with the same lock key {} run one at a time",
            word(&waiting.lock)
        );
        add("lock", text, json!(waiting.lock));
    }
    if let Some(consistency) = &waiting.consistency {
        let text = format!(
            "retries for {} ms if a read does not find a new object yet",
            consistency.read_retry
        );
        add("consistency", text, json!(consistency));
    }
    if !waiting.timeouts.is_empty() {
        let timeouts = waiting.timeouts.iter();
        let timeouts = timeouts.map(|(step, seconds)| format!("{} {seconds} s", step.as_str()));
        let text = format!("timeouts: {}", Vec::from_iter(timeouts).join(", "));
        let row = Row::new(Label::Settings, "timeouts", &text).deciding(json!(waiting.timeouts));
        rows.push(row.with_weight(Weight::Minor));
    }
    rows
}
