//! Reports mapping keys that do not apply to associations, elements, actions or ephemeral resources.

use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::mapping::{AttributeMapping, Etag, Lookups, ResourceMapping};
use crate::model::{OnConflict, Sign};

pub fn of_element(own: &ResourceMapping, sink: &mut Sink) {
    let sources = [&own.data_sources.one, &own.data_sources.many];
    let keys = [
        ("create", own.create.is_some()),
        ("read", own.read.is_some()),
        ("update", own.update.is_some()),
        ("delete", own.delete.is_some()),
        ("list", own.list.is_some()),
        ("at", own.at.is_some()),
        ("id", own.identity.id.is_some()),
        ("find", own.identity.find.is_some()),
        ("then", !own.then.is_empty()),
        ("members", !own.parts.members.is_empty()),
        ("hooks", !own.hooks.is_empty()),
        ("skip", !own.skip.is_empty()),
        ("soft_delete", own.soft_delete.is_some()),
        ("variants", own.variants.is_some()),
        ("etag", own.etag.is_some()),
        (
            "data_sources",
            sources.iter().any(|one| matches!(one, Lookups::By(_))),
        ),
    ];
    let of = "a resource with `element`, which has no operations of its own";
    refuse(own, &keys, of, "remove it, or remove `element`", sink);
}

pub fn of_association(own: &ResourceMapping, is_read: bool, sink: &mut Sink) {
    let signs = || {
        own.waiting
            .waits
            .iter()
            .flatten()
            .map(|wait| &wait.value.sign)
    };
    let etag = own.etag.as_ref().map(|keys| &keys.value);
    let keys = [
        ("read", !own.parts.reads.is_empty()),
        ("update", own.update.is_some()),
        ("id", own.identity.id.is_some()),
        ("find", own.identity.find.is_some()),
        ("then", !own.then.is_empty()),
        ("members", !own.parts.members.is_empty()),
        ("soft_delete", own.soft_delete.is_some()),
        ("variants", own.variants.is_some()),
        ("etag", matches!(etag, Some(Etag::Field(_)))),
    ];
    let of = "a resource that only links two objects (an association)";
    refuse(own, &keys, of, "remove it", sink);
    let keys = [(
        "wait",
        signs().any(|sign| matches!(sign, Sign::Attribute(_))),
    )];
    refuse(
        own,
        &keys,
        of,
        "it has no `field` to poll: remove `wait`, or name the `operation` that it polls",
        sink,
    );
    if !is_read {
        let conflict = own.identity.on_conflict.as_ref();
        let keys = [
            ("read", own.read.is_some()),
            ("wait", signs().any(|sign| *sign == Sign::Gone)),
            ("consistency", own.waiting.consistency.is_some()),
            (
                "on_conflict",
                conflict.is_some_and(|keys| keys.value != OnConflict::AsAnswered),
            ),
            ("etag", matches!(etag, Some(Etag::Required))),
        ];
        let help =
            "remove it, or name a `list` that returns the association under `read`, with `where`";
        refuse(
            own,
            &keys,
            "an association without a read operation",
            help,
            sink,
        );
    }
}

fn refuse(own: &ResourceMapping, keys: &[(&str, bool)], of: &str, help: &str, sink: &mut Sink) {
    for (key, _) in keys.iter().filter(|(_, is_set)| *is_set) {
        sink.push(
            Diagnostic::error(Code::MappingKey, format!("`{key}` does not apply to {of}"))
                .at(&own.position.child(key), "")
                .help(help),
        );
    }
}

/// Reports the attribute keys about state, which an action or ephemeral resource does not have.
pub fn of_invocation(own: &ResourceMapping, name: &str, sink: &mut Sink) {
    for (address, entry) in &own.attributes {
        for key in state_keys(entry) {
            let message = format!("`{key}` does not apply to `{address}`: `{name}` has no state");
            sink.push(
                Diagnostic::error(Code::MappingKey, message)
                    .at(&entry.position.child(key), "")
                    .help(format!("remove `{key}`")),
            );
        }
    }
}

fn state_keys(entry: &AttributeMapping) -> impl Iterator<Item = &'static str> {
    let keys = [
        ("replace", entry.replace.is_some()),
        ("stable", entry.stable.is_some()),
        ("write_only", entry.write_only.is_some()),
        ("version", entry.version.is_some()),
        ("own", entry.own_listed),
        ("block", entry.block.is_some()),
        ("read", entry.returned.is_some()),
        ("clear", entry.clear.is_some()),
        ("default", entry.server_default),
        ("order", entry.order.is_some()),
        ("equal", entry.equality.is_some() || entry.accepts_similar()),
    ];
    let keys = keys.into_iter().filter(|(_, is_set)| *is_set);
    keys.map(|(key, _)| key)
}
