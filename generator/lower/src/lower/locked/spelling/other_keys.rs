//! Stops a regeneration if a resource's path now asks for another key, until the mapping says what becomes of the
//! stored one.

use super::paths;
use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::infer;
use crate::lower::locked::index::is_same_call;
use crate::lower::locked::{Previous, without_prefix};
use crate::mapping::Mapping;
use crate::model::{Operation, Provider, Resource};
use crate::openapi::Api;
use tfsdk_conventions::suggestion::{Suggestion, Value};

/// A path parameter, before and after.
struct OtherKey<'a> {
    call: &'a Operation,
    parameters: [String; 2],
    attributes: [&'a String; 2],
}

pub fn report(
    api: &Api,
    mapping: &Mapping,
    previous: Previous<'_>,
    provider: &Provider,
    sink: &mut Sink,
) {
    for (type_name, old) in &previous.model.resources {
        let name = without_prefix(previous.model, type_name);
        let Some(new) = provider.resources.get(type_name) else {
            continue;
        };
        let name = new
            .reasons
            .iter()
            .find_map(|one| one.split_entry())
            .unwrap_or(name);
        let entry = mapping.resources.get(name);
        let has_upgrade =
            entry.is_some_and(|one| one.state.upgrades.keys().any(|to| *to > old.schema_version));
        let has_id = entry.is_some_and(|one| one.identity.id.is_some());
        let mut all = find(api, previous.model, [old, new]);
        all.retain(|one| !(has_id && one.is_own(old)));
        if !all.is_empty() && !has_upgrade {
            sink.push(error(name, old, &all));
        }
    }
}

impl OtherKey<'_> {
    /// Whether it is the object's own key, and states already have the new one.
    fn is_own(&self, old: &Resource) -> bool {
        old.import.last() == Some(self.attributes[0])
            && old.attributes.find(self.attributes[1]).is_some()
    }
}

fn find<'a>(api: &Api, previous: &Provider, both: [&'a Resource; 2]) -> Vec<OtherKey<'a>> {
    let [before, after] = both.map(|one| {
        [
            &one.operations.read,
            &one.operations.update,
            &one.operations.delete,
        ]
    });
    let pairs = before
        .into_iter()
        .zip(after)
        .filter_map(|(old, new)| old.as_ref().zip(new.as_ref()));
    let mut found: Vec<OtherKey<'_>> = Vec::new();
    for (old, new) in pairs.filter(|(old, new)| old.path != new.path && is_same_call(old, new)) {
        for at in paths::other_keys(api, previous, (old, &both[0].attributes), &new.path) {
            let parameters = [old, new].map(|one| infer::parameters(&one.path).swap_remove(at));
            if let Some(attributes) = old
                .path_parameters
                .get(&parameters[0])
                .zip(new.path_parameters.get(&parameters[1]))
                && found.iter().all(|one| one.attributes[0] != attributes.0)
            {
                found.push(OtherKey {
                    call: new,
                    parameters,
                    attributes: attributes.into(),
                });
            }
        }
    }
    found
}

fn error(name: &str, old: &Resource, all: &[OtherKey<'_>]) -> Diagnostic {
    let first = all.iter().find(|one| !one.is_own(old)).unwrap_or(&all[0]);
    let ([was, is], [from, to]) = (&first.parameters, first.attributes);
    let message = format!(
        "`{}` takes `{is}` in place of `{was}`, so the stored `{from}` of `{name}` may no longer find its object",
        first.call.path
    );
    let line = |key: &str, value: Value| Suggestion::resource(name).set(key, value);
    let upgrade = |key: &str, step: Value| {
        line(
            "upgrades",
            Value::object([(old.schema_version.to_string(), Value::object([(key, step)]))]),
        )
    };
    let keep = line("id", from.as_str().into());
    let others = || {
        all.iter()
            .filter(|one| !one.is_own(old))
            .map(|one| one.attributes)
    };
    let help = match first.is_own(old) {
        true if from == to => format!(
            "write {keep} if the API still takes that value, or name the attribute that it takes there"
        ),
        true => format!(
            "write {} to use that attribute, or {keep} if the API still takes the old value",
            line("id", to.as_str().into())
        ),
        false => format!(
            "write {} if the API still takes the old value, or {} to discard it, after which users must import their objects again",
            upgrade(
                "move",
                Value::object(others().map(|[from, to]| (from, to.as_str().into())))
            ),
            upgrade("drop", Value::list(others().map(|[from, _]| from.as_str()))),
        ),
    };
    Diagnostic::error(Code::UpgradeUnderivable, message).help(help)
}
