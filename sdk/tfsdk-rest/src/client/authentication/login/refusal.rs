//! Recognises a login that the server has refused with a success or a redirect, and an anonymous cookie. Pure.
//!
//! | The response to the credentials | Example |
//! | --- | --- |
//! | Reports an error | `{"success": false}`, `{"authenticated": false}` |
//! | Is the login form again | `<input type="password" name="pass">` |
//! | Redirects to the login page | `Location: /login?error` |

use crate::declaration::LoginRequest;
use crate::wire::response::{Response, parse_quietly, reports_error};
use reqwest::Url;
use tfsdk::value::json::Json;
use tfsdk_conventions::{fold, is_listed};

/// What shows the refusal, as the end of a sentence. `url` is that of `step`.
pub(super) fn sign(step: &LoginRequest, url: &Url, response: &Response) -> Option<&'static str> {
    if parse_quietly(&response.body).is_some_and(|json| denies(&json)) {
        Some("reports a failure")
    } else if asks_again(step, &String::from_utf8_lossy(&response.body)) {
        Some("is the login form again")
    } else if !response.is_success() && leads_back(url, response) {
        Some("redirects to the login page")
    } else {
        None
    }
}

fn denies(json: &Json) -> bool {
    let is_denial = |(name, value): (&String, &Json)| {
        let name = fold(name);
        *value == Json::Bool(false)
            && is_listed(name.trim_start_matches("is"), "authenticated loggedin")
    };
    *json == Json::Bool(false)
        || reports_error(json)
        || json.as_object().into_iter().flatten().any(is_denial)
}

/// Whether `page` has a password field, and every field in which `step` has sent the username or the password. A start page
/// may have a form to change the password.
fn asks_again(step: &LoginRequest, page: &str) -> bool {
    let page = page.to_lowercase().replace(['"', '\''], "");
    let body = Json::parse(step.body).unwrap_or_default();
    let members = body.as_object().into_iter().flatten();
    let mut fields = members
        .filter(|(_, value)| matches!(value.as_str(), Some("{username}" | "{password}")))
        .peekable();
    page.contains("type=password")
        && fields.peek().is_some()
        && fields.all(|(name, _)| page.contains(&format!("name={}", name.to_lowercase())))
}

fn leads_back(url: &Url, response: &Response) -> bool {
    let location = response.location.as_deref();
    let Some(target) = location.and_then(|location| url.join(location).ok()) else {
        return false;
    };
    // Only the page's name counts, since a start page may have the URL of the form, as `/index.php` does.
    let page = target
        .path()
        .trim_end_matches('/')
        .rsplit('/')
        .next()
        .unwrap_or_default();
    let page = fold(page.split('.').next().unwrap_or_default());
    let has_error = target
        .query_pairs()
        .any(|(name, _)| is_listed(&fold(&name), "error loginerror failed"));
    has_error || is_listed(&page, "login signin logon")
}

/// The status of `response`, the path to which it redirects, and the names of its properties.
pub(super) fn outline(response: &Response) -> String {
    let location = response
        .location
        .as_deref()
        .filter(|_| !response.is_success());
    let target = location
        .and_then(|url| url.split(['?', ';']).next())
        .unwrap_or_default();
    let json = parse_quietly(&response.body).unwrap_or_default();
    let mut names = Vec::from_iter(
        json.as_object()
            .into_iter()
            .flatten()
            .map(|(name, _)| name.as_str()),
    );
    names.sort_unstable();
    format!("{} {target} {};", response.status, names.join(" "))
}
