//! Recovers the configuration that a plan was made from. For `ignore_changes`, Terraform gives the plan the prior values
//! in place of the configured ones, but gives the apply the configuration as it is written.
//!
//! The plan has the values, but not which of them were configured, and no write-only ones. So it saves the configuration's
//! *outline*: `true` for each value, inside the objects, lists and maps that lead to it.
//!
//! ```text
//! configuration in the plan     name = "Tea", note = "old"                 note and size are ignored
//! its outline                   {"name": true, "note": true}
//! configuration in the apply    name = "Tea", note = "new", size = 3
//! recovered                     name = "Tea", note = "old"                 by the outline and the plan's values
//! ```

use crate::declaration::{Attribute, Kind, Presence};
use crate::value::changes::value_changed;
use crate::value::{elements, member, nothing, put};
use std::collections::BTreeSet;
use tfsdk::Value;
use tfsdk::value::json::Json;

/// The outline of an object with `attributes`.
pub(crate) fn outline(attributes: &[Attribute], config: &Value) -> Json {
    let configured =
        (attributes.iter()).filter(|attribute| !member(config, attribute.name).is_null());
    let outlines = configured.map(|attribute| {
        if attribute.write_only {
            return (attribute.name, Json::Bool(true));
        }
        (
            attribute.name,
            outline_of(&attribute.kind, member(config, attribute.name)),
        )
    });
    outlines.collect()
}

/// A value without attributes inside it is only `true`, and so is a set, whose elements have no position.
fn outline_of(kind: &Kind, value: &Value) -> Json {
    match (kind, value) {
        _ if kind.members().is_empty() => Json::Bool(true),
        (Kind::Object(members), Value::Object(_)) => outline(members, value),
        (Kind::List(inner), Value::List(elements)) => {
            (elements.iter().map(|element| outline_of(inner, element))).collect()
        }
        (Kind::Map(inner), Value::Map(entries)) => (entries.iter())
            .map(|(key, entry)| (key.as_str(), outline_of(inner, entry)))
            .collect(),
        _ => Json::Bool(true),
    }
}

/// The dotted addresses, without indexes and keys, at which the configuration differs from that of the plan.
pub(crate) type Ignored = BTreeSet<String>;

/// The configuration of the plan, which had `outline`, and where the apply's `config` differs from it.
pub(crate) fn as_planned(
    attributes: &'static [Attribute],
    outline: &Json,
    config: &Value,
    plan: &Value,
) -> (Value, Ignored) {
    let mut ignored = Ignored::new();
    let root = Place {
        address: "",
        outline,
        config,
        plan,
    };
    (root.object(attributes, &mut ignored), ignored)
}

/// The values of `state` that a configuration with `outline` has set.
pub(crate) fn configured_part(
    attributes: &'static [Attribute],
    outline: &Json,
    state: &Value,
) -> Value {
    as_planned(attributes, outline, state, state).0
}

/// One value in the outline, the apply's configuration and the plan.
#[derive(Clone, Copy)]
struct Place<'a> {
    address: &'a str,
    outline: &'a Json,
    config: &'a Value,
    plan: &'a Value,
}

impl Place<'_> {
    fn member(self, name: &str) -> Self {
        Self {
            address: self.address,
            outline: self.outline.get(name).unwrap_or(&Json::Null),
            config: member(self.config, name),
            plan: member(self.plan, name),
        }
    }

    /// This object as the plan's configuration had it.
    fn object(self, attributes: &'static [Attribute], ignored: &mut Ignored) -> Value {
        let mut object = match self.config {
            Value::Object(_) => self.config.clone(),
            _ => nothing(attributes),
        };
        let configurable = |attribute: &&Attribute| {
            attribute.is_shown() && attribute.presence != Presence::Computed
        };
        for attribute in attributes.iter().filter(configurable) {
            let address = match self.address {
                "" => attribute.name.to_owned(),
                outer => format!("{outer}.{}", attribute.name),
            };
            let place = Place {
                address: &address,
                ..self.member(attribute.name)
            };
            // `was_configured` is about the plan's configuration, and `is_configured` about the apply's.
            let was_configured = !place.outline.is_null();
            let is_configured = !place.config.is_null();
            if was_configured != is_configured {
                ignored.insert(address.clone());
            }
            // `ignore_changes` has copied the server's choice into the configuration. It must not count as configured.
            let is_left_to_server = !is_configured
                && attribute.may_be_computed()
                && attribute.provider_default().is_none();
            if !was_configured || is_left_to_server {
                put(&mut object, attribute.name, Value::Null);
            } else if !attribute.write_only {
                // No plan has a write-only value, so that one stays as the apply's configuration has it.
                let value = place.value(attribute, &attribute.kind, ignored);
                put(&mut object, attribute.name, value);
            }
        }
        object
    }

    /// The value of `attribute`, or of its element of `kind`, as the plan's configuration had it. Adds its address to
    /// `ignored` if the apply's configuration has another.
    fn value(self, attribute: &Attribute, kind: &Kind, ignored: &mut Ignored) -> Value {
        match (kind, self.outline) {
            (Kind::Object(members), Json::Object(_)) => self.object(members, ignored),
            (Kind::List(element), Json::Array(outlines)) => {
                let (configs, plans) = (elements(self.config), elements(self.plan));
                if configs.len() != outlines.len() {
                    ignored.insert(self.address.to_owned());
                }
                Value::list(outlines.iter().enumerate().map(|(index, outline)| {
                    let plan = plans.get(index).unwrap_or(&Value::Null);
                    let place = Place {
                        address: self.address,
                        outline,
                        config: configured_element(attribute, configs, index, plan),
                        plan,
                    };
                    place.value(attribute, element, ignored)
                }))
            }
            (Kind::Map(element), Json::Object(outlines)) => {
                let keys = outlines.keys();
                Value::map(
                    keys.map(|key| (key, self.member(key).value(attribute, element, ignored))),
                )
            }
            _ if self.is_as_planned(attribute, kind) => self.config.clone(),
            _ => {
                ignored.insert(self.address.to_owned());
                self.plan.clone()
            }
        }
    }

    /// Whether the plan was made from this configured value. A planned value that is unknown or null cannot disprove
    /// that.
    fn is_as_planned(self, attribute: &Attribute, kind: &Kind) -> bool {
        if !self.plan.is_wholly_known() || self.plan.is_null() {
            return true;
        }
        match kind {
            _ if self.config.is_null() => false,
            // The planned elements also have the values that the server or a default has chosen.
            Kind::Set(_) if !kind.members().is_empty() => is_part(self.config, self.plan),
            _ => !value_changed(kind, attribute.sameness(), self.plan, self.config),
        }
    }
}

/// The configuration of the element that is `planned` at `index`. If Terraform sees a map, it is the one with the same key.
fn configured_element<'a>(
    list: &Attribute,
    configs: &'a [Value],
    index: usize,
    planned: &Value,
) -> &'a Value {
    let in_place = configs.get(index);
    let found = match list.map_key() {
        Some(key) => (in_place.into_iter().chain(configs))
            .find(|config| member(config, key.name) == member(planned, key.name)),
        None => in_place,
    };
    found.unwrap_or(&Value::Null)
}

/// Whether `plan` has each value of `config`, and no further elements.
fn is_part(config: &Value, plan: &Value) -> bool {
    match (config, plan) {
        (Value::Null, _) => true,
        (Value::Object(entries) | Value::Map(entries), _) => entries
            .iter()
            .all(|(name, entry)| is_part(entry, member(plan, name))),
        (Value::List(configured) | Value::Set(configured), _) => {
            let is_planned = |element| {
                elements(plan)
                    .iter()
                    .any(|planned| is_part(element, planned))
            };
            configured.len() == elements(plan).len() && configured.iter().all(is_planned)
        }
        _ => config == plan,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::declaration::{list, string};
    use proptest::prelude::*;

    static ACCOUNT: Kind = Kind::Object(&[string("user"), string("pin").write_only()]);
    static ATTRIBUTES: &[Attribute] = &[string("note"), list("accounts", &ACCOUNT)];

    fn configuration() -> impl Strategy<Value = Value> {
        let text =
            || prop::option::of("[ab]").prop_map(|one| one.map_or(Value::Null, Value::string));
        let account =
            (text(), text()).prop_map(|(user, pin)| Value::object([("user", user), ("pin", pin)]));
        let accounts = prop::option::of(prop::collection::vec(account, 0..3));
        (text(), accounts).prop_map(|(note, accounts)| {
            let accounts = accounts.map_or(Value::Null, Value::list);
            Value::object([("note", note), ("accounts", accounts)])
        })
    }

    fn without_pins(config: &Value) -> Value {
        let mut plan = config.clone();
        if let Some(Value::List(all)) = plan.as_object_mut().unwrap().get_mut("accounts") {
            all.iter_mut().for_each(|one| put(one, "pin", Value::Null));
        }
        plan
    }

    proptest! {
        #[test]
        fn the_planned_configuration_comes_back(
            written in configuration(),
            earlier in configuration(),
            names in prop::sample::subsequence(vec!["note", "accounts"], 0..=2),
        ) {
            let (prior, mut planned) = (without_pins(&earlier), written.clone());
            for name in &names {
                put(&mut planned, name, member(&prior, name).clone());
            }
            let outline = outline(ATTRIBUTES, &planned);
            let (found, ignored) = as_planned(ATTRIBUTES, &outline, &written, &without_pins(&planned));
            prop_assert_eq!(ignored.is_empty(), written == planned);
            prop_assert_eq!(found, planned);
        }
    }
}
