//! Labels, annotations, finalizers and owners that the system adds to Kubernetes-style objects. Unless they are
//! configured, they are no drift, and updates keep them.
//!
//! | Key | Belongs to |
//! | --- | --- |
//! | `deployment.kubernetes.io/revision` | the system, unless it is configured |
//! | `app.kubernetes.io/name`, `team` | Terraform, so an unconfigured one is drift |
//! | Any element of `finalizers` or `owner_references` | the controller that has added it, unless it is configured |

use crate::declaration::{Attribute, Kind};
use crate::value::declared;
use tfsdk::Value;
use tfsdk_conventions::LISTS_OF_CONTROLLERS;

/// The addresses of the maps that an object shares with the system.
pub(super) fn maps(attributes: &'static [Attribute]) -> impl Iterator<Item = &'static str> {
    // A computed `metadata.resource_version` marks such an object. Where an old lock has it as an argument,
    // the provider keeps showing every key in its plans.
    let version = declared(attributes, "metadata.resource_version");
    let is_kubernetes_style = version.is_some_and(|version| !version.is_argument());
    let is_map_argument = move |address: &str| {
        declared(attributes, address)
            .is_some_and(|map| map.is_argument() && matches!(map.kind, Kind::Map(_)))
    };
    let addresses = ["metadata.labels", "metadata.annotations"].into_iter();
    addresses.filter(move |address| is_kubernetes_style && is_map_argument(address))
}

/// The addresses of the lists to which controllers add. A delete would skip the cleanup of a finalizer that is missing.
pub(super) fn lists(attributes: &'static [Attribute]) -> impl Iterator<Item = &'static str> {
    LISTS_OF_CONTROLLERS.into_iter().filter(move |address| {
        declared(attributes, address).is_some_and(|list| {
            list.is_argument() && matches!(list.kind, Kind::List(_) | Kind::Set(_))
        })
    })
}

/// The entries that are Terraform's, and the system's. A key that one of the `owned` maps has is Terraform's.
pub(crate) fn split(owned: &[&Value], stored: &Value) -> (Value, Value) {
    let Some(entries) = stored.as_map() else {
        return (stored.clone(), Value::Null);
    };
    let owned_maps = || owned.iter().filter_map(|map| map.as_map());
    let is_owned = |key: &String| owned_maps().any(|map| map.contains_key(key));
    let (system, managed): (std::collections::BTreeMap<_, _>, _) = entries
        .clone()
        .into_iter()
        .partition(|(key, _)| is_reserved(key) && !is_owned(key));
    // An unconfigured map stays null if it has only the keys of the system.
    let stays_null = managed.is_empty() && !system.is_empty() && owned_maps().next().is_none();
    let managed = if stays_null {
        Value::Null
    } else {
        Value::Map(managed)
    };
    (managed, Value::Map(system))
}

/// Whether the key's prefix is under `kubernetes.io` or `k8s.io`, which Kubernetes reserves. Some of those are set by users
/// all the same, such as `app.kubernetes.io/name` and `kubernetes.io/ingress.class`.
fn is_reserved(key: &str) -> bool {
    let Some((domain, name)) = key.split_once('/') else {
        return false;
    };
    let domain_parts: Vec<&str> = domain.split('.').collect();
    let is_for_users = |part: &&str| ["app", "ingress", "pod-security", "service"].contains(part);
    matches!(domain_parts[..], [.., "kubernetes" | "k8s", "io"])
        && !domain_parts.iter().any(is_for_users)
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
