//! Warns about pages that the Terraform Registry would truncate.

use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::files::{Destination, Problem};

const LIMIT_KB: usize = 500;

/// Passes files on to a destination, and checks the pages among them.
pub struct PageSizes<'a, To> {
    destination: &'a mut To,
    sink: &'a mut Sink,
}

impl<'a, To> PageSizes<'a, To> {
    pub fn new(destination: &'a mut To, sink: &'a mut Sink) -> Self {
        Self { destination, sink }
    }
}

impl<To: Destination> Destination for PageSizes<'_, To> {
    fn put(&mut self, path: String, text: String) -> Result<(), Problem> {
        let size = text.len().div_ceil(1000);
        if path.starts_with("docs/") && size > LIMIT_KB {
            let message = format!(
                "`{path}` has {size} KB, and the Terraform Registry truncates a page after \
                 {LIMIT_KB} KB"
            );
            self.sink
                .push(Diagnostic::warning(Code::PageTooLarge, message).help(
                "in the mapping, `ignore` its largest nested attributes, or give them the `type` `json`",
            ));
        }
        self.destination.put(path, text)
    }

    fn put_once(&mut self, path: String, text: String) -> Result<(), Problem> {
        self.destination.put_once(path, text)
    }
}
