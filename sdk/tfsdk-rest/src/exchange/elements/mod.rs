//! Iterates over the elements of a paginated list. It holds at most two pages.

mod first_page;
mod groups;
mod link;
mod page;
mod position;

pub(crate) use position::Position;

use super::{Exchange, Reply};
use crate::declaration::Operation;
use crate::failure::Failure;
use crate::value::pointer;
use crate::wire::request::{Content, Request};
use crate::wire::response::{Next, Response, Walk, sign_of_more};
use groups::Paged;
use std::fmt::Display;
use tfsdk::Value;
use tfsdk::value::json::Json;

#[derive(Debug)]
pub(crate) struct Elements<'a> {
    exchange: &'a Exchange<'a>,
    operation: &'static Operation,
    /// The request without a position in the list.
    base: Request,
    next: Option<Request>,
    /// The other meaning of a relative link, if `next` does not exist.
    alternative: Option<Request>,
    walk: Walk,
    /// Known after the first page.
    paged: Option<Paged>,
    page: std::vec::IntoIter<Json>,
    /// The index of the next element in its page.
    index: u64,
    /// The number of elements returned so far.
    returned_count: u64,
    unread: Option<String>,
    /// Whether it is still to be checked that no page precedes the first one.
    may_have_page_zero: bool,
    /// Whether to send *probes*: extra requests that only check for a page 0, or for a page after the last.
    probes: bool,
    /// Whether the first page is the only one to request.
    has_one_request: bool,
    /// Whether the order of the elements does not matter.
    pub(super) is_unordered: bool,
}

#[derive(Debug)]
pub(crate) enum Found {
    Element(Element),
    /// The list does not exist. The failure is for callers that do not expect that.
    Gone(Failure),
    End,
}

#[derive(Debug)]
pub(crate) struct Element {
    pub json: Json,
    /// JSON pointer to it in its page, for messages.
    pub at: String,
}

impl<'a> Elements<'a> {
    /// Prepares to read the list that `operation` returns. Sends nothing yet.
    pub(crate) fn new(
        exchange: &'a Exchange<'a>,
        operation: &'static Operation,
        arguments: &Value,
        content: Option<Content<'_>>,
    ) -> Result<Self, Failure> {
        // A search has a body, which is built from the arguments.
        let asked = Content::of_arguments(arguments);
        let content = content.unwrap_or(asked);
        let mut base = exchange.request(operation, arguments, Some(content))?;
        // A list request is safe to retry, whatever its method.
        base.repeatable = true;
        base.keyed.step_through_all();
        let walk = Walk::new(operation.pages);
        let base = with(&base, walk.size());
        Ok(Self::at(exchange, operation, base, walk))
    }

    fn at(
        exchange: &'a Exchange<'a>,
        operation: &'static Operation,
        base: Request,
        walk: Walk,
    ) -> Self {
        Self {
            exchange,
            operation,
            next: Some(with(&base, walk.first())),
            alternative: None,
            base,
            walk,
            paged: None,
            page: Vec::new().into_iter(),
            index: 0,
            returned_count: 0,
            unread: None,
            may_have_page_zero: false,
            probes: true,
            has_one_request: false,
            is_unordered: !operation.among.is_empty(),
        }
    }

    /// Saves the requests that only confirm the list's bounds, once a refresh has found its object.
    pub(crate) fn skip_probes(&mut self) {
        self.probes = false;
    }

    /// Requests only the first page. The list is incomplete if that has a successor.
    pub(crate) fn limit_to_one_request(&mut self) {
        self.skip_probes();
        self.has_one_request = true;
    }

    /// Returns the next element, and requests the next page when needed.
    pub(crate) async fn next(&mut self) -> Result<Found, Failure> {
        let most = self.operation.pages.map_or(0, |paging| paging.most);
        loop {
            // Order does not matter to a lookup, which may find its object without the probe.
            let is_due = !self.is_unordered || self.page.len() == 0;
            if self.probes && is_due && std::mem::take(&mut self.may_have_page_zero) {
                Box::pin(self.prepend_page_zero()).await?;
            }
            let has_more = || self.page.len() > 0 || self.next.is_some() && !self.walk.is_probing();
            if most > 0 && self.returned_count == most && has_more() {
                self.unread = Some(format!(
                    "{} lists more than the provider's limit of {most} objects.",
                    self.call()
                ));
                (self.page, self.next) = (Vec::new().into_iter(), None);
                return Ok(Found::End);
            }
            if let Some(json) = self.page.next() {
                let base = pointer::of(self.operation.unwraps);
                let at = format!("{base}/{}", self.index);
                self.index += 1;
                self.returned_count += 1;
                let json = self.exchange.after_hooks(&json)?.unwrap_or(json);
                return Ok(Found::Element(Element { json, at }));
            }
            let is_wanted = self.probes || !self.walk.is_probing();
            let Some(request) = self.next.take().filter(|_| is_wanted) else {
                return self.end(most);
            };
            if self.has_one_request && self.paged.is_some() {
                self.unread = Some(self.incomplete("a next page"));
                return Ok(Found::End);
            }
            if let Some(gone) = self.read_page(&request).await? {
                return Ok(Found::Gone(gone));
            }
        }
    }

    /// Whether all elements of a first page were returned that is too short to have a successor.
    pub(super) fn has_passed_short_page(&self) -> bool {
        self.page.len() == 0 && self.walk.is_evidently_short()
    }

    /// Whether the next element needs another request.
    pub(super) fn is_between_pages(&self) -> bool {
        self.page.len() == 0 && self.next.is_some()
    }

    /// `GET /pets`, for messages.
    pub(crate) fn call(&self) -> String {
        self.exchange.describe(&self.base)
    }

    /// Whether an element may have been missed or seen twice because others came or went between two pages.
    pub(crate) fn may_have_shifted(&self) -> bool {
        self.walk.may_have_shifted()
    }

    /// A sentence on why the list is incomplete although it has ended; `None` if it is complete.
    pub(crate) fn unread(&self) -> Option<&str> {
        self.unread.as_deref()
    }

    /// Whether one object is looked for by its key, for which part of the list may be enough.
    fn is_lookup(&self) -> bool {
        !self.operation.among.is_empty()
    }

    /// Fails if the list is incomplete, unless the mapping accepts that by setting a limit.
    fn end(&mut self, most: u64) -> Result<Found, Failure> {
        if self.unread.is_none() {
            self.unread = self.walk.claims_more().map(|sign| self.incomplete(&sign));
        }
        match &self.unread {
            Some(unread) if most == 0 && !self.is_lookup() => Err(Failure::new(unread)
                .and("Narrow the search, or report this to the provider's maintainer.")
                .for_maintainer(
                    "set the list's `pagination` in the mapping: how to get the next page, `none` \
                     if one response is complete, or `max` to accept a partial list.",
                )),
            _ => Ok(Found::End),
        }
    }

    fn incomplete(&self, sign: &str) -> String {
        format!(
            "The response to {} has {sign}, so the API has more objects than the provider read.",
            self.call()
        )
    }

    /// Reads one page. Returns `Some` failure if the list does not exist.
    async fn read_page(&mut self, request: &Request) -> Result<Option<Failure>, Failure> {
        let (page, read) = (self.walk.pages() + 1, self.walk.read());
        let located = |failure: Failure| match page {
            1 => failure,
            _ => failure.and(&format!(
                "The error occurred on page {page} of the list (objects read: {read})."
            )),
        };
        let mut response = self.exchange.response(request).await.map_err(located)?;
        let alternative = self.alternative.take();
        let alternative = alternative.filter(|_| is_out_of_range(&response));
        if let Some(alternative) = &alternative {
            response = self.exchange.response(alternative).await.map_err(located)?;
        }
        let request = alternative.as_ref().unwrap_or(request);
        if page == 1 && is_out_of_range(&response) {
            response = Box::pin(self.renumber()).await?.unwrap_or(response);
        }
        if self.is_past_the_end(&response) {
            return Ok(None);
        }
        let accepted = match self.exchange.reply(request, response) {
            Reply::Gone(_) if self.walk.may_overrun() => return Ok(None),
            Reply::Gone(failure) if page == 1 => return Ok(Some(failure)),
            reply => reply.accepted().map_err(located)?,
        };
        let mut parsed = self.parse(&accepted).map_err(located)?;
        let next = self.walk.after_page(&accepted.response, &mut parsed);
        let next = next.map_err(|stuck| incomplete(page, &accepted.call, &stuck.0))?;
        let answered =
            self.exchange
                .client
                .as_answered(request, &accepted.response, &self.exchange.secrets);
        self.next = self.next_request(request, &answered, next)?;
        if self.next.is_none() && self.operation.pages.is_none() {
            let read = usize::try_from(self.walk.read()).unwrap_or(usize::MAX);
            self.unread = sign_of_more(&accepted.response, parsed.whole_envelope(), read)
                .map(|sign| self.incomplete(&sign));
        }
        self.may_have_page_zero = self.walk.may_have_page_zero();
        self.index = 0;
        let paged = self.paged_in(&parsed.envelope);
        self.paged = Some(paged);
        self.page = paged.elements(parsed.items).into_iter();
        Ok(None)
    }

    fn paged_in(&self, page: &Json) -> Paged {
        let of_first = || Paged::of(page, self.operation.unwraps);
        self.paged.unwrap_or_else(of_first)
    }

    /// After a full page, a 400 may be a limit on the depth of paging, and so is not an end.
    fn is_past_the_end(&self, response: &Response) -> bool {
        let is_blank = response.status == 200 && response.body.is_empty();
        self.walk.may_overrun() && response.status == 416
            || self.walk.is_probing() && (is_out_of_range(response) || is_blank)
    }

    fn next_request(
        &mut self,
        sent: &Request,
        answered: &Request,
        next: Next,
    ) -> Result<Option<Request>, Failure> {
        match next {
            Next::End => Ok(None),
            Next::Query(name, value) => Ok(Some(with(&self.base, [(name, value)]))),
            Next::Address(address) => self.follow_link(sent, answered, &address).map(Some),
            // An undeclared link counts as the next page only if it has the same path and server.
            Next::Perhaps(address) => {
                let next = self.follow_link(sent, answered, &address).ok();
                self.alternative = None;
                Ok(next.filter(|next| {
                    link::has_same_path(next, answered) || link::has_same_path(next, sent)
                }))
            }
        }
    }
}

/// `request` with these pagination parameters.
fn with(request: &Request, parameters: impl IntoIterator<Item = (&'static str, Json)>) -> Request {
    let mut request = request.clone();
    for (name, value) in parameters {
        request.set_page(name, &value);
    }
    request
}

fn incomplete(page: impl Display, call: &str, problem: &str) -> Failure {
    Failure::new(format!(
        "Page {page} of {call} {problem}, so the provider could not read the whole list. Run \
         Terraform again. If the error persists, report it to the provider's maintainer."
    ))
    .for_maintainer(
        "correct `pagination` in the mapping, or set it to `none` if one response has all objects.",
    )
}

/// Whether the status is one that servers use for a page that does not exist.
fn is_out_of_range(response: &Response) -> bool {
    matches!(response.status, 400 | 404 | 416 | 422)
}

#[cfg(test)]
mod completeness_tests;
#[cfg(test)]
mod tests;
