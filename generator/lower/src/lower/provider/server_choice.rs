//! Chooses the server that is the default `endpoint`. Users' credentials go there, so it is never a mock or a sandbox.

use crate::diagnostic::{Code, Diagnostic};
use crate::lexicon::{self, vendors};
use crate::model::Provider;
use crate::openapi::{Api, Dialect, Server};
use crate::source::{Position, Tree};
use tfsdk_conventions::is_listed;

/// What a server is for; the best default first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Purpose {
    Production,
    Unstated,
    /// On the user's own machine.
    Local,
    /// A name below `.local`, which any machine on the user's network can claim.
    Placeholder,
    /// Staging, a sandbox or a demo.
    Testing,
    Mock,
}

/// The default server of a mapping without an `endpoint`; one without a URL if there is none.
pub fn default(api: &Api) -> Server {
    let hosts = api.servers.iter().filter(|server| server.is_absolute());
    let usable = hosts.filter(|server| purpose(api, server) <= Purpose::Local);
    let best = usable.min_by_key(|server| purpose(api, server));
    let relative = api.servers.iter().find(|server| !server.is_absolute());
    let mut server = best.or(relative).cloned().unwrap_or_default();
    if is_local(&server.url) && has_assumed_scheme(api) {
        server.url = server.url.replacen("https://", "http://", 1);
    }
    server
}

/// Whether `server`, the default of the `locked` model, stays that. Inference chooses no sandbox, so such a default is
/// either from earlier rules, or from a mapping line that has been removed.
pub fn may_stay(api: &Api, server: &Server, locked: &Provider) -> bool {
    match purpose(api, server) {
        Purpose::Production | Purpose::Unstated | Purpose::Local => true,
        Purpose::Placeholder | Purpose::Testing => {
            locked.extensions.kept_settings.contains("endpoint")
        }
        Purpose::Mock => false,
    }
}

/// The note for a `locked` default that differs from the `inferred` one.
pub fn offer(locked: &str, inferred: &str) -> Diagnostic {
    let other = match inferred {
        "" => "none".to_owned(),
        url => format!("`{url}`"),
    };
    let message = format!(
        "the lock keeps the default `endpoint` `{locked}`, where a new provider would have {other}"
    );
    let help = "set `provider.endpoint` to the right one, or pass `--update` without a type";
    Diagnostic::note(Code::BreakingChange, message).help(help)
}

pub fn purpose(api: &Api, server: &Server) -> Purpose {
    let description = declaration(api, server).map(|(_, description)| description);
    purpose_of(&server.url, &description.unwrap_or_default())
}

fn purpose_of(url: &str, description: &str) -> Purpose {
    let words = lexicon::split(lexicon::first_sentence(description));
    let has = |words: &[String], list| words.iter().any(|word| is_listed(word, list));
    let labels = Vec::from_iter(host(url).split('.').map(str::to_lowercase));
    let subdomains = lexicon::split(&labels[..labels.len().saturating_sub(2)].join("."));
    let is_mock = has(&words, vendors::MOCK_WORDS)
        || has(&subdomains, vendors::MOCK_WORDS)
        || is_hosted_mock(url);
    if is_local(url) {
        Purpose::Local
    } else if labels.last().is_some_and(|label| label == "local") {
        Purpose::Placeholder
    } else if has(&words[..words.len().min(1)], vendors::PRODUCTION_WORDS) {
        Purpose::Production
    } else if is_mock {
        Purpose::Mock
    } else if has(&words, vendors::TESTING_WORDS) || has(&subdomains, vendors::TESTING_WORDS) {
        Purpose::Testing
    } else if has(&words, vendors::PRODUCTION_WORDS) {
        Purpose::Production
    } else {
        Purpose::Unstated
    }
}

/// Whether a service that mocks the APIs of others has the URL.
pub fn is_hosted_mock(url: &str) -> bool {
    let mut labels = host(url).split('.');
    let mut segments = url.split('/').skip(3);
    labels.any(|label| is_listed(label, vendors::MOCK_HOST_LABELS))
        || segments.any(|segment| is_listed(segment, vendors::MOCK_SEGMENTS))
}

/// The host of an absolute URL, without its port.
fn host(url: &str) -> &str {
    let (_, rest) = url.split_once("://").unwrap_or_default();
    let authority = rest.split('/').next().unwrap_or_default();
    match authority.split_once(']') {
        Some((address, _)) => address.trim_start_matches('['),
        None => authority.split(':').next().unwrap_or_default(),
    }
}

fn is_local(url: &str) -> bool {
    let host = host(url);
    let address = host.parse::<std::net::IpAddr>();
    host.rsplit('.').next() == Some("localhost")
        || address.is_ok_and(|address| address.is_loopback() || address.is_unspecified())
}

/// Whether the document is Swagger 2.0, and has a scheme neither in `schemes` nor in `host`.
fn has_assumed_scheme(api: &Api) -> bool {
    let root = &api.sources.file(api.file).tree;
    let host = root.get("host").and_then(Tree::as_str);
    api.dialect == Dialect::V2
        && root.list("schemes").is_empty()
        && host.is_some_and(|host| !host.contains("://"))
}

/// The server's entry under `servers`, and its description.
fn declaration(api: &Api, server: &Server) -> Option<(Position, String)> {
    api.documents.iter().find_map(|document| {
        let file = api.sources.file(*document);
        let mut entries = file.tree.list("servers").iter().enumerate();
        let (index, entry) = entries.find(|(_, entry)| {
            let url = entry.get("url").and_then(Tree::as_str);
            url.is_some_and(|url| Server::new(url, &[]).url == server.url)
        })?;
        let description = entry.get("description").and_then(Tree::as_str);
        let position = Position::root(*document).child("servers");
        Some((
            position.child(&index.to_string()),
            description.unwrap_or_default().to_owned(),
        ))
    })
}

#[cfg(test)]
mod tests {
    use super::Purpose::{Local, Mock, Placeholder, Production, Testing, Unstated};
    use super::purpose_of;

    #[test]
    fn the_description_and_the_url_show_the_purpose() {
        for (url, description, wanted) in [
            ("https://api.acme.test", "", Unstated),
            ("https://api.acme.dev/test", "", Unstated),
            ("https://developer.acme.test", "Main server", Unstated),
            ("https://acme.test", "Production (no test data)", Production),
            ("https://acme.test", "The production server", Production),
            ("https://acme.test", "Sandbox of the live API", Testing),
            ("https://api-staging.acme.test", "", Testing),
            ("https://try.acme.test", "Mock Server", Mock),
            ("https://virtserver.swaggerhub.com/a/b/1", "", Mock),
            ("https://docs.acme.test/_mock/openapi", "", Mock),
            ("http://localhost:4010", "Mock", Local),
            ("http://[::1]:8080", "Development", Local),
            ("http://acme.local/v1", "Production", Placeholder),
            ("", "", Unstated),
        ] {
            assert_eq!(purpose_of(url, description), wanted, "{url} {description}");
        }
    }
}
