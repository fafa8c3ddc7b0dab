//! Names the provider's types, and what each resource can do.

use super::{first_of, short};
use crate::model::{OnDestroy, Provider, Resource};
use crate::view::plain;

const MOST_ROWS: usize = 20;
const MOST_NAMES: usize = 10;

/// A row for each resource: `acme_pet  create read update delete import`.
pub fn resources(model: &Provider, is_verbose: bool) -> Vec<String> {
    let most = if is_verbose { usize::MAX } else { MOST_ROWS };
    let shown = model.resources.iter().take(most);
    let width = shown.clone().map(|(name, _)| name.len()).max().unwrap_or(0);
    let mut rows =
        Vec::from_iter(shown.map(|(name, one)| format!("{name:<width$}  {}", abilities(one))));
    let hidden = model.resources.len() - rows.len();
    if hidden > 0 {
        rows.push(format!(
            "and {hidden} more; `--verbose` lists all resources"
        ));
    }
    rows
}

pub fn resource_names(model: &Provider) -> String {
    let names = Vec::from_iter(model.resources.keys().map(|name| short(model, name)));
    format!("Resources: {}", first_of(&names, MOST_ROWS))
}

/// A missing ability leaves a gap, so that the columns align.
fn abilities(resource: &Resource) -> String {
    let is_read = resource.operations.read.is_some();
    let columns = [
        ("create", true),
        ("read", is_read),
        ("update", is_updated(resource)),
        ("delete", resource.on_destroy == OnDestroy::Delete),
        ("import", is_read),
    ];
    let words = columns.map(|(word, holds)| match holds {
        true => word.to_owned(),
        false => " ".repeat(word.len()),
    });
    words.join(" ").trim_end().to_owned()
}

/// Whether some change is applied in place.
pub fn is_updated(resource: &Resource) -> bool {
    let operations = &resource.operations;
    operations.update.is_some() || !operations.then.is_empty()
}

/// A line for each other kind of type.
pub fn others(model: &Provider, is_verbose: bool) -> Vec<String> {
    let custom = &model.custom;
    let by_hand = [&custom.resources, &custom.data_sources, &custom.functions];
    let kinds: [(&str, Vec<&String>); 4] = [
        ("Data sources", model.data_sources.keys().collect()),
        ("Actions", model.actions.keys().collect()),
        ("Ephemeral resources", model.ephemeral.keys().collect()),
        ("Written by hand", by_hand.into_iter().flatten().collect()),
    ];
    let most = if is_verbose { usize::MAX } else { MOST_NAMES };
    let mut lines = Vec::new();
    for (title, names) in kinds.iter().filter(|(_, names)| !names.is_empty()) {
        let names = Vec::from_iter(names.iter().map(|name| short(model, name)));
        lines.push(format!("{title}: {}", first_of(&names, most)));
    }
    if let Some(old) = &model.extensions.beside {
        lines.push(format!(
            "All other types are those of {}; `gen diff` lists them",
            plain(&old.executable)
        ));
    }
    lines
}
