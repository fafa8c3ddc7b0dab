//! Finds the URL of the next page in the `Link` headers of a response (RFC 8288).
//!
//! ```text
//! Link: </boxes?page=1>; rel="prev", </boxes?page=3>; rel="next"      /boxes?page=3
//! ```

use crate::wire::response::Response;

pub(in crate::wire::response) fn next_link(response: &Response) -> Option<String> {
    response
        .links
        .iter()
        .find_map(|header| next_link_in(header))
}

/// The target of the first link of a header that has the relation `next`.
fn next_link_in(header: &str) -> Option<String> {
    let mut rest = header;
    loop {
        let (_, from_target) = rest.split_once('<')?;
        let (target, after) = from_target.split_once('>')?;
        let (parameters, other_links) = after.split_at(end_of_parameters(after));
        // Sentry always links a next page, and marks the one past the end.
        let is_past_end = parameters.contains(r#"results="false""#);
        if parameters.split(';').any(is_relation_next) && !is_past_end && !target.trim().is_empty()
        {
            return Some(target.trim().to_owned());
        }
        rest = other_links;
    }
}

/// The parameters extend to the next comma outside quotes.
fn end_of_parameters(text: &str) -> usize {
    let mut is_quoted = false;
    let comma = text.find(|character: char| {
        is_quoted ^= character == '"';
        character == ',' && !is_quoted
    });
    comma.unwrap_or(text.len())
}

/// `rel=next` or `rel="next last"`
fn is_relation_next(parameter: &str) -> bool {
    let Some((name, relations)) = parameter.split_once('=') else {
        return false;
    };
    let mut relations = relations.trim().trim_matches('"').split_whitespace();
    name.trim().eq_ignore_ascii_case("rel")
        && relations.any(|relation| relation.eq_ignore_ascii_case("next"))
}
