//! Rejects a request whose path parameter gets a value of an origin that does not fit it, whether inference or the lock
//! has chosen that. Such a request reaches another object.
//!
//! | Beside `GET /crates/{id}` | Is rejected if |
//! | --- | --- |
//! | `POST /makers/{makerId}/notify` | It gets the crate's `id`, unless the mapping writes `/makers/{id}/notify` |
//! | The create `POST /crates/{name}` | It gets an `id` that the server assigns, which does not exist yet |
//! | A wait at `/yards/{id}/jobs/{job_id}`, for crates in `/yards/{yard_id}` | Always: `{id}` is the crate, in the place of the yard |

use super::findings::Findings;
use crate::model::{Operation, Origin, Presence, Resource, Sign, Slot, Unexplained};

pub(super) fn check(name: &str, resource: &Resource, findings: &mut Findings) {
    // A stored model must keep opening, so that it can serve as the lock of a corrected one.
    if findings.file.is_some() {
        return;
    }
    let operations = &resource.operations;
    let steps = ["create", "read", "update", "delete"]
        .into_iter()
        .zip(operations.steps());
    let calls = steps
        .filter_map(|(key, call)| Some((key, call?)))
        .chain(resource.find.iter().map(|call| ("find", call)))
        .chain(operations.then.iter().map(|then| ("then", &then.call)));
    for (key, call) in calls {
        let mut misfits = resource.unexplained(name, call);
        misfits.retain(|one| one.slot.names_object() && !is_written(findings, call, one));
        if let Some(misfit) = misfits.first() {
            report_other_object((name, key), call, misfit, findings);
        }
    }
    check_key_in_create(name, resource, findings);
    for wait in &resource.waiting.waits {
        if let Sign::Path(url) = &wait.sign {
            check_wait(name, resource, url, findings);
        }
    }
}

/// A wait's placeholder is an attribute or a property of the response. In the place of a parent, it must not be another
/// part of the object's address.
fn check_wait(name: &str, resource: &Resource, url: &str, findings: &mut Findings) {
    let Some(item) = resource.item() else { return };
    let of_item = Slot::all(&item.path);
    let mut parents = Slot::all(url);
    // The last one identifies the task.
    parents.pop();
    for slot in parents {
        let in_place = of_item.iter().find(|own| own.prefix == slot.prefix);
        let Some(meant) = in_place.and_then(|own| item.path_parameters.get(&own.name)) else {
            continue;
        };
        let is_in_address = item.path_parameters.values().any(|one| *one == slot.name);
        if is_in_address && *meant != slot.name {
            let written = format!("{{{}}}", slot.name);
            let what = format!(
                "the wait at `{url}` would send `{}` in the place of `{meant}`",
                slot.name
            );
            let line = url.replacen(&written, &format!("{{{meant}}}"), 1);
            let fix = format!("write its `url` as `{line}`");
            return findings.add_with_fix(name, "wait", &what, Some(&fix));
        }
    }
}

/// Whether the mapping names `call` with a placeholder of its own in place of the parameter.
fn is_written(findings: &Findings, call: &Operation, filled: &Unexplained<'_>) -> bool {
    let named = findings
        .mapping()
        .calls()
        .filter_map(|one| one.named()?.split_once(' '));
    let paths = named.filter(|(method, _)| *method == call.method.as_str());
    let mut slots = paths.filter_map(|(_, path)| Slot::all(path).into_iter().nth(filled.position));
    slots.any(|slot| slot.prefix == filled.slot.prefix && slot.name != filled.slot.name)
}

fn report_other_object(
    (name, key): (&str, &str),
    call: &Operation,
    misfit: &Unexplained<'_>,
    findings: &mut Findings,
) {
    let (parameter, address, call) = (
        format!("{{{}}}", misfit.slot.name),
        misfit.address,
        call.call(),
    );
    let role = match misfit.origin {
        Origin::Key => "the object's own key",
        _ => "the key of a parent",
    };
    let what = format!(
        "`{parameter}` of `{call}` names another object, but would get `{address}`, {role}"
    );
    let [other, own] =
        ["ATTRIBUTE", address].map(|name| call.replace(&parameter, &format!("{{{name}}}")));
    let fix = format!(
        "write the operation as `{other}`, or as `{own}` if it really takes that; if the lock has chosen it, \
         regenerate with `--update {name}`"
    );
    findings.add_with_fix(name, key, &what, Some(&fix));
}

fn check_key_in_create(name: &str, resource: &Resource, findings: &mut Findings) {
    let create = &resource.operations.create;
    for (parameter, address) in &create.path_parameters {
        let is_assigned = resource
            .attributes
            .find(address)
            .is_some_and(|one| one.presence == Presence::Computed);
        if is_assigned && resource.origin(address) == Origin::Key {
            let call = create.call();
            let what = format!(
                "`{{{parameter}}}` of `{call}` would get `{address}`, which the server has not assigned yet"
            );
            let line = call.replace(&format!("{{{parameter}}}"), "{ARGUMENT}");
            let fix = format!(
                "write the create as `{line}`, or make `{address}` an argument; if the lock has chosen it, regenerate \
                 with `--update {name}`"
            );
            findings.add_with_fix(name, "create", &what, Some(&fix));
        }
    }
}
