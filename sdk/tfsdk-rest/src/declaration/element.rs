//! Objects that are elements of another one.

/// An object that is an element of a list or map in a parent and has no operations of its own.
///
/// The provider reads the parent and writes it back with the element added, updated or removed. The
/// binding's `read` reads the parent and identifies the element with `among`. Its `create`,
/// `update` and `delete` write the parent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Element {
    /// JSON pointer to the parent in the `read` response; empty for the whole body.
    pub parent: &'static str,
    /// JSON pointer to the list or map in the parent.
    pub at: &'static str,
    /// The parent's values that a request has elsewhere than a response, each with both JSON pointers, as in
    /// [`Attribute::read_and_sent_at`](super::Attribute::read_and_sent_at).
    pub moved: &'static [&'static [&'static str; 2]],
}

/// An element of the list at `at` in a parent that is the whole response body.
pub const fn element(at: &'static str) -> Element {
    Element {
        parent: "",
        at,
        moved: &[],
    }
}

impl Element {
    /// Sets the JSON pointer to the parent in the `read` response.
    pub const fn parent(mut self, pointer: &'static str) -> Self {
        self.parent = pointer;
        self
    }

    /// Sets the parent's values that a request has elsewhere than a response: `["/policy/id", "/policy_id"]`.
    pub const fn moved(mut self, pointers: &'static [&'static [&'static str; 2]]) -> Self {
        self.moved = pointers;
        self
    }
}
