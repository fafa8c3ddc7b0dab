//! Which URLs may be fetched. The HTTP client belongs to the CLI.

mod address;

pub(super) use address::of_path;
pub use address::{Destination, destination, is_loopback, shown};

use crate::diagnostic::{Code, Diagnostic};
use std::collections::BTreeMap;
use url::Url;

/// Fetches documents.
pub trait Fetch: std::fmt::Debug {
    /// The document at `url`, to which the document at `from` refers; `None` for a local one.
    fn fetch(&self, url: &Url, from: Option<&Url>) -> Result<Fetched, Box<Diagnostic>>;

    /// The number of fetched documents by host.
    fn hosts(&self) -> BTreeMap<String, usize>;
}

/// A fetched document, and its URL after redirects.
pub struct Fetched {
    pub bytes: Vec<u8>,
    pub url: Url,
}

/// Why a fetch failed: the code, the message and the help.
pub type Problem = (Code, String, &'static str);

pub const DOWNLOAD: &str = "download the document, and refer to the copy by a relative path";

/// The error for a URL while fetching is disabled.
pub fn forbidden(url: &Url) -> Box<Diagnostic> {
    let message = format!("`{}` is a URL, and fetching is disabled", shown(url));
    let help = match permitted(url, true) {
        Ok(()) => {
            "add `--allow-remote` to fetch it, or download it and refer to the copy by a relative path"
        }
        // It would be refused with the option as well.
        Err(_) if url.scheme() == "http" => {
            "use `https` and add `--allow-remote`, or download it and refer to the copy by a relative path"
        }
        Err(_) => DOWNLOAD,
    };
    Box::new(Diagnostic::error(Code::RemoteReference, message).help(help))
}

/// Allows only `https`, and loopback URLs (also `http`) if the reference comes from a `local` file.
pub fn permitted(url: &Url, local: bool) -> Result<(), Problem> {
    let refuse = |what: &str, help| {
        let message = format!("`{}` {what}", shown(url));
        Err((Code::RemoteReference, message, help))
    };
    match (url.scheme(), is_loopback(url)) {
        ("https" | "http", true) if !local => refuse(
            "is a loopback URL, which a remote document may not refer to",
            "download both documents, and refer to the copies by relative paths",
        ),
        ("https", _) | ("http", true) => Ok(()),
        ("http", false) => refuse(
            "is not encrypted, so it could be changed in transit",
            "use `https`, or download the document and refer to the copy",
        ),
        _ => refuse("is not an `https` URL", DOWNLOAD),
    }
}

#[cfg(test)]
mod tests {
    use super::permitted;
    use url::Url;

    #[test]
    fn documents_from_elsewhere_reach_no_server_of_this_machine() {
        for (address, local, may) in [
            ("https://a.example/", false, true),
            ("https://127.0.0.1/", false, false),
            ("http://localhost/", false, false),
            ("http://localhost/", true, true),
            ("http://a.example/", true, false),
            ("ftp://a.example/", true, false),
        ] {
            let url = Url::parse(address).expect("a URL");
            assert_eq!(permitted(&url, local).is_ok(), may, "{address} {local}");
        }
    }
}
