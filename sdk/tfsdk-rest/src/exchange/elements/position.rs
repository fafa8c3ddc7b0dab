//! Reads a list page by page, across the RPCs that share it.

use super::{Elements, Paged};
use crate::declaration::Operation;
use crate::exchange::Exchange;
use crate::wire::request::Request;
use crate::wire::response::Walk;
use tfsdk::value::json::Json;

/// The next page of a list that is partly read.
#[derive(Debug)]
pub(crate) struct Position {
    operation: &'static Operation,
    base: Request,
    next: Request,
    walk: Walk,
    paged: Option<Paged>,
}

impl Elements<'_> {
    /// `None` at the end of the list.
    pub(crate) fn into_position(self) -> Option<Position> {
        Some(Position {
            operation: self.operation,
            base: self.base,
            next: self.next?,
            walk: self.walk,
            paged: self.paged,
        })
    }
}

impl Position {
    /// The next page and the position after it; `None` if the page cannot be read.
    pub(crate) async fn read_page(
        self,
        exchange: &Exchange<'_>,
    ) -> Option<(Vec<Json>, Option<Self>)> {
        let mut elements = Elements::at(exchange, self.operation, self.base, self.walk);
        (elements.next, elements.paged) = (None, self.paged);
        if elements.read_page(&self.next).await.ok()?.is_some() {
            return Some((Vec::new(), None));
        }
        if elements.may_have_page_zero {
            Box::pin(elements.prepend_page_zero()).await.ok()?;
        }
        let page = elements.page.by_ref().collect();
        Some((page, elements.into_position()))
    }
}
