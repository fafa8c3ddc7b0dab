//! Responses for a missing object: the 404, and the 400 that some APIs return instead.

use super::Exchange;
use crate::declaration::Method;
use crate::failure::NotFound;
use crate::wire::request::Request;
use crate::wire::response::{Response, says_gone};
use std::sync::Arc;
use tfsdk_conventions::absence::WITH_ID;

impl Exchange<'_> {
    /// The facts about a 404, unless the mapping recognises its body.
    pub(super) fn bare_404(&self, request: &Request, response: &Response) -> Option<Arc<NotFound>> {
        let mut by_body = request.gone.iter().filter(|gone| !gone.body.is_empty());
        let is_bare = response.status == 404 && !by_body.any(|gone| says_gone(&[*gone], response));
        is_bare.then(|| self.not_found(request, response))
    }

    /// The facts about a 404, or about a successful response without the object.
    pub(crate) fn not_found(&self, request: &Request, response: &Response) -> Arc<NotFound> {
        Arc::new(NotFound {
            call: self.describe(request),
            method: request.method.http(),
            path: request.path.clone(),
            headers: request.headers.clone(),
            endpoint: request.address(),
            is_success: response.is_success(),
            body: self.error_body(response),
        })
    }

    /// Whether a read was rejected with a message that names its id and says that there is no such thing.
    pub(super) fn names_missing_object(&self, request: &Request, response: &Response) -> bool {
        let read = self.object.as_ref().and_then(|own| own.0.read.as_ref());
        let is_read = request.method == Method::Get
            && request.gone.is_empty()
            && read.is_some_and(|read| read.path.ends_with('}'));
        if !is_read || !matches!(response.status, 400 | 422) {
            return false;
        }
        let id = request.path.rsplit('/').next().unwrap_or_default();
        let id = percent_encoding::percent_decode_str(id).decode_utf8_lossy();
        self.message(response)
            .is_some_and(|message| says_missing(message.as_str(), &id))
    }
}

fn says_missing(message: &str, id: &str) -> bool {
    const OF_THE_CALLER: [&str; 5] = ["token", "credential", "permission", "header", "parameter"];
    let (message, id) = (message.to_lowercase(), id.to_lowercase());
    let is_part = |one: char| one.is_alphanumeric() || matches!(one, '-' | '_');
    let names_id = message.match_indices(&id).any(|(start, id)| {
        !message[..start].ends_with(is_part) && !message[start + id.len()..].starts_with(is_part)
    });
    let is_its_path = |rest: &str| {
        let path = rest.split(' ').next().unwrap_or_default();
        rest.starts_with(&id) || path.contains(&format!("/{id}"))
    };
    let is_absent = WITH_ID.iter().any(|phrase| message.contains(phrase))
        || message.starts_with("no ") && message.split(" at ").skip(1).any(is_its_path);
    !id.is_empty()
        && names_id
        && is_absent
        && !OF_THE_CALLER.iter().any(|word| message.contains(word))
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_message_must_name_the_id_and_its_absence() {
        for (message, is_missing) in [
            ("No secret engine mount at beta/", true),
            ("No secret engine mount at team/beta/", true),
            ("Widget 'beta' does not exist", true),
            ("Widget 'beta-2' does not exist", false),
            ("Tenant not found", false),
            ("Token of beta not found", false),
            ("beta is not a valid id", false),
        ] {
            assert_eq!(
                super::says_missing(message, "beta"),
                is_missing,
                "{message}"
            );
        }
    }
}
