//! While an old provider runs beside the generated one, removes from the model the types that the old one still serves.
//!
//! Those types do not enter the lock (the stored `model.yaml`) either. So a type that changes before it is taken over
//! gets no state upgrade, which would wrongly be applied to the old provider's states.

use crate::diagnostic::{Code, Diagnostic, Sink, nearest};
use crate::mapping::Mapping;
use crate::model::{Page, Provider, Skipped};
use std::collections::{BTreeMap, BTreeSet};

/// The addresses of an old provider's types: `acme_pet`, `data.acme_pet`, `ephemeral.acme_key` and `action.acme_ring`.
#[derive(Clone, Debug, Default)]
pub struct OldTypes(BTreeSet<String>);

impl FromIterator<String> for OldTypes {
    fn from_iter<I: IntoIterator<Item = String>>(addresses: I) -> Self {
        Self(addresses.into_iter().collect())
    }
}

impl OldTypes {
    /// Removes from `model` the types that both providers have, unless the mapping takes them over, and records them as
    /// skipped. Also removes their entries from `mapping`, and reports a `takes_over` that matches nothing.
    pub fn remove_from(&self, model: &mut Provider, mapping: &mut Mapping, sink: &mut Sink) {
        let moves = mapping.beside().map(|beside| beside.takes_over.clone());
        let moves = moves.unwrap_or_default();
        let mut movable = Vec::new();
        let mut stays = |address: String| {
            let stays = self.0.contains(&address) && moves.iter().all(|one| one.value != address);
            movable.extend(self.0.get(&address));
            stays
        };
        let Provider {
            resources, skipped, ..
        } = model;
        remove(resources, "", skipped, |name, one| {
            self.0.contains(&name) && one.state.takes_over.is_none()
        });
        // A data source that uses a removed resource's hooks goes too: hooks are compiled with their resource.
        remove(&mut model.data_sources, "data.", skipped, |address, one| {
            stays(address) || !one.hooks_of.is_empty() && !resources.contains_key(&one.hooks_of)
        });
        remove(&mut model.ephemeral, "ephemeral.", skipped, |address, _| {
            stays(address)
        });
        remove(&mut model.actions, "action.", skipped, |address, _| {
            stays(address)
        });
        skipped.sort();
        self.report_unmatched_takeovers(&model.name, mapping, sink);
        mapping.resources.retain(|short, _| {
            let name = format!("{}_{short}", model.name);
            resources.contains_key(&name) || !self.0.contains(&name)
        });
        model
            .extensions
            .beside
            .get_or_insert_default()
            .types
            .clone_from(&self.0);
        model
            .extensions
            .cascades
            .retain(|name, _| resources.contains_key(name));
        for cascades in model.extensions.cascades.values_mut() {
            cascades
                .children
                .retain(|child| resources.contains_key(&child.resource));
        }
        for types in model.extensions.default_values.values_mut() {
            types.retain(|name| resources.contains_key(name));
        }
        model
            .extensions
            .default_values
            .retain(|_, types| !types.is_empty());
        model.pages.retain(|name, _| {
            let others = [
                model.actions.contains_key(name),
                model.ephemeral.contains_key(name),
            ];
            resources.contains_key(name)
                || model.data_sources.contains_key(name)
                || others.contains(&true)
                || name == Page::INDEX
        });
        crate::lower::references::decide(model);
        for entry in moves.iter().filter(|one| !movable.contains(&&one.value)) {
            let message = format!(
                "`{}` is not a data source, ephemeral resource or action that both providers have",
                entry.value
            );
            let help = match nearest(&movable, &entry.value)
                .filter(|_| !self.0.contains(&entry.value))
            {
                Some(near) => format!("did you mean `{near}`?"),
                None => {
                    "`gen diff` lists the old types; a resource needs `takes_over` in its own entry"
                        .to_owned()
                }
            };
            sink.push(
                Diagnostic::error(Code::MappingUnmatched, message)
                    .at_value(&entry.position, "")
                    .help(help),
            );
        }
    }

    /// Warns of a `takes_over` for a resource that the old provider lacks: a misspelt name would publish a new type.
    fn report_unmatched_takeovers(&self, provider: &str, mapping: &Mapping, sink: &mut Sink) {
        for (short, entry) in &mapping.resources {
            let name = format!("{provider}_{short}");
            if entry.layout.takes_over.is_some()
                && entry.state.moved_from.is_empty()
                && !self.0.contains(&name)
            {
                let message = format!("the old provider has no resource `{name}` to take over");
                let help = match nearest(&self.0, &name) {
                    Some(near) => format!("did you mean `{near}`?"),
                    None => {
                        "give the entry the name of the old resource, without the provider's prefix"
                            .to_owned()
                    }
                };
                sink.push(
                    Diagnostic::warning(Code::MappingUnmatched, message)
                        .at(&entry.position, "")
                        .help(help),
                );
            }
        }
    }
}

fn remove<T>(
    types: &mut BTreeMap<String, T>,
    prefix: &str,
    skipped: &mut Vec<Skipped>,
    mut stays: impl FnMut(String, &T) -> bool,
) {
    let removed = types.extract_if(.., |name, one| stays(format!("{prefix}{name}"), one));
    skipped.extend(removed.map(|(name, _)| Skipped {
        subject: format!("{prefix}{name}"),
        reason: "it stays with the old provider until the mapping has `takes_over`".to_owned(),
        deliberate: true,
    }));
}
