//! Reads the API's base URLs from `servers`, or from Swagger 2.0's `host`, `basePath` and `schemes`.

use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::openapi::{Api, Dialect};
use crate::source::{Position, Tree};
use tfsdk_conventions::Template;
use url::Url;

/// A base URL, which may contain variables.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Server {
    /// Absolute, or a path on the host of the document. Without a slash at its end.
    pub url: String,
    /// The variables that appear in the URL.
    pub variables: Vec<ServerVariable>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ServerVariable {
    pub name: String,
    pub default: Option<String>,
    /// The allowed values; empty for any.
    pub values: Vec<String>,
    pub description: String,
}

impl Server {
    /// `known` are the declared variables; others in the URL get no default.
    pub fn new(url: &str, known: &[ServerVariable]) -> Self {
        let url = match url.strip_prefix("//") {
            Some(rest) => format!("https://{rest}"),
            None => url.to_owned(),
        };
        let url = url.trim().trim_end_matches('/').to_owned();
        let mut variables: Vec<ServerVariable> = Vec::new();
        for name in Template::new(&url).parameters() {
            if variables.iter().any(|variable| variable.name == name) {
                continue;
            }
            let found = known.iter().find(|variable| variable.name == name);
            variables.push(found.cloned().unwrap_or_else(|| ServerVariable {
                name: name.to_owned(),
                ..ServerVariable::default()
            }));
        }
        Self { url, variables }
    }

    /// Whether the URL is valid, and has a host or an absolute path.
    pub fn is_usable(&self) -> bool {
        self.is_valid_url() && self.has_host_or_path()
    }

    fn has_host_or_path(&self) -> bool {
        self.is_absolute() || self.url.starts_with('/')
    }

    /// Whether the URL has only balanced variables and valid characters.
    fn is_valid_url(&self) -> bool {
        let mut fixed = self.url.clone();
        for variable in &self.variables {
            fixed = fixed.replace(&format!("{{{}}}", variable.name), "v");
        }
        let odd = |c: char| c.is_control() || c.is_whitespace() || "{}<>\"\\^`|".contains(c);
        !fixed.contains(odd)
    }

    /// Whether it names a host.
    pub fn is_absolute(&self) -> bool {
        let leads = |text: &str| text.starts_with("https://") || text.starts_with("http://");
        let first = self.url.strip_prefix('{').and_then(|rest| {
            let (name, after) = rest.split_once('}')?;
            let mut variables = self.variables.iter();
            let variable = variables.find(|variable| variable.name == name)?;
            Some((variable.default.as_deref().unwrap_or_default(), after))
        });
        match first {
            // `{scheme}://…`, or a variable for the whole URL.
            Some((default, after)) => after.starts_with("://") || leads(default),
            None => leads(&self.url),
        }
    }
}

/// Reads the servers of the current document, `api.file`.
pub fn read(api: &Api, sink: &mut Sink) -> Vec<Server> {
    let source = api.sources.file(api.file);
    let root = &source.tree;
    let text = |name: &str| root.get(name).and_then(Tree::as_str);
    let servers = match api.dialect {
        Dialect::V2 => {
            let path = text("basePath").unwrap_or("");
            let path = path.trim_matches('/');
            let path = if path.is_empty() {
                String::new()
            } else {
                format!("/{path}")
            };
            let host = text("host").filter(|host| !host.is_empty());
            let url = match host {
                Some(host) => format!("{}{path}", swagger_origin(api.file, root, host, sink)),
                None => resolved(&path, source.url.as_ref()),
            };
            let server = Server::new(&url, &[]);
            if !server.is_valid_url() {
                let key = if host.is_some() { "host" } else { "basePath" };
                sink.push(odd(&Position::root(api.file).child(key)));
            }
            server.is_usable().then_some(server).into_iter().collect()
        }
        Dialect::V3 | Dialect::V31 => declared_in(root, source.url.as_ref()),
    };
    report_invalid(&Position::root(api.file), root, sink);
    report_relative(api, &Position::root(api.file), root, sink);
    servers
}

/// The scheme and host of Swagger 2.0. Many documents write the scheme into `host`, and then that one wins.
fn swagger_origin(file: usize, root: &Tree, host: &str, sink: &mut Sink) -> String {
    if host.starts_with("https://") || host.starts_with("http://") {
        return host.trim_end_matches('/').to_owned();
    }
    let schemes = root.list("schemes");
    let named = |scheme: &str| schemes.iter().any(|one| one.as_str() == Some(scheme));
    if let ([first, ..], false) = (schemes, named("https") || named("http")) {
        let first = first.as_str().unwrap_or_default();
        sink.push(
            Diagnostic::warning(
                Code::Malformed,
                format!("the URL scheme `{first}` is not supported"),
            )
            .at(
                &Position::root(file).child("schemes"),
                "`https` is used instead",
            )
            .help(
                "list `https` or `http`, or set the URL in the mapping: `provider: {endpoint: …}`",
            ),
        );
    }
    match named("http") && !named("https") {
        true => format!("http://{host}"),
        false => format!("https://{host}"),
    }
}

fn odd(place: &Position) -> Diagnostic {
    let message = "the server URL contains invalid characters";
    Diagnostic::warning(Code::Malformed, message)
        .at_value(place, "not used")
        .help("remove spaces and special characters, and write each variable as `{name}`")
}

/// Reports unusable URLs in the `servers` of a document, path or operation.
pub fn report_invalid(position: &Position, node: &Tree, sink: &mut Sink) {
    let servers = node.list("servers");
    for (index, server) in servers.iter().enumerate() {
        let Some(url) = server.get("url").and_then(Tree::as_str) else {
            continue;
        };
        let server = Server::new(url, &[]);
        let scheme = url.split_once("://").map(|(scheme, _)| scheme);
        let other =
            scheme.filter(|scheme| !["http", "https"].contains(scheme) && !scheme.contains('{'));
        let place = position.child("servers");
        let place = place.child(&index.to_string()).child("url");
        if !server.is_valid_url() {
            sink.push(odd(&place));
        } else if let Some(scheme) = other {
            let message = format!("the URL scheme `{scheme}` is not supported");
            sink.push(
                Diagnostic::warning(Code::Malformed, message)
                    .at_value(&place, "not used")
                    .help("use a URL that begins with `https://`"),
            );
        }
    }
}

/// Resolves a relative server URL against `base`, the URL from which the document was fetched.
fn resolved(url: &str, base: Option<&Url>) -> String {
    let Some(base) = base.filter(|_| !url.contains("://") && !url.starts_with("//")) else {
        return url.to_owned();
    };
    let origin = base.origin().ascii_serialization();
    match url.strip_prefix("./").unwrap_or(url) {
        // A variable may hold the whole URL.
        variable if variable.starts_with('{') => variable.to_owned(),
        path if path.starts_with('/') => format!("{origin}{path}"),
        beside => {
            let mut segments: Vec<&str> = base.path().split('/').skip(1).collect();
            segments.pop();
            // `Url::join` would encode the braces of variables.
            for segment in beside.split('/') {
                match segment {
                    ".." => segments.truncate(segments.len().saturating_sub(1)),
                    "." => {}
                    name => segments.push(name),
                }
            }
            format!("{origin}/{}", segments.join("/"))
        }
    }
}

/// Reports the `servers` of `node` if they are only relative to a location that a local file does not have.
pub fn report_relative(api: &Api, position: &Position, node: &Tree, sink: &mut Sink) {
    let first = node.list("servers").first();
    let Some(url) = first.and_then(|server| server.get("url")?.as_str()) else {
        return;
    };
    let is_path = !url.contains(':') && !url.starts_with(['/', '{']);
    let has_name = !url.trim_matches(['.', '/', ' ']).is_empty();
    let base = api.sources.file(position.file).url.clone();
    let is_valid = Server::new(url, &[]).is_valid_url();
    if !is_path || !has_name || !is_valid || !overriding(node, base.as_ref()).is_empty() {
        return;
    }
    let message = format!(
        "the server URL `{url}` is relative to the URL of the document, which is not known"
    );
    let diagnostic = if *position == Position::root(position.file) {
        Diagnostic::note(Code::Unread, message)
    } else {
        Diagnostic::warning(Code::Unread, message)
    };
    sink.push(
        diagnostic
            .at_value(&position.child("servers").child("0").child("url"), "requests go to `endpoint`")
            .help("give `gen` the document's URL, or use an overlay to write a path that begins with `/`"),
    );
}

/// The servers of a path or an operation. There, `/` differs from no server: it leaves the endpoint's base path.
pub fn overriding(node: &Tree, base: Option<&Url>) -> Vec<Server> {
    let servers = declared_in(node, base);
    let is_root = |server: &Tree| server.get("url").and_then(Tree::as_str) == Some("/");
    if servers.is_empty() && node.list("servers").iter().any(is_root) {
        return vec![Server::default()];
    }
    servers
}

/// The servers that a document, a path or an operation names, in a document fetched from `base`.
fn declared_in(node: &Tree, base: Option<&Url>) -> Vec<Server> {
    let servers = node.list("servers");
    servers
        .iter()
        .filter_map(|server| {
            let url = server.get("url")?.as_str()?;
            let variables = server.get("variables").map(Tree::members);
            let known: Vec<_> = variables
                .unwrap_or_default()
                .iter()
                .map(|(name, node)| variable(name, node))
                .collect();
            Some(Server::new(&resolved(url, base), &known))
        })
        .filter(Server::is_usable)
        .collect()
}

fn variable(name: &str, node: &Tree) -> ServerVariable {
    let values = node.list("enum");
    let description = node.get("description").and_then(Tree::as_str);
    ServerVariable {
        name: name.to_owned(),
        default: node.get("default").and_then(Tree::scalar_text),
        values: values.iter().filter_map(Tree::scalar_text).collect(),
        description: description.unwrap_or_default().trim().to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn paths_are_those_of_the_host_that_had_the_document() {
        let base =
            Url::parse("https://user:secret@api.example:8443/docs/v2/openapi.yaml?key=1").ok();
        for (url, wanted) in [
            ("/api/v1", "https://api.example:8443/api/v1"),
            ("/", "https://api.example:8443/"),
            ("api", "https://api.example:8443/docs/v2/api"),
            ("./api", "https://api.example:8443/docs/v2/api"),
            (".", "https://api.example:8443/docs/v2"),
            ("../{tenant}", "https://api.example:8443/docs/{tenant}"),
            ("../../../v1", "https://api.example:8443/v1"),
            ("https://a.example/v1", "https://a.example/v1"),
            ("//a.example/v1", "//a.example/v1"),
            ("{base}/v1", "{base}/v1"),
            ("/{tenant}/v1", "https://api.example:8443/{tenant}/v1"),
        ] {
            assert_eq!(resolved(url, base.as_ref()), wanted, "{url}");
            assert_eq!(resolved(url, None), url, "{url}");
        }
    }

    #[test]
    fn addresses_say_whether_they_name_a_host() {
        let known = [ServerVariable {
            name: "base".to_owned(),
            default: Some("https://a.example".to_owned()),
            ..ServerVariable::default()
        }];
        for (url, written, absolute, usable) in [
            ("https://a.example/v1/", "https://a.example/v1", true, true),
            ("//a.example/v1", "https://a.example/v1", true, true),
            ("{base}/v1", "{base}/v1", true, true),
            ("{scheme}://{host}", "{scheme}://{host}", true, true),
            ("/api/v1/", "/api/v1", false, true),
            ("/", "", false, false),
            ("{other}/v1", "{other}/v1", false, false),
            ("v1", "v1", false, false),
            ("ftp://a.example", "ftp://a.example", false, false),
        ] {
            let server = Server::new(url, &known);
            assert_eq!(server.url, written);
            assert_eq!(server.is_absolute(), absolute, "{url}");
            assert_eq!(server.is_usable(), usable, "{url}");
        }
        let server = Server::new("https://{a}.{b}.{a}/{c", &known);
        let names: Vec<_> = server.variables.iter().map(|v| v.name.as_str()).collect();
        assert_eq!(names, ["a", "b"]);
        for url in [
            "https://a.example\r\nX: y",
            "https://{a.example",
            "https://{{a}}.example",
        ] {
            assert!(!Server::new(url, &[]).is_usable(), "{url}");
        }
    }
}
