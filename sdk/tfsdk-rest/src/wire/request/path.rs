//! Expands path templates. Each value is encoded so that it stays one segment.

use crate::failure::Failure;
use crate::value::secrets::UNRESERVED;
use percent_encoding::{percent_decode_str, utf8_percent_encode};
use tfsdk::Value;
use tfsdk_conventions::Template;

/// The text of a scalar, as a path, query or header has it; `None` for any other value.
pub(crate) fn argument(value: &Value) -> Option<String> {
    match value.undynamic() {
        Value::String(text) => Some(text.clone()),
        Value::Number(number) => Some(number.to_string()),
        Value::Bool(value) => Some(value.to_string()),
        _ => None,
    }
}

/// `text` as part of one path segment.
pub(crate) fn encode(text: &str) -> String {
    utf8_percent_encode(text, UNRESERVED).to_string()
}

/// `template` with each `{parameter}` replaced by what `value` gives for it, always starting with
/// one `/` and never holding two in a row. A question mark in the template starts a fixed query,
/// which is returned as it stands.
pub(crate) fn expand(
    template: &str,
    mut value: impl FnMut(&str) -> Result<String, Failure>,
) -> Result<(String, Option<&str>), Failure> {
    let (template, query) = match template.split_once('?') {
        Some((path, query)) => (path, Some(query)),
        None => (template, None),
    };
    let mut path = String::new();
    let mut final_slash = template.ends_with('/');
    for segment in segments(template) {
        let is_catch_all = segment.ends_with("+}");
        let expanded = expand_segment(segment, &mut |name| {
            let text = value(name)?;
            // A link that is the whole path keeps its final slash.
            final_slash |= is_catch_all
                && template.trim_start_matches('/') == segment
                && is_link(&text)
                && text.ends_with('/');
            Ok(strip_repeated_prefix(&path, &text, is_catch_all).unwrap_or(text))
        })?;
        path.push('/');
        path.push_str(&expanded);
    }
    if path.is_empty() || final_slash {
        path.push('/');
    }
    Ok((path, query))
}

/// The segments of `path` that are not empty.
pub(crate) fn segments(path: &str) -> impl Iterator<Item = &str> {
    path.split('/').filter(|segment| !segment.is_empty())
}

/// Whether `text` is a URL or an absolute path.
pub(crate) fn is_link(text: &str) -> bool {
    ["/", "http://", "https://"]
        .iter()
        .any(|start| text.starts_with(start))
}

/// For an id that is the object's whole path or URL, the part after `prefix`. Its host is never used.
fn strip_repeated_prefix(prefix: &str, id: &str, is_catch_all: bool) -> Option<String> {
    let url = id.strip_prefix("https://").or(id.strip_prefix("http://"));
    let path = match url {
        Some(url) => url[url.find('/')?..].split(['?', '#']).next()?,
        None => id,
    };
    let rest = if is_catch_all {
        // A file may well be called `/files/a` below `/files`.
        url.and(path.split_once(&format!("{prefix}/")))?.1
    } else {
        let (head, last) = path.trim_end_matches('/').rsplit_once('/')?;
        // So may a branch be called `branches/a`, but hardly `repos/r/branches/a`.
        let repeats = match is_link(id) {
            true => !prefix.is_empty() && head.ends_with(prefix),
            false => prefix
                .strip_suffix(&format!("/{head}"))
                .is_some_and(|base| head.matches('/').count() >= 2 || ends_with_version(base)),
        };
        repeats.then_some(last)?
    };
    Some(percent_decode_str(rest).decode_utf8().ok()?.into_owned())
}

/// A gRPC resource name, such as `widgets/7`, is the whole path after the version.
fn ends_with_version(path: &str) -> bool {
    let last = path.rsplit('/').next().unwrap_or_default();
    last.strip_prefix('v')
        .is_some_and(|rest| rest.starts_with(|one: char| one.is_ascii_digit()))
}

fn expand_segment(
    segment: &str,
    value: &mut impl FnMut(&str) -> Result<String, Failure>,
) -> Result<String, Failure> {
    let mut expanded = String::new();
    let mut rest = segment;
    while let Some((before, parameter, after)) = Template::new(rest).split_first() {
        expanded.push_str(before);
        let name = name(parameter);
        let text = value(name)?;
        if text.is_empty() {
            return Err(Failure::new(format!(
                "The value of `{name}` in the request path is empty. Set it to a value that \
                 identifies an object."
            )));
        }
        expanded.push_str(&match name == parameter {
            true => encode(&text),
            false => encode_segments(name, &text)?,
        });
        rest = after;
    }
    expanded.push_str(rest);
    if expanded == "." || expanded == ".." {
        return Err(Failure::new(format!(
            "`{expanded}` cannot be used in the request path because it would address a \
             different URL. Use another value for `{segment}`."
        )));
    }
    Ok(expanded)
}

/// The name of a parameter; `+` after it says that its value may be several segments.
fn name(parameter: &str) -> &str {
    parameter.strip_suffix('+').unwrap_or(parameter)
}

/// Encodes a value that may span several segments.
fn encode_segments(name: &str, text: &str) -> Result<String, Failure> {
    let segments: Vec<&str> = text.trim_matches('/').split('/').collect();
    if segments.iter().any(|one| matches!(*one, "" | "." | "..")) {
        return Err(Failure::new(format!(
            "The value of `{name}` cannot be used in the request path. Remove its empty, `.` and \
             `..` segments, which would address a different URL."
        )));
    }
    let encoded: Vec<String> = segments.into_iter().map(encode).collect();
    Ok(encoded.join("/"))
}

/// The names of all parameters of `template`, in order.
pub(crate) fn parameters(template: &str) -> impl Iterator<Item = &str> {
    Template::new(template).parameters().map(name)
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    fn expand_with(template: &str, text: &str) -> Result<String, Failure> {
        expand(template, |_| Ok(text.to_owned())).map(|(path, _)| path)
    }

    #[test]
    fn values_stay_one_segment() {
        for (value, path) in [
            ("7", "/pets/7/toys"),
            ("a/b", "/pets/a%2Fb/toys"),
            ("a?b#c", "/pets/a%3Fb%23c/toys"),
            ("100%", "/pets/100%25/toys"),
            ("a b", "/pets/a%20b/toys"),
            ("%2e%2e", "/pets/%252e%252e/toys"),
            ("größe", "/pets/gr%C3%B6%C3%9Fe/toys"),
            ("...", "/pets/.../toys"),
            ("example.org.", "/pets/example.org./toys"),
        ] {
            assert_eq!(expand_with("/pets/{id}/toys", value).unwrap(), path);
        }
    }

    #[test]
    fn values_that_would_leave_the_path_are_refused() {
        for value in ["", ".", ".."] {
            assert!(expand_with("/pets/{id}", value).is_err(), "{value:?}");
        }
        assert_eq!(expand_with("/pets/v{id}", "..").unwrap(), "/pets/v..");
    }

    #[test]
    fn slashes_are_single_and_the_last_one_is_kept() {
        assert_eq!(expand_with("//a///{b}/", "c").unwrap(), "/a/c/");
        assert_eq!(expand_with("a", "").unwrap(), "/a");
        assert_eq!(expand_with("", "").unwrap(), "/");
    }

    #[test]
    fn a_segment_may_hold_several_parameters() {
        let path = expand("/a/{x}:{y}", |name| Ok(name.to_uppercase())).unwrap();
        assert_eq!(path, ("/a/X:Y".to_owned(), None));
        assert_eq!(
            parameters("/a/{x}:{y}/{z}").collect::<Vec<_>>(),
            ["x", "y", "z"]
        );
    }

    #[test]
    fn a_catch_all_keeps_its_slashes() {
        for (value, path) in [
            ("a", "/files/a/raw"),
            ("docs/read me.md", "/files/docs/read%20me.md/raw"),
            ("/a/b?c/", "/files/a/b%3Fc/raw"),
            ("a/...", "/files/a/.../raw"),
        ] {
            assert_eq!(expand_with("/files/{path+}/raw", value).unwrap(), path);
        }
        for value in ["", "/", "a//b", "../etc", "a/./b", ".."] {
            assert!(expand_with("/files/{path+}", value).is_err(), "{value:?}");
        }
        assert_eq!(parameters("/files/{path+}").collect::<Vec<_>>(), ["path"]);
    }

    #[test]
    fn an_id_may_be_the_whole_path_or_url() {
        for (template, id, path) in [
            ("/pets/{id}", "/pets/7", "/pets/7"),
            (
                "/pets/{id}/toys",
                "https://h/api/pets/a%20b/?x=1",
                "/pets/a%20b/toys",
            ),
            ("/v1/zoos/z/pets/{id}", "zoos/z/pets/7", "/v1/zoos/z/pets/7"),
            ("/{href+}", "/api/pets/7/", "/api/pets/7/"),
            ("/v1/{name+}", "https://h/v1/pets/7", "/v1/pets/7"),
            ("/pets/{id}", "pets/7", "/pets/pets%2F7"),
            ("/pets/{id}", "/toys/7", "/pets/%2Ftoys%2F7"),
            ("/files/{path+}", "/files/a", "/files/files/a"),
        ] {
            assert_eq!(expand_with(template, id).unwrap(), path);
        }
        assert!(expand_with("/pets/{id}", "/pets/%2e%2e").is_err());
    }

    #[test]
    fn a_fixed_query_is_split_off() {
        let path = expand("/a/{x}?recursion=1", |_| Ok("b".to_owned())).unwrap();
        assert_eq!(path, ("/a/b".to_owned(), Some("recursion=1")));
    }

    proptest! {
        #[test]
        fn any_value_comes_back_from_its_segment(value in "\\PC+|[\\x00-\\x7f]+") {
            prop_assume!(value != "." && value != "..");
            let path = expand_with("/a/{b}/c", &value).unwrap();
            let url = reqwest::Url::parse(&format!("http://h{path}")).unwrap();
            let segments: Vec<_> = url.path_segments().unwrap().collect();
            prop_assert_eq!(segments.len(), 3);
            prop_assert_eq!(percent_decode_str(segments[1]).decode_utf8().unwrap(), value);
        }
    }
}
