//! Finds an output of a login in a response. Pure.
//!
//! | Output | Response | Value |
//! | --- | --- | --- |
//! | `/data/key` | `{"data": {"key": "a1"}}` | `a1` |
//! | The body, matching `<key>(.*)</key>` | `<ok><key>a&amp;1</key></ok>` | `a&1` |
//! | `cookie:XSRF`, URL-decoded | `Set-Cookie: XSRF=a1%3D; Path=/` | `a1=` |

use super::super::grant;
use super::cookies::{Jar, restriction};
use crate::declaration::LoginOutput;
use crate::value::pointer;
use crate::wire::response::{Response, parse_quietly};
use percent_encoding::percent_decode_str;
use tfsdk::value::json::Json;

/// # Errors
/// What the response has instead, as the end of a sentence. It quotes no value.
pub(super) fn value(
    output: &LoginOutput,
    response: &Response,
    jar: &Jar,
) -> Result<String, String> {
    let text = match (output.from, output.pattern) {
        (location, "") => at(location, response, jar)?,
        ("", pattern) => in_body(pattern, &String::from_utf8_lossy(&response.body))?,
        (location, pattern) => matched(pattern, &at(location, response, jar)?)?,
    };
    Ok(match output.is_url_encoded {
        true => percent_decode_str(&text).decode_utf8_lossy().into_owned(),
        false => text,
    })
}

pub(super) fn at(location: &str, response: &Response, jar: &Jar) -> Result<String, String> {
    match location.split_once(':') {
        Some(("header", name)) => grant::in_header(name, &response.headers),
        Some(("cookie", name)) => in_cookie(name, jar)
            .map_err(|missing| restriction(name, &response.headers).unwrap_or(missing)),
        _ if location.is_empty() => whole_body(&String::from_utf8_lossy(&response.body)),
        _ => in_json(location, response),
    }
}

fn in_cookie(name: &str, jar: &Jar) -> Result<String, String> {
    let mut cookies = jar.all();
    cookies.retain(|one| !one.text().is_empty());
    if let Some(cookie) = cookies.iter().rfind(|one| one.is_among(&[name])) {
        return Ok(cookie.text());
    }
    Err(match listed(cookies.iter().map(|cookie| &cookie.name)) {
        None => "sets no cookie".to_owned(),
        Some(others) => format!("does not set the cookie `{name}`, only {others}"),
    })
}

fn in_json(location: &str, response: &Response) -> Result<String, String> {
    let json = parse_quietly(&response.body).ok_or("is not JSON")?;
    let text = match json.pointer(&pointer::of(location)) {
        Some(value @ (Json::String(_) | Json::Number(_))) => value.scalar_text(),
        _ => None,
    };
    match text.as_deref().map(str::trim) {
        None | Some("") => Err(format!("has no token at `{location}`")),
        Some(text) => Ok(text.to_owned()),
    }
}

/// A JSON string, or plain text. Text with spaces or markup is a message.
fn whole_body(body: &str) -> Result<String, String> {
    let text = match Json::parse(body) {
        Ok(Json::String(text)) => text,
        Ok(Json::Number(_)) | Err(_) => body.to_owned(),
        Ok(_) => String::new(),
    };
    match text.trim() {
        token if !token.is_empty() && !token.contains([' ', '\n', '<']) => Ok(token.to_owned()),
        _ => Err("has a body that is not a token".to_owned()),
    }
}

fn in_body(pattern: &str, body: &str) -> Result<String, String> {
    let text = matched(pattern, body)?;
    let is_markup = body.trim().starts_with('<');
    Ok(if is_markup { unescaped(&text) } else { text })
}

fn matched(pattern: &str, text: &str) -> Result<String, String> {
    let regex = regress::Regex::new(pattern).ok();
    let found = regex.and_then(|regex| regex.find(text));
    let range = found.and_then(|found| found.group(found.captures.len().min(1)));
    match range.and_then(|range| text.get(range)).map(str::trim) {
        None | Some("") => Err(format!("has nothing that matches `{pattern}`")),
        Some(value) => Ok(value.to_owned()),
    }
}

/// `text` with the characters that XML's references such as `&amp;` and `&#x2B;` stand for.
fn unescaped(text: &str) -> String {
    let mut parts = text.split('&');
    let mut plain = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let (name, rest) = part.split_once(';').unwrap_or_default();
        match referenced(name) {
            Some(character) => plain += &format!("{character}{rest}"),
            None => plain += &format!("&{part}"),
        }
    }
    plain
}

fn referenced(name: &str) -> Option<char> {
    let Some(number) = name.strip_prefix('#') else {
        let mut entities = super::request::ENTITIES.into_iter();
        return entities.find_map(|(character, own)| (own == name).then_some(character));
    };
    char::from_u32(match number.strip_prefix(['x', 'X']) {
        Some(digits) => u32::from_str_radix(digits, 16).ok()?,
        None => number.parse().ok()?,
    })
}

fn listed<'a>(names: impl Iterator<Item = &'a String>) -> Option<String> {
    let names = names.map(|name| format!("`{name}`"));
    names.reduce(|all, name| format!("{all}, {name}"))
}
