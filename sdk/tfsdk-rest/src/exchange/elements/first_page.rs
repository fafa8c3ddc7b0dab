//! Finds out whether the server numbers pages from 0 or from 1, whatever is declared.

use super::{Elements, is_out_of_range, with};
use crate::exchange::{Accepted, Reply};
use crate::failure::Failure;
use crate::wire::request::Request;
use crate::wire::response::{Page, Response, is_notice, parse_quietly, reports_error};

impl Elements<'_> {
    /// After the first page was rejected, starts over with the other number if the server accepts it.
    pub(super) async fn renumber(&mut self) -> Result<Option<Response>, Failure> {
        let Some(walk) = self.walk.renumbered() else {
            return Ok(None);
        };
        let Some(accepted) = self.probe(&with(&self.base, walk.first())).await? else {
            return Ok(None);
        };
        // An empty page 0 proves nothing, and would turn a real error into an empty list.
        let has_elements = |page: Page| !page.was_empty();
        if walk.starts_at_zero() && !self.parse(&accepted).is_ok_and(has_elements) {
            return Ok(None);
        }
        self.walk = walk;
        Ok(Some(accepted.response))
    }

    /// Puts page 0, if there is one, before page 1.
    pub(super) async fn prepend_page_zero(&mut self) -> Result<(), Failure> {
        // Omitting the number is safer than 0, from which many servers compute a negative offset.
        let mut found = self.probe(&self.base).await?;
        if let (None, Some(walk)) = (&found, self.walk.renumbered()) {
            found = self.probe(&with(&self.base, walk.first())).await?;
        }
        let Some(accepted) = found else {
            return Ok(());
        };
        let is_unavailable = || {
            parse_quietly(accepted.response.report())
                .is_some_and(|json| is_notice(&json) && !reports_error(&json))
        };
        let mut page = match self.parse(&accepted) {
            Ok(page) => page,
            Err(failure) if is_unavailable() => return Err(failure),
            // Without a page number, some APIs respond in another shape, or demand the number.
            Err(_) => return Ok(()),
        };
        self.walk.prepend_page(&mut page);
        let mut elements = self.paged_in(&page.envelope).elements(page.items);
        elements.extend(&mut self.page);
        (self.page, self.index) = (elements.into_iter(), 0);
        Ok(())
    }

    /// Requests a page that may not exist.
    async fn probe(&self, request: &Request) -> Result<Option<Accepted>, Failure> {
        let response = self.exchange.response(request).await?;
        if is_out_of_range(&response) || response.status == 500 {
            return Ok(None);
        }
        match self.exchange.reply(request, response) {
            Reply::Gone(_) => Ok(None),
            reply => reply.accepted().map(Some),
        }
    }
}
