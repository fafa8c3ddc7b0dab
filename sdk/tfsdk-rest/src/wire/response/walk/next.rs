//! Gives the pagination parameters of the first page, and finds where the page after a response would be.
//!
//! ```text
//! style     next page
//! Number    ?page=3            the first number, plus the pages so far
//! Offset    ?offset=200        the first offset, plus the elements so far
//! Last      ?after=box-200     a property of the last element
//! Cursor    ?cursor=c2         a property or a header of the response
//! Link      the URL in the Link header
//! Url       the URL in a property
//! ```

use super::Walk;
use crate::declaration::Pages;
use crate::wire::response::Response;
use crate::wire::response::paging::{address_in, next_address, next_link};
use http::HeaderValue;
use tfsdk::Number;
use tfsdk::value::json::Json;

/// Where the next page is.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Next {
    /// The same request with this pagination parameter.
    Query(&'static str, Json),
    /// At this URL.
    Address(String),
    /// Probably at this URL, which the declaration does not mention.
    Perhaps(String),
    /// There is none.
    End,
}

impl Walk {
    /// The pagination parameters of the first page.
    pub(crate) fn first(&self) -> Vec<(&'static str, Json)> {
        let start = match self.style() {
            Some(Pages::Number { parameter, .. } | Pages::Offset { parameter, .. }) => {
                Some((parameter, number_of(self.start)))
            }
            _ => None,
        };
        self.size().into_iter().chain(start).collect()
    }

    /// The page size parameter and its value.
    pub(crate) fn size(&self) -> Option<(&'static str, Json)> {
        let (name, length) = self.paging?.size?;
        Some((name, number_of(length)))
    }

    /// Where the next page would be. For positional pagination, `end` decides whether there is one.
    pub(super) fn next(&self, response: &Response, json: &Json, elements: &[Json]) -> Next {
        let Some(style) = self.style() else {
            return undeclared_url(response, json);
        };
        let by_cursor = |parameter, cursor: Option<Json>| {
            cursor.map_or(Next::End, |cursor| Next::Query(parameter, cursor))
        };
        let by_url =
            |url: Option<String>| url.map_or_else(|| undeclared_url(response, json), Next::Address);
        let position = |passed| number_of(self.start.saturating_add(passed));
        match style {
            Pages::Number { parameter, .. } => Next::Query(parameter, position(self.pages)),
            Pages::Offset { parameter, .. } => Next::Query(parameter, position(self.received)),
            // Some APIs give a cursor or a link on the last page too, so a declared `has_more: false` comes first.
            _ if self.is_declared_last() => Next::End,
            Pages::Cursor { parameter, next } => {
                let cursor = match next.strip_prefix("header:") {
                    None => json.pointer(next).and_then(cursor_in),
                    Some(header) => response.headers.get(header).and_then(cursor_of),
                };
                by_cursor(parameter, cursor)
            }
            Pages::Last {
                parameter,
                property,
            } => {
                let last = elements.last().and_then(|last| last.pointer(property));
                by_cursor(parameter, last.and_then(cursor_in))
            }
            Pages::Link => by_url(next_link(response)),
            Pages::Url(pointer) => by_url(json.pointer(pointer).and_then(next_address)),
            Pages::Whole => Next::End,
        }
    }
}

/// Looks for a next URL in the usual places, although the declaration does not mention them.
fn undeclared_url(response: &Response, json: &Json) -> Next {
    let url = next_link(response).or_else(|| address_in(json));
    url.map_or(Next::End, Next::Perhaps)
}

/// The cursor in a property; `None` for an empty string or zero.
fn cursor_in(json: &Json) -> Option<Json> {
    match json {
        Json::String(text) if !text.is_empty() => Some(json.clone()),
        Json::Number(number) if !number.is_zero() => Some(json.clone()),
        _ => None,
    }
}

/// The cursor in a header; `None` for an empty one or `0`.
fn cursor_of(header: &HeaderValue) -> Option<Json> {
    let text = header.to_str().ok()?.trim();
    (!matches!(text, "" | "0")).then(|| Json::String(text.to_owned()))
}

fn number_of(count: u64) -> Json {
    Json::Number(Number::from(count))
}
