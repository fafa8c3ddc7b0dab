//! The objects that the API deletes together with a resource's object.

/// The children of one resource type that a delete takes.
#[derive(Clone, Copy, Debug)]
pub struct Cascade {
    /// The children's resource type.
    pub type_name: &'static str,
    /// The child's attribute that refers to the parent, and the parent's attribute with that value.
    pub link: (&'static str, &'static str),
    /// More such pairs, which the children's list needs, such as their common project.
    pub scope: &'static [(&'static str, &'static str)],
}

/// The objects of `type_name` whose attribute `link.0` equals the parent's `link.1`.
pub const fn cascade(
    type_name: &'static str,
    link: (&'static str, &'static str),
    scope: &'static [(&'static str, &'static str)],
) -> Cascade {
    Cascade {
        type_name,
        link,
        scope,
    }
}
