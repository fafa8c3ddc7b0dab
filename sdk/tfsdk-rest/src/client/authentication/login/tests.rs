//! The cookies, outputs and expiry that a login finds in a response.

use super::cookies::{ALL, Jar};
use super::{expiry, output};
use crate::declaration::LoginOutput;
use crate::wire::response::Response;
use proptest::prelude::*;
use reqwest::Url;
use std::time::Duration;

fn response(headers: &[(&'static str, &str)], body: &str) -> Response {
    let headers = headers
        .iter()
        .filter_map(|(name, value)| Some((name.parse().ok()?, value.parse().ok()?)));
    Response {
        body: body.into(),
        ..Response::new(200, &headers.collect())
    }
}

fn url(host: &str) -> Url {
    Url::parse(&format!("https://{host}/login")).unwrap()
}

fn jar(response: &Response) -> Jar {
    let mut jar = Jar::default();
    jar.store(&url("api.example"), response);
    jar
}

#[test]
fn a_later_cookie_replaces_or_deletes_its_namesake() {
    let lines = [
        "a=1",
        "b=\"x, y\"; Path=/; max-age=60",
        "a=2; HttpOnly",
        "c=3",
        "c=gone; Max-Age=0",
        "=4",
        "d",
    ];
    let jar = jar(&response(&lines.map(|line| ("set-cookie", line)), ""));
    assert_eq!(jar.pairs_for(&url("api.example")), ["b=\"x, y\"", "a=2"]);
    let max_age = jar.returned(&["b"])[0].max_age;
    assert_eq!(max_age, Some(Duration::from_secs(60)));
}

#[test]
fn a_cookie_stays_with_its_origin() {
    let mut jar = jar(&response(&[("set-cookie", "a=1")], ""));
    let other = url("api.example:8443");
    assert!(jar.pairs_for(&other).is_empty());
    jar.store(&other, &response(&[("set-cookie", "b=2")], ""));
    let returned = Vec::from_iter(jar.returned(&[ALL]).iter().map(|one| one.pair()));
    assert_eq!(returned, ["b=2"]);
}

#[test]
fn an_output_may_be_a_part_of_any_text() {
    let headers = [("set-cookie", "x=a%3D+"), ("location", "/sessions/7")];
    let from = |location| LoginOutput::new("token", location);
    let key = from("").matching("<key>(.*)</key>");
    for (output, body, value) in [
        (from(""), "123e4\n", Some("123e4")),
        (from(""), "\"a1\"", Some("a1")),
        (from(""), "{}", None),
        (from(""), "wrong password", None),
        (
            key,
            "<a><key> a&amp;&#x2B;&#49;&b; </key></a>",
            Some("a&+1&b;"),
        ),
        (key, "<a><key></key></a>", None),
        (
            from("").matching(r"(?<=Auth=)\S+"),
            "A=1\nAuth=a&lt;",
            Some("a&lt;"),
        ),
        (from("header:Location").matching(r"\d+$"), "", Some("7")),
        (from("/a").matching("=(.*)"), r#"{"a": "id=9"}"#, Some("9")),
        (from("cookie:x"), "", Some("a%3D+")),
        (from("cookie:x").url_decoded(), "", Some("a=+")),
    ] {
        let response = response(&headers, body);
        let found = output::value(&output, &response, &jar(&response));
        assert_eq!(found.ok().as_deref(), value, "{output:?} {body}");
    }
}

#[test]
fn an_expiry_is_a_lifetime_or_a_time_on_the_servers_clock() {
    let date = [("date", "Sun, 09 Sep 2001 01:46:40 GMT")];
    let token = LoginOutput::new("token", "/data/token");
    for (expiry, seconds) in [
        (r#""expires_in": 90"#, Some(90)),
        (r#""expiresIn": "90""#, Some(90)),
        (r#""expires_at": 1000000091"#, Some(90)),
        (r#""expires_at": 1000000091000"#, Some(90)),
        (r#""expiresAt": "2001-09-09T01:48:11Z""#, Some(90)),
        (r#""expires_at": "2001-09-09T01:40:00Z""#, None),
        (r#""expires_in": 0"#, None),
        (r#""expires_at": "never""#, None),
    ] {
        let response = response(&date, &format!(r#"{{"data": {{"token": "t", {expiry}}}}}"#));
        let lifetime = expiry::lifetime("", &[&token], &response);
        assert_eq!(lifetime, seconds.map(Duration::from_secs), "{expiry}");
    }
}

proptest! {
    #[test]
    fn no_response_does_harm(line in "[ -~]{0,40}", body in "<?[&#x;0-9é ]{0,20}", number in any::<f64>()) {
        let text = response(&[("set-cookie", &line)], &body);
        for location in ["", "cookie:*", "/a"] {
            for pattern in ["", ".+"] {
                let _ = output::value(&LoginOutput::new("a", location).matching(pattern), &text, &jar(&text));
            }
        }
        let _ = expiry::lifetime("/a", &[], &response(&[("date", &line)], &format!("{{\"a\": \"{number}\"}}")));
    }
}
