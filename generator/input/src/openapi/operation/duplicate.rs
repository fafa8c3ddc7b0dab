//! Detects a parameter that one `parameters` list declares twice, which OpenAPI forbids.

use crate::diagnostic::{Code, Diagnostic};
use crate::openapi::Api;
use crate::source::{Pointer, Position};

/// The position of a parameter, and of its list.
pub struct Declared {
    pub list: Pointer,
    pub place: Position,
}

impl Declared {
    /// The warning for a different `second` declaration in the same list. The first one is used.
    pub fn conflict_with(&self, api: &Api, second: &Self, name: &str) -> Option<Diagnostic> {
        const COMPARED: [&str; 8] = [
            "schema",
            "content",
            "type",
            "format",
            "items",
            "enum",
            "required",
            "collectionFormat",
        ];
        if self.list != second.list || self.place == second.place {
            return None;
        }
        let files = [self, second].map(|one| api.sources.file(one.place.file));
        let own = files[0].at(&self.place.pointer)?;
        let other = files[1].at(&second.place.pointer)?;
        let differ = COMPARED.iter().any(|key| own.get(key) != other.get(key));
        differ.then(|| {
            Diagnostic::warning(
                Code::Conflict,
                format!("the parameter `{name}` has two different declarations"),
            )
            .at(&second.place, "not used")
            .at(&self.place, "this one is used")
            .help("remove one of the two")
        })
    }
}
