//! Names the hook that is running. A hook is a plain function, so one that forwards its call has no other way to know.

use std::cell::Cell;

/// Where a hook is declared.
#[derive(Clone, Copy, Default)]
pub(super) struct Site {
    pub type_name: &'static str,
    pub is_data_source: bool,
    /// As the mapping spells it, without the attribute.
    pub point: &'static str,
    /// Empty for a hook of the whole object.
    pub attribute: &'static str,
}

thread_local! {
    static LATEST: Cell<Site> = Cell::default();
}

impl Site {
    pub fn of_resource(type_name: &'static str, point: &'static str) -> Self {
        Self {
            type_name,
            point,
            ..Self::default()
        }
    }

    pub fn at(self, attribute: &'static str) -> Self {
        Self { attribute, ..self }
    }

    pub fn run<T>(self, hook: impl FnOnce() -> T) -> T {
        LATEST.set(self);
        hook()
    }

    pub fn running() -> Self {
        LATEST.get()
    }
}
