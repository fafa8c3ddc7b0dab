//! Parses mapping values that have a syntax of their own: headers, cookies, URLs and names of environment variables.

use super::Reader;
use crate::diagnostic::{Code, Diagnostic};
use crate::source::{Position, Tree};
use std::collections::BTreeMap;

/// Headers that the HTTP client controls: another value would break every request.
const CONNECTION: [&str; 6] = [
    "connection",
    "content-length",
    "host",
    "te",
    "transfer-encoding",
    "upgrade",
];

/// The placeholders allowed in the provider's headers.
const PLACEHOLDERS: [&str; 2] = ["version", "terraform_version"];

const HEADER: &str = "a valid header name; use letters, digits and hyphens";

impl Reader<'_> {
    pub(crate) fn headers(&mut self, tree: &Tree, at: &Position) -> BTreeMap<String, String> {
        let headers = self.texts(tree, at);
        for (name, value) in &headers {
            let place = at.child(name);
            if !is_token(name) {
                self.reject(&place, &Tree::String(name.as_str().into()), HEADER);
            } else if CONNECTION.contains(&name.to_ascii_lowercase().as_str()) {
                let message =
                    format!("header `{name}` is set by the HTTP client and cannot be configured");
                let error = Diagnostic::error(Code::MappingValue, message).at(&place, "");
                self.report(error.help("remove this header"));
            }
            if value.chars().any(char::is_control) {
                let wanted = "a single-line string without control characters";
                self.reject(&place, &Tree::String(value.as_str().into()), wanted);
            }
        }
        headers
    }

    /// The headers of all requests, which may contain [`PLACEHOLDERS`].
    pub(crate) fn headers_of_provider(
        &mut self,
        tree: &Tree,
        at: &Position,
    ) -> BTreeMap<String, String> {
        let headers = self.headers(tree, at);
        for (name, value) in &headers {
            let mut parts = value
                .split('{')
                .skip(1)
                .filter_map(|rest| rest.split_once('}'));
            let unknown = parts
                .find(|(inner, _)| crate::naming::is_legal(inner) && !PLACEHOLDERS.contains(inner));
            if unknown.is_some() {
                let wanted =
                    "a string whose only placeholders are `{version}` and `{terraform_version}`";
                self.reject(
                    &at.child(name),
                    &Tree::String(value.as_str().into()),
                    wanted,
                );
            }
        }
        headers
    }

    pub(crate) fn cookies(&mut self, tree: &Tree, at: &Position) -> BTreeMap<String, String> {
        let cookies = self.texts(tree, at);
        for (name, value) in &cookies {
            let breaks = |c: char| c.is_control() || matches!(c, ';' | ',' | '"' | '\\' | ' ');
            if !is_token(name) || value.contains(breaks) {
                let wanted = "a valid cookie; use letters, digits and hyphens in the name, and \
                 no spaces, quotes, commas, semicolons or backslashes in the value";
                let found = Tree::String(format!("{name}={value}").into());
                self.reject(&at.child(name), &found, wanted);
            }
        }
        cookies
    }

    /// The rest of `header:NAME`.
    pub(crate) fn header_name(&mut self, name: &str, at: &Position) -> Option<String> {
        let name = name.trim();
        if is_token(name) {
            return Some(name.to_owned());
        }
        let found = Tree::String(format!("header:{name}").into());
        self.reject(at, &found, "`header:NAME` with a valid header name");
        None
    }

    /// The name of an environment variable.
    pub(crate) fn environment(&mut self, tree: &Tree, at: &Position) -> Option<String> {
        let name = self.text(tree, at)?;
        let first = name.bytes().next();
        let legal = first.is_some_and(|byte| !byte.is_ascii_digit())
            && name
                .bytes()
                .all(|byte| byte.is_ascii_alphanumeric() || byte == b'_');
        if !legal {
            let wanted = "the name of an environment variable; use letters, digits and \
             underscores, and no leading digit";
            self.reject(at, tree, wanted);
        }
        legal.then_some(name)
    }

    /// A base URL such as `https://host/path`, with variables in braces, or a path on the configured host.
    pub(crate) fn base_url(&mut self, tree: &Tree, at: &Position) -> Option<String> {
        let text = self.text(tree, at)?;
        if is_base_url(&text) {
            return Some(text);
        }
        let wanted = "a URL such as `https://api.example/v2`; begin with `https://`, `http://` or \
                 `unix://`, leave out any query, credentials and spaces, and write variables \
                 as `{name}`";
        self.reject(at, tree, wanted);
        None
    }

    /// The URL of a token endpoint, which may have a query.
    pub(crate) fn token_url(&mut self, tree: &Tree, at: &Position) -> Option<String> {
        let text = self.text(tree, at)?;
        let before = text.split('?').next().unwrap_or_default();
        if is_base_url(before) && !text.contains(|c: char| c.is_whitespace() || c.is_control()) {
            return Some(text);
        }
        let wanted = "a URL such as `https://login.example/token`, or a path on the API's host";
        self.reject(at, tree, wanted);
        None
    }

    /// A string without control characters.
    pub(crate) fn line(&mut self, tree: &Tree, at: &Position) -> Option<String> {
        let text = self.text(tree, at)?;
        if !text.chars().any(char::is_control) {
            return Some(text);
        }
        self.reject(at, tree, "a single-line string without control characters");
        None
    }

    /// The namespace and name of a provider, perhaps with a host before them.
    pub(crate) fn source_address(&mut self, tree: &Tree, at: &Position) -> Option<String> {
        let text = self.text(tree, at)?;
        let parts: Vec<&str> = text.split('/').collect();
        let legal = |part: &str| {
            let inner = |byte: u8| byte.is_ascii_alphanumeric() || byte == b'-' || byte == b'_';
            let ends = |c: char| c.is_ascii_alphanumeric();
            part.bytes().all(inner) && part.starts_with(ends) && part.ends_with(ends)
        };
        let host = |part: &str| {
            let (name, port) = part.split_once(':').unwrap_or((part, "1"));
            name.split('.').all(legal) && port.bytes().all(|byte| byte.is_ascii_digit())
        };
        let is_legal = match parts.as_slice() {
            [namespace, name] => legal(namespace) && legal(name),
            [first, namespace, name] => host(first) && legal(namespace) && legal(name),
            _ => false,
        };
        if !is_legal {
            let wanted = "a provider source address such as `acme/kiosk`";
            self.reject(at, tree, wanted);
        }
        is_legal.then_some(text)
    }
}

/// Whether `name` is a token of RFC 9110, as header names are.
fn is_token(name: &str) -> bool {
    let symbols = "!#$%&'*+-.^_`|~";
    !name.is_empty()
        && name
            .chars()
            .all(|c| c.is_ascii_alphanumeric() || symbols.contains(c))
}

fn is_base_url(text: &str) -> bool {
    let rest = match text.split_once("://") {
        Some((scheme, rest)) if ["http", "https"].contains(&scheme) || scheme.starts_with('{') => {
            rest
        }
        Some(_) => return false,
        None if text.starts_with('/') => return braces_match(text) && is_plain(text),
        // Part of it may come with a variable.
        None if text.starts_with('{') => text,
        None => return false,
    };
    let host = rest.split('/').next().unwrap_or_default();
    !host.is_empty() && braces_match(text) && is_plain(text)
}

fn is_plain(text: &str) -> bool {
    !text.contains(|c: char| c.is_whitespace() || c.is_control() || "?#\\\"<>^`|@".contains(c))
}

fn braces_match(text: &str) -> bool {
    let mut open = false;
    let matched = text.chars().all(|c| {
        let legal = match c {
            '{' => !open,
            '}' => open,
            _ => return true,
        };
        open = c == '{';
        legal
    });
    matched && !open && !text.contains("{}")
}

/// The key in `reference(slug)`; empty for `reference`.
pub(crate) fn reference_key(text: &str) -> Option<&str> {
    match text.strip_prefix("reference")? {
        "" => Some(""),
        rest => Some(rest.strip_prefix('(')?.strip_suffix(')')?.trim())
            .filter(|key| crate::naming::property(key).is_ok()),
    }
}

#[cfg(test)]
mod tests {
    use super::{is_base_url, is_token};

    #[test]
    fn addresses_are_those_of_the_web() {
        for (text, legal) in [
            ("https://api.example/v2", true),
            ("http://127.0.0.1:8080", true),
            ("https://{region}.api.example/{version}", true),
            ("{scheme}://api.example", true),
            ("{address}", true),
            ("/v2", true),
            ("https://[::1]:80/", true),
            ("", false),
            ("api.example", false),
            ("ftp://api.example", false),
            ("javascript:alert(1)", false),
            ("https://", false),
            ("https:///v2", false),
            ("https://{region.example", false),
            ("https://api.example}/", false),
            ("https://{}.example", false),
            ("https://api.example/a b", false),
            ("https://api.example/\n", false),
            ("https://api.example/?a=b", false),
            ("https://me:secret@api.example", false),
        ] {
            assert_eq!(is_base_url(text), legal, "{text}");
        }
    }

    #[test]
    fn headers_are_tokens() {
        for (text, legal) in [
            ("X-Team", true),
            ("", false),
            ("a b", false),
            ("a:b", false),
            ("a\r\nb", false),
            ("ä", false),
        ] {
            assert_eq!(is_token(text), legal, "{text}");
        }
    }
}
