//! For a provider that is served beside an old one during a migration: records the types that move between the two, or
//! disappear with the old one.

use super::{ChangeLog, Rule};
use crate::model::Provider;

const KINDS: [(&str, &str); 4] = [
    ("resource", ""),
    ("data source", "data."),
    ("ephemeral resource", "ephemeral."),
    ("action", "action."),
];

const MOVED_BACK_ADVICE: &str = "If its state was written since it moved, the old provider may refuse that: run `terraform state rm`, \
    and import the object again.";

/// Rewords the additions and removals in `log` that only move a type between the providers, and records the old
/// provider's types that disappear.
pub(super) fn compare(old: &Provider, new: &Provider, log: &mut ChangeLog) {
    for change in log
        .changes
        .iter_mut()
        .filter(|one| one.attribute.is_empty())
    {
        let prefix = KINDS.iter().find(|(kind, _)| *kind == change.kind);
        let is_old = prefix.is_some_and(|(_, prefix)| {
            new.extensions
                .is_old_type(&format!("{prefix}{}", change.name))
        });
        match change.rule {
            Rule::Added if is_old => {
                change.what = "is now generated, and no longer the old provider's".to_owned()
            }
            Rule::Removed if is_old => {
                change.what = "is now the old provider's".to_owned();
                change.advice = match change.kind {
                    "resource" => MOVED_BACK_ADVICE.to_owned(),
                    _ => "Check its arguments and attributes.".to_owned(),
                };
            }
            _ => {}
        }
    }
    let Some(before) = &old.extensions.beside else {
        return;
    };
    if new.extensions.beside.is_none() {
        (log.kind, log.name) = ("provider", new.name.clone());
        let what = format!(
            "no longer has the provider block of `{}`",
            before.executable
        );
        log.breaking("", Rule::Removed, &what, "Rewrite the provider block.");
    }
    for address in before
        .types
        .iter()
        .filter(|one| !new.extensions.is_old_type(one))
    {
        let mut kinds = KINDS.iter().rev();
        let named = kinds.find_map(|(kind, prefix)| Some((*kind, address.strip_prefix(prefix)?)));
        if let Some((kind, name)) =
            named.filter(|(kind, name)| ![old, new].iter().any(|one| serves(one, kind, name)))
        {
            (log.kind, log.name) = (kind, name.to_owned());
            log.removed("");
        }
    }
}

/// Whether `model` itself has the type. `kind` is spelled as in [`Change::kind`](super::Change::kind).
pub fn serves(model: &Provider, kind: &str, name: &str) -> bool {
    let is_among = |custom: &[String]| {
        custom
            .iter()
            .any(|short| name == format!("{}_{short}", model.name))
    };
    match kind {
        "resource" | "list resource" => {
            model.resources.contains_key(name) || is_among(&model.custom.resources)
        }
        "data source" => {
            model.data_sources.contains_key(name) || is_among(&model.custom.data_sources)
        }
        "ephemeral resource" => model.ephemeral.contains_key(name),
        "action" => model.actions.contains_key(name),
        _ => false,
    }
}
