//! The effects of requests that switch a value, as `POST /pumps/{id}/activate` sets `status` to `ACTIVE`.

use super::{Operation, Then, When};

/// The value of an attribute before or after a [`Switch`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Switched {
    /// This string, number or boolean, as Terraform has it.
    To(&'static str),
    /// No value.
    Null,
    /// The configured value, which the request sends.
    Configured,
}

/// A request with a declared effect, which is sent only if the object lacks a value that it leads to.
#[derive(Clone, Copy, Debug)]
pub struct Switch {
    pub(crate) when: When,
    pub(crate) operation: Operation,
    pub(crate) sets: &'static [(&'static str, Switched)],
    pub(crate) requires: &'static [(&'static str, Switched)],
}

/// At the step `when`, `operation` `sets` the attributes at these dotted addresses. Before it, each
/// attribute in `requires` must have one of the values that are listed for it.
pub const fn switch(
    when: When,
    operation: Operation,
    sets: &'static [(&'static str, Switched)],
    requires: &'static [(&'static str, Switched)],
) -> Then {
    Then::Switch(Switch {
        when,
        operation,
        sets,
        requires,
    })
}

impl Switch {
    /// The addresses of the attributes that it sets.
    pub(crate) fn addresses(&self) -> impl Iterator<Item = &'static str> + use<> {
        self.sets.iter().map(|(address, _)| *address)
    }

    pub(crate) fn effect_on(&self, address: &str) -> Option<Switched> {
        let found = self.sets.iter().find(|(own, _)| *own == address);
        found.map(|(_, effect)| *effect)
    }
}
