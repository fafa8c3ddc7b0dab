//! Pagination of a list that has an expression. The server counts the items that it has sent, whichever of them the
//! expression keeps.
//!
//! ```text
//! received    [a, b, c]    the next offset is 3
//! items       [a]          what the expression has kept, and the caller gets
//! ```

use super::{Metadata, Next, Response, Stuck, Walk};
use crate::declaration::Pages;
use tfsdk::value::json::Json;

/// One response to a list.
#[derive(Debug, Default)]
pub(crate) struct Page {
    /// What is around the items, such as a cursor or a total.
    pub envelope: Json,
    /// The envelope with what the expression has dropped, perhaps because it is wrong.
    pub unconverted_envelope: Option<Json>,
    /// The elements or their groups, after the expression.
    pub items: Vec<Json>,
    /// The items that the server has sent, if the list has an expression.
    pub received: Option<Vec<Json>>,
}

impl Page {
    /// The envelope with the properties that the expression has dropped.
    pub(crate) fn whole_envelope(&self) -> &Json {
        self.unconverted_envelope.as_ref().unwrap_or(&self.envelope)
    }

    pub(crate) fn was_empty(&self) -> bool {
        self.received.as_ref().unwrap_or(&self.items).is_empty()
    }
}

impl Walk {
    /// Like [`Self::after`], for a page that may have passed an expression.
    pub(crate) fn after_page(
        &mut self,
        response: &Response,
        page: &mut Page,
    ) -> Result<Next, Stuck> {
        let Some(received) = &mut page.received else {
            return self.after(response, &page.envelope, &mut page.items);
        };
        let has_cursor = self.put_cursor_last(received, &page.items);
        let envelope = match &page.unconverted_envelope {
            // The expression may have dropped a wrong total on purpose, so that must not end the list.
            Some(unconverted) if self.is_positional() => {
                self.unconverted_metadata = Metadata::of(self.paging, response, unconverted);
                &page.envelope
            }
            // A cursor or a link is needed even if the expression has dropped it.
            Some(unconverted) => unconverted,
            None => &page.envelope,
        };
        let next = self.after(response, envelope, received)?;
        if !has_cursor && !self.is_probing() {
            let problem = "has no object with a cursor left after the mapping's expression";
            return Err(Stuck(problem.to_owned()));
        }
        self.drop_repetitions(received, &mut page.items);
        Ok(next)
    }

    /// Like [`Self::prepend`], for a page that may have passed an expression.
    pub(crate) fn prepend_page(&mut self, page: &mut Page) {
        let Some(received) = &mut page.received else {
            return self.prepend(&mut page.items);
        };
        self.prepend(received);
        self.drop_repetitions(received, &mut page.items);
    }

    /// If the server has sent nothing new, the converted `items` are repetitions too, whatever they look like.
    fn drop_repetitions(&mut self, newly_received: &[Json], items: &mut Vec<Json>) {
        if newly_received.is_empty() {
            items.clear();
        }
        self.seen_converted.retain_new(items);
    }

    /// For pagination by the last item. If only the expression finds that item's cursor, puts the converted item at the
    /// end of `received`, where the walk looks for it. Returns false if a cursor is needed and neither has one.
    fn put_cursor_last(&self, received: &mut [Json], items: &[Json]) -> bool {
        let Some(Pages::Last { property, .. }) = self.style() else {
            return true;
        };
        let cursor = |item: &Json| item.pointer(property).cloned();
        let is_computed = |item: &&Json| {
            let converted = cursor(item);
            converted.is_some() && received.iter().all(|raw| cursor(raw) != converted)
        };
        let computed = items.last().filter(is_computed);
        let Some(last) = received.last_mut() else {
            return true;
        };
        if let Some(computed) = computed {
            last.clone_from(computed);
        }
        cursor(last).is_some()
    }
}
