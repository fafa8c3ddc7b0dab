//! The jq expressions by which an argument is compared: values with the same canonical form are equal.

use super::Attribute;

/// The expressions of one argument, each empty if it has none. Needs the Cargo feature `jq`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CanonicalForms {
    /// Its input is the argument's value.
    pub own: &'static str,
    /// Its input is an object of all arguments that have it.
    pub joint: &'static str,
}

/// The expression of the argument alone, and the one that it shares with other arguments of the resource.
pub const fn canonical_forms(own: &'static str, joint: &'static str) -> CanonicalForms {
    CanonicalForms { own, joint }
}

impl Attribute {
    /// Also takes two values for equal if they have the same canonical form.
    pub const fn equal_by(mut self, forms: &'static CanonicalForms) -> Self {
        self.canonical_forms = Some(forms);
        self
    }

    pub(crate) fn has_canonical_form(&self) -> bool {
        self.canonical_forms.is_some()
    }

    pub(crate) fn own_form(&self) -> Option<&'static str> {
        let jq = self.canonical_forms?.own;
        (!jq.is_empty()).then_some(jq)
    }

    pub(crate) fn joint_form(&self) -> Option<&'static str> {
        let jq = self.canonical_forms?.joint;
        (!jq.is_empty()).then_some(jq)
    }
}
