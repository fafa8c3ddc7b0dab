//! Reasons record which rule made each decision about an attribute or a type; `gen explain` prints them. Thousands of
//! attributes have the same few, so their lists are shared.

use serde::{Deserialize, Deserializer, Serialize, Serializer};
use std::collections::HashSet;
use std::ops::{Deref, DerefMut};
use std::sync::{Arc, LazyLock};

/// The rule of an optional attribute that some request requires.
pub const NEEDED: &str = "request.needs";

/// One applied rule, with its explanation.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Reason {
    /// A stable name of the rule: `presence.read_only`.
    pub rule: String,
    /// What the rule saw, in words.
    pub because: String,
}

/// A copy-on-write list of reasons.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Reasons(Arc<Vec<Reason>>);

impl Reasons {
    /// Shares the memory of an equal list in `known`, or adds this one.
    pub(super) fn share(&mut self, known: &mut HashSet<Self>) {
        match known.get(self) {
            Some(same) => self.0 = Arc::clone(&same.0),
            None => {
                known.insert(self.clone());
            }
        }
    }
}

impl Default for Reasons {
    fn default() -> Self {
        static NONE: LazyLock<Reasons> = LazyLock::new(|| Vec::new().into());
        NONE.clone()
    }
}

impl Deref for Reasons {
    type Target = Vec<Reason>;

    fn deref(&self) -> &Self::Target {
        &self.0
    }
}

impl DerefMut for Reasons {
    fn deref_mut(&mut self) -> &mut Self::Target {
        Arc::make_mut(&mut self.0)
    }
}

impl From<Vec<Reason>> for Reasons {
    fn from(all: Vec<Reason>) -> Self {
        Self(Arc::new(all))
    }
}

impl FromIterator<Reason> for Reasons {
    fn from_iter<I: IntoIterator<Item = Reason>>(all: I) -> Self {
        Vec::from_iter(all).into()
    }
}

impl<'a> IntoIterator for &'a Reasons {
    type Item = &'a Reason;
    type IntoIter = std::slice::Iter<'a, Reason>;

    fn into_iter(self) -> Self::IntoIter {
        self.0.iter()
    }
}

impl Serialize for Reasons {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        self.0.as_slice().serialize(serializer)
    }
}

impl<'de> Deserialize<'de> for Reasons {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        Vec::deserialize(deserializer).map(Self::from)
    }
}
