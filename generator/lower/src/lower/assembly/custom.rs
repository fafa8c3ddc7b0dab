//! Registers the hand-written types that the mapping lists under `custom`. Only their names can be checked.

use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::mapping::{Mapping, Placed};
use crate::model::{Custom, Provider};
use std::collections::BTreeSet;

pub fn add(provider: &mut Provider, mapping: &Mapping, sink: &mut Sink) {
    let listed = &mapping.custom;
    let prefix = format!("{}_", provider.name);
    let custom = Custom {
        resources: checked_names(&listed.resources, &prefix, sink, |name| {
            provider.resources.contains_key(name)
        }),
        data_sources: checked_names(&listed.data_sources, &prefix, sink, |name| {
            provider.data_sources.contains_key(name)
        }),
        functions: checked_names(&listed.functions, "", sink, |_| false),
    };
    provider.custom = custom;
}

/// The prefixed names, sorted. Reports duplicates and collisions with generated types.
fn checked_names(
    listed: &[Placed<String>],
    prefix: &str,
    sink: &mut Sink,
    is_generated: impl Fn(&str) -> bool,
) -> Vec<String> {
    let mut names = BTreeSet::new();
    for entry in listed {
        let name = format!("{prefix}{}", entry.value);
        let (what, help) = match (is_generated(&name), names.contains(&name)) {
            (false, false) => {
                names.insert(name);
                continue;
            }
            (true, _) => (
                format!("`{name}` is already generated from the document"),
                "list its path under `ignore`, or rename the hand-written type",
            ),
            (false, true) => (format!("`{name}` is listed twice"), "remove one"),
        };
        sink.push(
            Diagnostic::error(Code::MappingValue, what)
                .at(&entry.position, "")
                .help(help),
        );
    }
    names.into_iter().collect()
}
