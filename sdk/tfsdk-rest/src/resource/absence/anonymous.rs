//! Keeps an object that may only be missing because the login has left the client anonymous. A server may answer a wrong
//! password with a cookie, and then hide its objects behind a 404.
//!
//! A login is in doubt if it has returned a page of text, or another response than when the object was last seen. Then
//! the API must treat the session differently from a client without one:
//!
//! ```text
//! GET /drinks/7    with the cookie 404, without it 401    the session is real, and the object is gone
//! GET /drinks      both get 200 []                        no evidence
//! ```

use super::access;
use super::endpoint::short_digest;
use crate::exchange::Exchange;
use crate::failure::Failure;
use crate::resource::RestResource;
use crate::wire::request::Request;
use crate::wire::response::parse_quietly;
use tfsdk::Value;

/// Saves in the private state whether the client that sees the object has credentials, and how the server has received
/// its login.
pub(crate) fn remember(resource: &RestResource) {
    let Ok(client) = resource.client() else {
        return;
    };
    let mut record = resource.private.get();
    record.authenticated = client.has_credentials();
    if let Some(reception) = client.reception() {
        record.login = Some(short_digest(&reception.outline));
    }
}

/// Fails unless the absence of the object `known` can be believed.
pub(crate) async fn rule_out(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    known: &Value,
) -> Result<(), Failure> {
    access::check_credentials(resource, exchange)?;
    let read = resource.declaration.binding.read.as_ref();
    let Some(read) = read.filter(|_| is_in_doubt(resource, exchange)) else {
        return Ok(());
    };
    let item = exchange.request(read, known, None)?;
    let mut collection = item.clone();
    collection.path.truncate(
        item.path
            .trim_end_matches('/')
            .rfind('/')
            .unwrap_or_default(),
    );
    if depends_on_session(exchange, &item).await?
        || depends_on_session(exchange, &collection).await?
    {
        return Ok(());
    }
    Err(Failure::new(format!(
        "{} did not find the object, but the login may have failed: the API responds in the same way without the \
         session. The object stays in the state.",
        exchange.describe(&item)
    )).introduced_by("The provider cannot tell whether the object exists.")
    .advise("Check the provider's credentials. If they are correct and the object was deleted, run `terraform state rm`."))
}

fn is_in_doubt(resource: &RestResource, exchange: &Exchange<'_>) -> bool {
    let Some(reception) = exchange
        .client
        .reception()
        .filter(|_| exchange.doubts_session())
    else {
        return false;
    };
    let saved = resource.private.get().login.clone();
    reception.is_page || saved.is_some_and(|saved| saved != short_digest(&reception.outline))
}

async fn depends_on_session(exchange: &Exchange<'_>, request: &Request) -> Result<bool, Failure> {
    let mut anonymous = request.clone();
    anonymous.anonymous = true;
    let with = exchange.response(request).await?;
    let without = match exchange.response(&anonymous).await {
        Ok(without) => without,
        Err(failure) if failure.is_transient() => return Err(failure),
        // Such as a redirect to another host's login page.
        Err(_) => return Ok(true),
    };
    let has_other_data =
        with.is_success() && parse_quietly(&with.body) != parse_quietly(&without.body);
    let is_denied = matches!(with.status, 401 | 403);
    Ok(!is_denied && (with.status != without.status || has_other_data))
}
