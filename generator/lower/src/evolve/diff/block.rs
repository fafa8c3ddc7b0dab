//! Compares the provider blocks of two models: name, source address, arguments and environment variables.

use super::{ChangeLog, Rule, attribute, code, validation};
use crate::evolve::pairs::Pairs;
use crate::model::{Provider, Validator};
use std::collections::BTreeMap;
use tfsdk_conventions::default_values::default_name;

pub(super) fn compare(old: &Provider, new: &Provider, log: &mut ChangeLog) {
    if old.name != new.name {
        let what = format!("was renamed from `{}`", old.name);
        log.breaking(
            "",
            Rule::Renamed,
            &what,
            "Use the new name in configurations.",
        );
    }
    if old.registry != new.registry {
        let what = format!(
            "moved from {} to {}",
            code(&old.registry),
            code(&new.registry)
        );
        let advice = "Update `required_providers` and run `terraform state replace-provider`.";
        log.breaking("", Rule::Renamed, &what, advice);
    }
    default_values(old, new, log);
    let providers = [old, new];
    let (old, new) = (old.settings(), new.settings());
    let [old, new] = [&old, &new].map(|all| all.iter().map(|one| (one.name, one)));
    let pairs = Pairs::new(old, new)
        .by(|name, _| name)
        .by(|_, one| one.environment);
    pairs.removed.keys().for_each(|name| log.removed(name));
    for (name, one) in pairs.added {
        match (one.section, one.default) {
            ("variables", "") => attribute::newly_required(name, log),
            _ => log.added(name),
        }
    }
    for ((from, old), (name, new)) in pairs.kept {
        log.renamed(from, name);
        if old.environment != new.environment {
            let what = format!(
                "is read from {} instead of {}",
                code(new.environment),
                code(old.environment)
            );
            log.breaking(
                name,
                Rule::Renamed,
                &what,
                "Set the new environment variable.",
            );
        }
        let defaults = [old, new].map(|one| (!one.default.is_empty()).then(|| code(one.default)));
        let is_same = filled(providers[0], old.default) == filled(providers[1], new.default);
        attribute::default(defaults, old.default.is_empty() || is_same, name, log);
        // Only server variables have allowed values.
        let is_secret = false;
        let [old, new] = [old, new]
            .map(|one| (!one.values.is_empty()).then(|| Validator::OneOf(one.values.to_vec())));
        validation::compare([old.as_slice(), new.as_slice()], name, is_secret, log);
    }
}

/// A server's URL with the defaults of its variables.
fn filled(provider: &Provider, url: &str) -> String {
    provider
        .variables
        .iter()
        .fold(url.to_owned(), |url, (name, one)| match &one.default {
            Some(default) => url.replace(&format!("{{{name}}}"), default),
            None => url,
        })
}

fn default_values(old: &Provider, new: &Provider, log: &mut ChangeLog) {
    let types_by_argument = |provider: &Provider| {
        let mut all = BTreeMap::<_, Vec<String>>::new();
        for (address, types) in &provider.extensions.default_values {
            all.entry(default_name(address))
                .or_default()
                .extend(types.clone());
        }
        all
    };
    let (before, now) = (types_by_argument(old), types_by_argument(new));
    for name in now.keys().filter(|name| !before.contains_key(*name)) {
        log.added(name);
    }
    for (name, types) in &before {
        let Some(kept) = now.get(name) else {
            log.removed(name);
            continue;
        };
        for lost in types
            .iter()
            .filter(|one| !kept.contains(one) && new.resources.contains_key(*one))
        {
            let what = format!("no longer applies to {}", code(lost));
            log.breaking(
                name,
                Rule::Removed,
                &what,
                "Add the entries to the resource.",
            );
        }
    }
}
