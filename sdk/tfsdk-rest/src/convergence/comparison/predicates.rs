//! Answers the questions about one pair of values that need only the values and their declaration, and no memory.
//!
//! ```text
//! expected      stored
//! false         nothing       stored_equals: servers often omit a zero value
//! [a, b]        [b, a]        stored_has_elements_of
//! "abcd1234"    "****1234"    is_mask_of_expected, if the attribute is sensitive
//! null          "/owners/7"   is_derived_link, beside a sibling with the id 7
//! ```

use super::node::{Node, Step};
use crate::declaration::{Equality, Kind, Presence};
use crate::value::followers::is_link_of_reference;
use crate::value::secrets::mask;
use crate::value::{
    View, elements, equal, holds_secrets, is_empty, is_zero_in_api, member, variant,
};
use tfsdk::Value;

impl Node<'_> {
    /// Whether the value must be remembered as a digest.
    pub(super) fn holds_secret(&self) -> bool {
        self.within.secret || holds_secrets(self.kind)
    }

    /// Whether `value`, in the place of this node, means the same as none.
    pub(super) fn is_empty(&self, value: &Value) -> bool {
        is_empty(value) && !self.has_tag(value)
    }

    /// Like [`Self::is_empty`], but also for `false` and 0.
    pub(super) fn is_zero(&self, value: &Value) -> bool {
        is_zero_in_api(self.attribute, value) && !self.has_tag(value)
    }

    /// Whether `value` is or has a variant with a *tag* (a discriminator). `{"type": "cash"}` selects a variant, so it
    /// is not empty although no attribute in it has a value. The members are checked too, because the `attribute` of an
    /// element is that of its collection.
    fn has_tag(&self, value: &Value) -> bool {
        let mut members = self.kind.members().iter();
        variant::has_tag(self.attribute, value)
            || members.any(|inner| variant::has_tag(inner, member(value, inner.name)))
    }

    /// Whether the stored value equals `value` by the declared equality. Servers often omit `false`, 0 and empty values.
    pub(super) fn stored_equals(&self, value: &Value) -> bool {
        let is_omitted_zero = self.is_zero(value) && self.is_empty(self.stored);
        is_omitted_zero || equal(self.kind, self.equality, value, self.stored, View::Whole)
    }

    /// Whether the stored value equals `value`, apart from the order of elements.
    pub(super) fn stored_has_elements_of(&self, value: &Value) -> bool {
        equal(
            self.kind,
            Equality::Unordered,
            value,
            self.stored,
            View::Whole,
        )
    }

    /// Whether the stored string is a mask, such as `****1234`, of the expected secret.
    pub(super) fn is_mask_of_expected(&self) -> bool {
        let strings = self.expected.as_str().zip(self.stored.as_str());
        self.within.sensitive && strings.is_some_and(|(secret, shown)| mask::covers(shown, secret))
    }

    /// Whether it is an unconfigured URL that only repeats a sibling id. This needs no record in the memory.
    pub(super) fn is_derived_link(&self) -> bool {
        let Some((object, Step::Attribute)) = self.parent else {
            return false;
        };
        let Kind::Object(siblings) = object.kind else {
            return false;
        };
        let is_unset = self.attribute.presence == Presence::Optional
            && self.expected.is_null()
            && self.config.is_null();
        is_unset && is_link_of_reference(siblings, self.attribute, object.stored)
    }

    /// Whether it is a create-only value of an object that existed before the write, which thus cannot have changed it.
    pub(super) fn is_fixed(&self) -> bool {
        self.within.create_only && !self.prior.is_null()
    }

    /// Whether both values have members, entries or elements to compare.
    pub(super) fn has_parts(&self) -> bool {
        let is_list = |value| matches!(value, &Value::List(_) | &Value::Set(_));
        match (self.kind, self.expected, self.stored) {
            (Kind::Object(_), Value::Object(_), Value::Object(_)) => true,
            (Kind::Map(_), Value::Map(_), Value::Map(_)) => true,
            (Kind::List(_) | Kind::Set(_), expected, stored) => {
                is_list(expected) && is_list(stored)
            }
            _ => false,
        }
    }

    /// Whether the memory has keys for the parts of such a value. A list of scalars is remembered as a whole.
    pub(super) fn has_keyed_parts(&self) -> bool {
        match self.kind {
            Kind::List(element) | Kind::Set(element) => matches!(element, Kind::Object(_)),
            kind => matches!(kind, Kind::Object(_) | Kind::Map(_)),
        }
    }

    /// Whether a write sent a list of objects, and the server returned some.
    pub(super) fn configures_objects(&self) -> bool {
        self.has_keyed_parts()
            && !elements(self.config).is_empty()
            && !elements(self.stored).is_empty()
    }

    /// Whether the declaration gives the order of the elements a meaning.
    pub(super) fn is_ordered(&self) -> bool {
        let by_content = matches!(
            self.equality,
            Equality::Unordered | Equality::KeyedBy(_) | Equality::MatchedBy(_)
        );
        matches!(self.kind, Kind::List(_)) && !by_content
    }
}
