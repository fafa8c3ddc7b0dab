//! Extracts path parameters from a URL, such as the `Location` header of a create.

use super::request::path::segments;
use percent_encoding::percent_decode_str;
use tfsdk_conventions::Template;

/// The parameters of `template` that `location` has. It may be absolute, relative to the
/// collection, or hold the id alone; servers do all of this.
pub(crate) fn parameters(template: &str, location: &str) -> Vec<(String, String)> {
    let path = location.split(['?', '#']).next().unwrap_or_default();
    let path = match path.split_once("://") {
        Some((_, rest)) => rest.find('/').map_or("", |start| &rest[start..]),
        None => path,
    };
    let given = Vec::from_iter(segments(path));
    let wanted = Vec::from_iter(segments(template.split('?').next().unwrap_or_default()));
    // A word at the root of the host is the collection or some page, such as `/login`.
    let is_word = matches!(given[..], [only] if !only.contains(|c: char| c.is_ascii_digit()));
    if is_word && path.starts_with('/') && wanted.len() > 1 {
        return Vec::new();
    }
    let mut found = Vec::new();
    for (wanted, given) in wanted.iter().rev().zip(given.iter().rev()) {
        match Template::new(wanted).split_first() {
            // How many segments it has is not known.
            Some((_, parameter, _)) if parameter.ends_with('+') => return Vec::new(),
            Some(("", parameter, "")) => {
                let Ok(value) = percent_decode_str(given).decode_utf8() else {
                    return Vec::new();
                };
                found.push((parameter.to_owned(), value.into_owned()));
            }
            _ if wanted == given => {}
            _ => return Vec::new(),
        }
    }
    found
}

/// Whether `template` has more than parameters, so that not every path matches it.
pub(crate) fn has_fixed_segment(template: &str) -> bool {
    segments(template).any(|segment| !segment.contains('{'))
}

/// The last step of the path in a header, or all of a header that holds no path.
pub(crate) fn last_segment(text: &str) -> Option<String> {
    let path = text.split(['?', '#']).next().unwrap_or_default();
    let last = path.rsplit('/').find(|step| !step.is_empty())?;
    let last = percent_decode_str(last.trim()).decode_utf8().ok()?;
    Some(last.into_owned())
}

#[cfg(test)]
mod tests {
    use super::parameters;

    fn found(location: &str) -> Vec<(String, String)> {
        parameters("/stands/{stand}/drinks/{id}", location)
    }

    #[test]
    fn ids_are_found_from_the_end() {
        let both = vec![
            ("id".to_owned(), "7".to_owned()),
            ("stand".to_owned(), "a b".to_owned()),
        ];
        for location in [
            "https://api.example.com/v1/stands/a%20b/drinks/7",
            "/v1/stands/a%20b/drinks/7/",
            "stands/a%20b/drinks/7?x=1",
        ] {
            assert_eq!(found(location), both, "{location}");
        }
        assert_eq!(found("7"), both[..1]);
        assert_eq!(found("drinks/7"), both[..1]);
    }

    #[test]
    fn other_places_tell_nothing() {
        for location in ["", "/", "/stands/a/drinks", "/operations/7", "https://h"] {
            assert_eq!(found(location), [], "{location}");
        }
    }
}
