//! Formats the progress message that reports the result of an action. No IO.

use crate::exchange::poll::at;
use crate::exchange::{Accepted, Exchange};
use crate::wire::response;
use tfsdk::value::json::Json;

/// One line with the request, its status, and the values at the paths `places` of the response.
pub(super) fn result_message(
    places: &[&str],
    exchange: &Exchange<'_>,
    accepted: &Accepted,
) -> String {
    let json = response::parse_quietly(&accepted.response.body);
    let found = scalars_at(places, json.as_ref());
    let parts: Vec<String> = found
        .iter()
        .map(|(place, text)| format!("{place} = {}", exchange.shown_text(text)))
        .collect();
    let status = accepted.response.status_text();
    match parts.is_empty() {
        true => format!("{} returned {status}", accepted.call),
        false => format!("{} returned {status}: {}", accepted.call, parts.join(", ")),
    }
}

fn scalars_at<'a>(places: &[&'a str], json: Option<&Json>) -> Vec<(&'a str, String)> {
    let value = |place: &&'a str| {
        let found = at(json?, place).into_iter().find_map(Json::scalar_text)?;
        (!found.is_empty()).then_some((*place, found))
    };
    places.iter().filter_map(value).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn single_values_are_told() {
        let json = Json::parse(r#"{"a": 1, "b": {"c": "x"}, "d": null, "e": [], "f": ""}"#).ok();
        let found = scalars_at(&["a", "b", "b.c", "d", "e", "f", "g"], json.as_ref());
        assert_eq!(found, [("a", "1".to_owned()), ("b.c", "x".to_owned())]);
        assert_eq!(scalars_at(&["a"], None), []);
    }
}
