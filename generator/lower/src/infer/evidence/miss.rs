//! Explains why a create did not become a resource, for diagnostics and the list of skipped operations.

use super::assemble;
use super::family::FreeOperations;
use crate::openapi::{Api, Operation};
use std::collections::BTreeMap;
use tfsdk_conventions::collections::IntoMap;

/// What a create lacks to become a resource. The numbers are operation indexes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Miss {
    /// Another operation needs a value that the create does not yield.
    Unknown { operation: usize, key: String },
    /// Another operation needs a parent that the create only returns.
    Untaken { operation: usize, key: String },
    /// This read takes no key.
    Unaddressed(usize),
    /// There is this delete, but no read.
    Unread(usize),
    /// No related operation reads or deletes the object.
    Alone,
}

impl Miss {
    /// How far the create is from being a resource; 0 is closest.
    pub fn distance(&self) -> u8 {
        match self {
            Self::Unknown { .. } | Self::Untaken { .. } => 0,
            Self::Unaddressed(_) => 1,
            Self::Unread(_) => 2,
            Self::Alone => 3,
        }
    }

    /// The explanation, as a clause in which "it" is the create.
    pub fn describe(&self, api: &Api) -> String {
        let call = |index: &usize| api.operations[*index].call();
        match self {
            Self::Unknown { operation, key } => {
                format!(
                    "it neither takes nor returns the `{key}` that `{}` needs",
                    call(operation)
                )
            }
            Self::Untaken { operation, key } => {
                format!(
                    "it returns the `{key}` that `{}` needs, but does not take it",
                    call(operation)
                )
            }
            Self::Unaddressed(read) => format!("`{}` takes no id that it yields", call(read)),
            Self::Unread(delete) => {
                format!("no read was found of what `{}` deletes", call(delete))
            }
            Self::Alone => "no read or delete of it was found".to_owned(),
        }
    }
}

/// The create that is nearest to a resource, and what it lacks.
pub fn nearest(api: &Api) -> Option<(&Operation, Miss)> {
    let all = misses(api, vec![true; api.operations.len()]);
    let (index, miss) = all.into_iter().min_by_key(|(_, miss)| miss.distance())?;
    Some((&api.operations[index], miss))
}

/// Why each create among the `unused` operations is not a resource, by operation index.
pub fn misses(api: &Api, unused: Vec<bool>) -> BTreeMap<usize, Miss> {
    let free = FreeOperations::of(api, unused);
    let all = (0..api.operations.len()).filter_map(|index| {
        let miss = assemble::propose(&free, index)?.err()?;
        let is_create = miss != Miss::Alone || free.meaning(index)?.is_stated;
        is_create.then_some((index, miss))
    });
    all.into_map()
}
