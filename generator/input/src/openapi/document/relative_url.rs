//! Resolves the relative URLs of a security scheme, whose base is the document's server (RFC 3986, 5.2).
//!
//! Users choose the endpoint, so the result is relative to that, with a final slash:
//!
//! | Server | `tokenUrl` | Result |
//! | --- | --- | --- |
//! | `/shop/`, or none | `token` | `./token` |
//! | `/shop/v1` | `token` | `../token`: a base without a final slash loses its last segment |
//! | `/shop/v1`, and `paths` has `/token` | `token` | `./token` |
//! | Any | `/token` | `/token`, at the root of the host |

use crate::openapi::Api;
use crate::source::Tree;
use url::Url;

/// The `written` URL of a security scheme that is declared in the document `file`.
pub(super) fn resolve(api: &Api, file: usize, written: &str) -> String {
    let written = written.trim();
    if let Some(rest) = written.strip_prefix("//") {
        return format!("https://{rest}");
    }
    let (path, _query) = written.split_once('?').unwrap_or((written, ""));
    if path.is_empty() || path.starts_with('/') || path.contains("://") {
        return written.to_owned();
    }
    let source = api.sources.file(file);
    let base = base_path(&source.tree);
    let is_in_folder = base.is_empty() || base.ends_with('/') || has_path(&source.tree, path);
    let start = if is_in_folder { "./" } else { "../" };
    let relative = format!("{start}{}", written.trim_start_matches("./"));

    let first = api.documents.first().copied().unwrap_or(file);
    let endpoint = api.sources.file(first);
    let base = base.trim_end_matches('/');
    if base.is_empty() || base == base_path(&endpoint.tree).trim_end_matches('/') {
        return relative;
    }
    from_host(base, &relative).unwrap_or_default()
}

/// The path of the document's first server, as written.
fn base_path(document: &Tree) -> &str {
    let server = document.list("servers").first();
    let url = server.and_then(|server| server.get("url"));
    let url = url.or(document.get("basePath")).and_then(Tree::as_str);
    let url = url.unwrap_or_default().trim();
    let after_scheme = url.split_once("//").map_or(url, |(_, rest)| rest);
    after_scheme.find('/').map_or("", |at| &after_scheme[at..])
}

fn has_path(document: &Tree, relative: &str) -> bool {
    let path = format!("/{}", relative.trim_start_matches("./"));
    let paths = document.get("paths");
    paths.is_some_and(|paths| paths.get(&path).is_some())
}

/// The path for a further document, whose server is not the endpoint. `None` if users must configure the URL, because
/// `base` has a variable.
fn from_host(base: &str, relative: &str) -> Option<String> {
    if base.contains('{') {
        return None;
    }
    let url = Url::parse(&format!("http://host{base}/")).ok()?;
    let url = url.join(relative).ok()?;
    Some(url[url::Position::BeforePath..].to_owned())
}

#[cfg(test)]
mod tests {
    use crate::diagnostic::Sink;
    use crate::openapi::{Families, SecurityScheme, load_all};
    use crate::source::Sources;
    use std::path::Path;

    /// The token URL of a document with `fields`, which follows the `earlier` one.
    fn token_url(earlier: Option<&str>, fields: &str, written: &str) -> String {
        let scheme = format!("{{type: oauth2, flows: {{password: {{tokenUrl: '{written}'}}}}}}");
        let own = format!("{fields}\ncomponents: {{securitySchemes: {{main: {scheme}}}}}");
        let sources = Sources::default();
        let mut files = Vec::new();
        for text in earlier.into_iter().chain([own.as_str()]) {
            let name = format!("{}.yaml", files.len());
            let added = sources.add(Path::new(&name), format!("openapi: 3.1.0\n{text}"));
            files.push(added.expect("valid"));
        }
        let api = load_all(sources, &files, Families::new(), &mut Sink::default());
        match &api.expect("a document").security_schemes["main"] {
            SecurityScheme::OAuth(flows) => flows[0].token_url.clone(),
            other => panic!("{other:?}"),
        }
    }

    #[test]
    fn the_server_is_the_base() {
        for (fields, written, expected) in [
            ("", "token", "./token"),
            (
                "servers: [{url: 'https://a.example'}]",
                "./token",
                "./token",
            ),
            ("servers: [{url: /shop/}]", "../token", "./../token"),
            (
                "servers: [{url: /shop/}]",
                "token?to=http://a",
                "./token?to=http://a",
            ),
            ("servers: [{url: /shop/v1}]", "token", "../token"),
            (
                "servers: [{url: /v1}]\npaths: {/token: {}}",
                "token",
                "./token",
            ),
            ("servers: [{url: /shop/}]", "/token", "/token"),
            ("", "//login.example/token", "https://login.example/token"),
        ] {
            assert_eq!(token_url(None, fields, written), expected, "{fields}");
        }
    }

    #[test]
    fn a_further_document_has_its_own_base() {
        let url = token_url(
            Some("servers: [{url: /shop}]"),
            "servers: [{url: /parks/}]",
            "token",
        );
        assert_eq!(url, "/parks/token");
    }
}
