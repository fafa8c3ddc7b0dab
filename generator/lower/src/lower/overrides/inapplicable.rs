//! Reports mapping keys that do not apply to associations, elements, actions or ephemeral resources.

use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::mapping::{AttributeMapping, Etag, Lookups, ResourceMapping};
use crate::model::{OnConflict, Sign};

/// Reports the keys about operations on a resource that is one element of its parent's list.
pub fn of_element(entry: &ResourceMapping, sink: &mut Sink) {
    let sources = [&entry.data_sources.one, &entry.data_sources.many];
    let keys = [
        ("create", entry.create.is_some()),
        ("read", entry.read.is_some()),
        ("update", entry.update.is_some()),
        ("delete", entry.delete.is_some()),
        ("list", entry.list.is_some()),
        ("at", entry.at.is_some()),
        ("id", entry.identity.id.is_some()),
        ("find", entry.identity.find.is_some()),
        ("then", !entry.then.is_empty()),
        ("members", !entry.parts.members.is_empty()),
        ("hooks", !entry.hooks.is_empty()),
        ("skip", !entry.skip.is_empty()),
        ("soft_delete", entry.soft_delete.is_some()),
        ("variants", entry.variants.is_some()),
        ("etag", entry.etag.is_some()),
        (
            "data_sources",
            sources.iter().any(|one| matches!(one, Lookups::By(_))),
        ),
    ];
    let of = "a resource with `element`, which has no operations of its own";
    refuse(entry, &keys, of, "remove it, or remove `element`", sink);
}

/// Reports the keys that need an object, on a resource that only links two. More are refused if it has no read.
pub fn of_association(entry: &ResourceMapping, is_read: bool, sink: &mut Sink) {
    let signs = || {
        entry
            .waiting
            .waits
            .iter()
            .flatten()
            .map(|wait| &wait.value.sign)
    };
    let etag = entry.etag.as_ref().map(|keys| &keys.value);
    let keys = [
        ("read", !entry.parts.reads.is_empty()),
        ("update", entry.update.is_some()),
        ("id", entry.identity.id.is_some()),
        ("find", entry.identity.find.is_some()),
        ("then", !entry.then.is_empty()),
        ("members", !entry.parts.members.is_empty()),
        ("soft_delete", entry.soft_delete.is_some()),
        ("variants", entry.variants.is_some()),
        ("etag", matches!(etag, Some(Etag::Field(_)))),
    ];
    let of = "a resource that only links two objects (an association)";
    refuse(entry, &keys, of, "remove it", sink);
    let keys = [(
        "wait",
        signs().any(|sign| matches!(sign, Sign::Attribute(_))),
    )];
    refuse(
        entry,
        &keys,
        of,
        "it has no `field` to poll: remove `wait`, or name the `operation` that it polls",
        sink,
    );
    if !is_read {
        let conflict = entry.identity.on_conflict.as_ref();
        let keys = [
            ("read", entry.read.is_some()),
            ("wait", signs().any(|sign| *sign == Sign::Gone)),
            ("consistency", entry.waiting.consistency.is_some()),
            (
                "on_conflict",
                conflict.is_some_and(|keys| keys.value != OnConflict::AsAnswered),
            ),
            ("etag", matches!(etag, Some(Etag::Required))),
        ];
        let help =
            "remove it, or name a `list` that returns the association under `read`, with `where`";
        refuse(
            entry,
            &keys,
            "an association without a read operation",
            help,
            sink,
        );
    }
}

fn refuse(entry: &ResourceMapping, keys: &[(&str, bool)], of: &str, help: &str, sink: &mut Sink) {
    for (key, _) in keys.iter().filter(|(_, is_set)| *is_set) {
        sink.push(
            Diagnostic::error(Code::MappingKey, format!("`{key}` does not apply to {of}"))
                .at(&entry.position.child(key), "")
                .help(help),
        );
    }
}

/// Reports the attribute keys about state, which an action or ephemeral resource does not have.
pub fn of_invocation(resource: &ResourceMapping, name: &str, sink: &mut Sink) {
    for (address, entry) in &resource.attributes {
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
        ("kept_by", entry.kept_by().is_some()),
        ("block", entry.block.is_some()),
        ("read", entry.returned.is_some()),
        ("clear", entry.clear.is_some()),
        ("default", entry.server_default),
        ("order", entry.order.is_some()),
        (
            "equal",
            entry.equality.is_some() || entry.accepts_similar() || entry.canonical_form().is_some(),
        ),
    ];
    let keys = keys.into_iter().filter(|(_, is_set)| *is_set);
    keys.map(|(key, _)| key)
}
