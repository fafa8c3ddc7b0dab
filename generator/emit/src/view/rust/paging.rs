//! Prints the pagination of a list operation as a Rust builder call, such as `.pages(&cursor("after", "/next"))`.

use super::expression::{Expression, atom, call, reference, string};
use crate::model::{Pages, Paging};

pub fn with_pages(chain: Expression, paging: Option<&Paging>) -> Expression {
    match paging {
        Some(paging) => chain.method("pages", [reference(pagination(paging))]),
        None => chain,
    }
}

fn pagination(paging: &Paging) -> Expression {
    let number = |number: u64| atom(number.to_string());
    let mut chain = match &paging.pages {
        Pages::Cursor { parameter, next } => call("cursor", [string(parameter), string(next)]),
        Pages::AfterLast {
            parameter,
            property,
        } => call("after_last", [string(parameter), string(property)]),
        Pages::PageNumber { parameter, first } => {
            call("page_number", [string(parameter), number(*first)])
        }
        Pages::Offset {
            parameter,
            first: 0,
        } => call("offset", [string(parameter)]),
        Pages::Offset { parameter, first } => {
            call("offset_from", [string(parameter), number(*first)])
        }
        Pages::LinkHeader => call("link_header", []),
        Pages::NextUrl(pointer) => call("next_url", [string(pointer)]),
        Pages::OnePage => call("one_page", []),
    };
    if let Some(size) = &paging.size {
        chain = chain.method("size", [string(&size.parameter), number(size.length)]);
    }
    for (method, pointer) in [("more", &paging.more), ("total", &paging.total)] {
        if !pointer.is_empty() {
            chain = chain.method(method, [string(pointer)]);
        }
    }
    match paging.most {
        Some(most) => chain.method("at_most", [number(most)]),
        None => chain,
    }
}
