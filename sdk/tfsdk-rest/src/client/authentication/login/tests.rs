//! The cookies, outputs and expiry that a login finds in a response.

use super::cookies::Jar;
use super::{expiry, output, refusal};
use crate::declaration::{LoginOutput, LoginRequest, Method};
use crate::wire::response::Response;
use proptest::prelude::*;
use reqwest::Url;
use std::time::Duration;

fn response(headers: &[(&'static str, &str)], body: &str) -> Response {
    let headers = headers
        .iter()
        .filter_map(|(name, value)| Some((name.parse().ok()?, value.as_bytes().try_into().ok()?)));
    Response {
        body: body.into(),
        ..Response::new(200, &headers.collect())
    }
}

fn url(path: &str) -> Url {
    Url::parse(&format!("http://api.example{path}")).unwrap()
}

fn jar(response: &Response) -> Jar {
    let mut jar = Jar::default();
    jar.store(&url("/auth/login"), &response.headers);
    jar
}

#[test]
fn a_request_has_the_live_cookies_of_its_path() {
    let lines = [
        "a=1",
        "b=\"x, y\"; Path=/; max-age=60",
        "a=2; HttpOnly",
        "a=; Domain=other.example; Max-Age=0",
        "f=5; Domain=other.example",
        "g=6; Secure",
        "a=; Path=/old; Max-Age=0",
        "a=3; Path=/admin",
        "c=3",
        "c=gone; Expires=Thu, 01-Jan-1970 00:00:01 GMT",
        "e=voilà; Expires=Sun, 09 Sep 2001 01:47:00 GMT",
        "=4",
        "d",
    ];
    let mut headers = lines.map(|line| ("set-cookie", line)).to_vec();
    headers.push(("date", "Sun, 09 Sep 2001 01:46:40 GMT"));
    let jar = jar(&response(&headers, ""));
    let sent =
        |path| Vec::from_iter(jar.matching(&url(path)).iter().map(|one| one.pair())).join(&b' ');
    assert_eq!(sent("/drinks"), "a=2 b=\"x, y\" e=voilà".as_bytes());
    assert!(sent("/admin/users").starts_with(b"a=3 a=2"));
    let lifetimes = jar
        .all()
        .into_iter()
        .filter_map(|one| Some(one.lifetime?.as_secs()));
    assert_eq!(Vec::from_iter(lifetimes), [60, 20]);
}

#[test]
fn a_cookie_goes_only_to_its_domain_and_scheme() {
    let lines = [
        "own=1",
        "wide=2; Domain=acme.example; Path=/admin",
        "safe=3; Secure",
    ];
    let headers = response(&lines.map(|line| ("set-cookie", line)), "").headers;
    let mut jar = Jar::default();
    jar.store(
        &Url::parse("https://login.acme.example/").unwrap(),
        &headers,
    );
    for (target, expected) in [
        ("https://login.acme.example/a", "wide own safe"),
        ("http://login.acme.example/a", "wide own"),
        ("https://api.acme.example/a", "wide"),
        ("https://files.example/a", ""),
    ] {
        let cookies = jar.for_host(&Url::parse(target).unwrap()).all();
        let names: Vec<String> = cookies.into_iter().map(|cookie| cookie.name).collect();
        assert_eq!(names.join(" "), expected, "{target}");
    }
}

#[test]
fn the_error_for_a_cookie_of_another_domain_names_the_domain() {
    let response = response(&[("set-cookie", "sid=1; Domain=other.example")], "");
    let output = LoginOutput::new("token", "cookie:sid");
    let error = output::value(&output, &response, &jar(&response)).unwrap_err();
    assert!(
        error.contains(r#"only for the domain "other.example""#),
        "{error}"
    );
}

#[test]
fn a_refusal_is_recognised_under_any_status() {
    let step =
        LoginRequest::new(Method::Post, "").with_body(r#"{"u": "{username}", "p": "{password}"}"#);
    for (location, body, is_refused) in [
        ("", r#"{"isAuthenticated": false}"#, true),
        ("", r#"{"error": "wrong password"}"#, true),
        ("", "<input name='u'><input TYPE=\"password\" name=p>", true),
        ("", "<input type=password name=new>", false),
        ("", r#"{"admin": false}"#, false),
        ("/login.php", "", true),
        ("/?error=1", "", true),
        ("/", "", false),
    ] {
        let mut response = response(&[("location", location)], body);
        response.status = if location.is_empty() { 200 } else { 302 };
        let sign = refusal::sign(&step, &url("/auth/login"), &response);
        assert_eq!(sign.is_some(), is_refused, "{location} {body}");
    }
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
    fn a_cookie_goes_back_byte_for_byte(value in prop::collection::vec(0x3c_u8.., 1..12)) {
        let pair = [b"a=", &value[..]].concat();
        let Ok(line) = http::HeaderValue::from_bytes(&pair) else { return Ok(()) };
        let mut jar = Jar::default();
        jar.store(&url("/"), &[(http::header::SET_COOKIE, line)].into_iter().collect());
        prop_assert_eq!(jar.all()[0].pair(), pair);
    }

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
