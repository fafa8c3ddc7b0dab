//! How a resource is presented to Terraform where that differs from its plain attributes: as blocks, with derived
//! attributes, or with the states of a hand-written predecessor.

use super::{AttributeMap, Kind, Resource};
use serde::{Deserialize, Serialize};

/// The nesting mode of a block. An object in a list or set is its only element.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Nesting {
    Single,
    List,
    Set,
}

/// The library of the provider whose states are taken over.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Predecessor {
    SdkV2,
    Framework,
}

/// The hook points that take an attribute at any depth: `validate.spec.port`.
pub const NESTED_HOOKS: [&str; 2] = ["validate", "plan"];

impl Resource {
    /// The addresses of the attributes that have the hook `point`.
    pub fn hooked_attributes(&self, point: &str) -> Vec<&str> {
        let hooks = self.hooks.iter();
        hooks
            .filter_map(|hook| hook.strip_prefix(point)?.strip_prefix('.'))
            .collect()
    }

    /// Whether its declaration needs a layout.
    pub fn has_layout(&self) -> bool {
        let state = &self.state;
        !state.blocks.is_empty()
            || !state.derived.is_empty()
            || state.takes_over.is_some()
            || NESTED_HOOKS
                .iter()
                .any(|point| !self.hooked_attributes(point).is_empty())
    }

    /// An attribute path as configurations write it: `metadata[0].name` for `metadata.name`. A path into a set
    /// block ends at the set, whose elements have no index.
    pub fn presented_path(&self, path: &str) -> String {
        let (mut presented, mut address) = (Vec::new(), Vec::new());
        let mut attributes: Option<&AttributeMap> = Some(&self.attributes);
        let mut steps = path.split('.').peekable();
        while let Some(step) = steps.next() {
            let name = step.split('[').next().unwrap_or(step);
            address.push(name);
            let kind = attributes
                .and_then(|all| all.get(name))
                .map(|one| &one.kind);
            attributes = kind.and_then(Kind::object).map(|all| &**all);
            let nesting = self.state.blocks.get(&address.join("."));
            match nesting
                .filter(|_| matches!(kind, Some(Kind::Object(_))) && steps.peek().is_some())
            {
                Some(Nesting::List) => presented.push(format!("{step}[0]")),
                Some(Nesting::Set) => {
                    presented.push(step.to_owned());
                    break;
                }
                _ => presented.push(step.to_owned()),
            }
        }
        presented.join(".")
    }
}
