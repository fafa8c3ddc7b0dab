//! Warns of a property that a request newly requires and may lack, although the lock is not the cause: only the update
//! needs it, or the mapping states the body.

use super::index::Index;
use super::place::Place;
use super::without_prefix;
use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::model::{Presence, Provider};
use crate::openapi::Api;
use tfsdk_conventions::suggestion::Suggestion;

pub fn report(api: &Api, index: &Index, previous: &Provider, provider: &Provider, sink: &mut Sink) {
    for (type_name, old) in &previous.resources {
        let Some(new) = provider
            .resources
            .get(type_name)
            .filter(|one| one.element.is_none())
        else {
            continue;
        };
        let is_new = |wire: &String| old.attributes.values().all(|one| one.wire != *wire);
        for (name, attribute) in new
            .attributes
            .iter()
            .filter(|(_, one)| is_new(&one.wire) && !one.inline)
        {
            let place = Place::of_resource(api, index, new).of(attribute, true);
            let update = new
                .operations
                .update
                .as_ref()
                .filter(|_| old.operations.update.is_some());
            for (step, call, body) in [
                ("create", Some(&new.operations.create), &place.create),
                ("update", update, &place.update),
            ] {
                let help = match call.filter(|_| body.exists() && body.is_required) {
                    Some(call) if !call.sends_object() && call.inputs().all(|one| one != name) => {
                        format!("add `{name}` to the `body` of its `{step}` in the mapping")
                    }
                    Some(_)
                        if attribute.presence == Presence::Optional
                            && !body.schemas.iter().any(|one| one.nullable) =>
                    {
                        let line = Suggestion::attribute(provider.entry_of(type_name), name)
                            .set("required", true);
                        format!("write {line}, or give it a `default` there")
                    }
                    _ => continue,
                };
                let resource = without_prefix(provider, type_name);
                let message = format!(
                    "the {step} of `{resource}` now requires `{name}`, and the provider may send it without that"
                );
                sink.push(Diagnostic::warning(Code::BreakingChange, message).help(help));
            }
        }
    }
}
