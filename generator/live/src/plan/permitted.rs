//! The list of the operations that a run may send. `fix::scope` makes it, the dry run prints it, and `server` enforces it.

use gen_model::model::Method;

/// One operation of that list.
#[derive(Clone, Debug)]
pub(crate) struct Listed {
    /// As the document spells it: `PATCH /pets/{petId}`.
    pub call: String,
    pub method: Method,
    /// As the model spells it, where `{name+}` may span segments.
    pub path: String,
}

/// What a run may send.
pub(crate) struct Permitted {
    pub listed: Vec<Listed>,
    pub ignored: Vec<Listed>,
}
