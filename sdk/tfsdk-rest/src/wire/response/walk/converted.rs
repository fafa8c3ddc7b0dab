//! Paginates a list whose pages a jq expression of the mapping converts. The expression may filter or reshape the
//! items, but the server's offsets and totals count the items that it has sent. So the walk goes by those, and the
//! caller gets the converted ones.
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
    /// The envelope as it was before the expression, which may have dropped properties such as a wrong total.
    pub unconverted_envelope: Option<Json>,
    /// The elements after the expression, or the groups that contain them.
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
    /// Records `page`, removes the items from it that earlier pages had, and returns where the next page is.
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
            // A page number, an offset or the last item leads to the next page, without the envelope. The expression
            // may have dropped a wrong total on purpose, so the original metadata must not end the list. It is kept
            // apart, since it may still show that objects are missing.
            Some(unconverted) if self.is_positional() => {
                self.unconverted_metadata = Metadata::of(self.paging, response, unconverted);
                &page.envelope
            }
            // A cursor or a link is needed even if the expression has dropped it.
            Some(unconverted) => unconverted,
            None => &page.envelope,
        };
        let next = self.after(response, envelope, received)?;
        // A missing cursor is no error if the next request would only have confirmed the end of the list.
        if !has_cursor && !self.is_probing() {
            let problem = "has no object with a cursor left after the mapping's expression";
            return Err(Stuck(problem.to_owned()));
        }
        self.drop_repetitions(received, &mut page.items);
        Ok(next)
    }

    /// Like [`Self::prepend`], for a page that may have passed an expression. `page` is the server's default page,
    /// which is read after page 1 in case the numbers start at 0.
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

    /// Applies if the cursor is a property of the last item, as in `?after=box-200`. The expression may compute that
    /// property. The converted item then replaces the last of `received`, where the walk looks for the cursor. Returns
    /// false if the last item has no cursor either way.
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
