//! Labels and annotations that the system adds to Kubernetes-style objects. Unless they are configured, they are
//! no drift, and updates keep them.

use crate::declaration::{Attribute, Kind};
use crate::value::declared;
use tfsdk::Value;

/// The addresses of the maps that an object shares with the system.
pub(super) fn maps(attributes: &'static [Attribute]) -> impl Iterator<Item = &'static str> {
    // Under mapping version 1, the version is an argument and plans show every key.
    let applies =
        declared(attributes, "metadata.resource_version").is_some_and(|one| !one.is_argument());
    let is_shared = move |name: &&str| {
        declared(attributes, name)
            .is_some_and(|one| one.is_argument() && matches!(one.kind, Kind::Map(_)))
    };
    let names = ["metadata.labels", "metadata.annotations"].into_iter();
    names.filter(move |_| applies).filter(is_shared)
}

/// The entries that are Terraform's, and the system's. Keys in `known` are Terraform's.
pub(crate) fn split(known: &[&Value], stored: &Value) -> (Value, Value) {
    let Some(entries) = stored.as_map() else {
        return (stored.clone(), Value::Null);
    };
    let known_maps = || known.iter().filter_map(|one| one.as_map());
    let is_known = |key: &String| known_maps().any(|one| one.contains_key(key));
    let (system, own): (std::collections::BTreeMap<_, _>, _) = entries
        .clone()
        .into_iter()
        .partition(|(key, _)| is_reserved(key) && !is_known(key));
    match own.is_empty() && !system.is_empty() && known_maps().next().is_none() {
        true => (Value::Null, Value::Map(system)),
        false => (Value::Map(own), Value::Map(system)),
    }
}

/// Whether the key's prefix is reserved for core components, and not one of those that users set.
fn is_reserved(key: &str) -> bool {
    let Some((domain, name)) = key.split_once('/') else {
        return false;
    };
    let labels: Vec<&str> = domain.split('.').collect();
    let is_for_users = |label: &&str| ["app", "ingress", "pod-security", "service"].contains(label);
    matches!(labels[..], [.., "kubernetes" | "k8s", "io"])
        && !labels.iter().any(is_for_users)
        && !name.starts_with("ingress.")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn map(keys: &[&str]) -> Value {
        Value::map(keys.iter().map(|key| (*key, Value::string("x"))))
    }

    #[test]
    fn only_reserved_keys_that_are_not_configured_belong_to_the_system() {
        let (name, revision) = (
            "kubernetes.io/metadata.name",
            "deployment.kubernetes.io/revision",
        );
        let own = ["a", "app.kubernetes.io/name", "notkubernetes.io/a", name];
        let stored = map(&[&own[..], &[revision]].concat());
        assert_eq!(
            split(&[&map(&[name])], &stored),
            (map(&own), map(&[revision]))
        );
        assert_eq!(
            split(&[&Value::Null], &map(&[name])),
            (Value::Null, map(&[name]))
        );
    }
}
