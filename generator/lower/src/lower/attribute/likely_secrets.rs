//! Reports attributes that may be secrets but are not marked sensitive, and suggests the mapping key that settles it.

use super::scope::Scope;
use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::mapping::ResourceMapping;
use crate::source::Position;
use tfsdk_conventions::suggestion::{Suggestion, Value};

/// Adds one note for all likely secrets of a resource or data source.
pub fn report(
    scope: &Scope,
    (resource, entry): (&str, &str),
    type_entry: Option<&ResourceMapping>,
    sink: &mut Sink,
) {
    let section = if type_entry.is_some_and(|entry| entry.is_data_source) {
        "data_sources"
    } else {
        "resources"
    };
    report_under(section, scope, (resource, entry), type_entry, sink);
}

/// Like [`report`], for a type under `section` of the mapping.
pub fn report_under(
    section: &str,
    scope: &Scope,
    (resource, entry): (&str, &str),
    type_entry: Option<&ResourceMapping>,
    sink: &mut Sink,
) {
    let is_settled = |address: &str| {
        type_entry
            .and_then(|entry| entry.attributes.get(address))
            .is_some_and(|entry| entry.sensitive.is_some() || entry.ignore)
    };
    let mut likely: Vec<(String, Position)> = scope.likely_secrets.take();
    likely.retain(|(address, _)| !is_settled(address));
    likely.sort_by(|a, b| a.0.cmp(&b.0));
    let Some((first, _)) = likely.first() else {
        return;
    };
    let message = match likely.len() {
        1 => format!("`{first}` of `{resource}` may be a secret, but is not marked sensitive"),
        count => {
            format!(
                "{count} attributes of `{resource}` may be secrets, but are not marked sensitive"
            )
        }
    };
    let mut note = Diagnostic::note(Code::LikelySecret, message);
    note.subjects = likely
        .iter()
        .map(|(address, _)| format!("{resource}.{address}"))
        .collect();
    const MAX_LABELS: usize = 5;
    for (address, position) in likely.iter().take(MAX_LABELS) {
        note = note.at(position, format!("`{address}`"));
    }
    let mut help = help(first, section, entry);
    if likely.len() > MAX_LABELS {
        let others: Vec<String> = likely[MAX_LABELS..]
            .iter()
            .map(|(address, _)| format!("`{address}`"))
            .collect();
        help = format!("{}; also affected: {}", help, others.join(", "));
    }
    sink.push(note.help(help));
}

fn help(address: &str, section: &str, resource: &str) -> String {
    let line = |is_secret: bool| match section {
        "rules" => {
            let selector = ("match", format!("{resource}:{address}").into());
            let rule = Value::object([selector, ("sensitive", is_secret.into())]);
            Suggestion::at::<&str>([]).set("rules", Value::list([rule]))
        }
        _ => Suggestion::at([section, resource, "attributes", address]).set("sensitive", is_secret),
    };
    format!(
        "add {} to the mapping to hide it, or the same with `false` if it is not a secret",
        line(true)
    )
}
