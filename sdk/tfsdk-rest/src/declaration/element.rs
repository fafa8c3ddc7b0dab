//! Objects that are elements of another one.

builder! {
    /// An object that is an element of a list or map in a parent and has no operations of its own.
    ///
    /// The provider reads the parent and writes it back with the element added, updated or removed. The
    /// binding's `read` reads the parent and identifies the element with `among`. Its `create`,
    /// `update` and `delete` write the parent.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub struct Element {
        /// JSON pointer to the list or map in the parent.
        pub at: &'static str,
    }
    defaults {
        /// JSON pointer to the parent in the `read` response; empty for the whole body.
        pub parent: &'static str = "" => parent(_),
        /// The parent's values that a request has elsewhere than a response, each with both JSON pointers, as in
        /// [`Attribute::read_and_sent_at`](super::Attribute::read_and_sent_at): `["/policy/id", "/policy_id"]`.
        pub moved: &'static [&'static [&'static str; 2]] = &[] => moved(_),
    }
}

/// An element of the list at `at` in a parent that is the whole response body.
pub const fn element(at: &'static str) -> Element {
    Element::new(at)
}
