//! A login may have several steps, bodies that are not JSON, and a logout.

use super::*;

/// A form with a nonce, whose cookies change when the user logs in.
fn appliance(request: &Request, log: &Log) -> Response {
    let page = r#"<input name="nonce" value="n&#x2B;1-value">"#;
    match request.line.split('?').next().unwrap_or_default() {
        "GET /form" => with_cookies(
            Response::raw(200, page),
            ["sid=anonymous-session", "xsrf=first%3D"],
        ),
        "POST /form" => {
            let redirect = Response::raw(302, "").header("location", "/start");
            with_cookies(redirect, ["sid=session-of-ada", "xsrf=second%3D"])
        }
        "POST /xml" => Response::raw(200, "<ok><key>k-1</key></ok>"),
        "POST /echo" => {
            let echo = [request.header("cookie"), request.header("x-nonce")].join(" ");
            Response::new(401, json!({"message": format!("refused {echo}")}))
        }
        "POST /rejects" => response(200, r#"{"success": false, "message": "wrong password"}"#),
        "POST /elsewhere" => response(200, r#"{"other": "unseen-token"}"#),
        "GET /plain" => Response::raw(200, "plain-value\n"),
        _ => one_widget(request, log),
    }
}

fn with_cookies(mut response: Response, cookies: [&str; 2]) -> Response {
    for cookie in cookies {
        response
            .headers
            .append("set-cookie", cookie.parse().unwrap());
    }
    response
}

const FORM: &str =
    r#"{call: GET /form, outputs: {nonce: {pattern: 'name="nonce" value="(.*?)"'}}}"#;

async fn start(keys: &str) -> (Core, FakeApi, Result<(), Failure>) {
    start_with(keys, json!({})).await
}

async fn start_with(keys: &str, mut block: Json) -> (Core, FakeApi, Result<(), Failure>) {
    let api = FakeApi::with_log(appliance);
    let mapping = format!("provider: {{auth: {{login: {{undocumented: true, {keys}}}}}}}");
    let document = document(json!({"type": "http", "scheme": "bearer"}));
    let mut core = core(&document, &mapping, None).await;
    block["endpoint"] = json!(api.url);
    block["username"] = json!("ada");
    block["password"] = json!("a<b");
    let created = create(&mut core, block).await;
    (core, api, created)
}

async fn requests(keys: &str) -> Vec<Request> {
    let (_, api, created) = start(keys).await;
    created.unwrap();
    api.take_requests()
}

#[tokio::test]
async fn a_later_step_has_the_outputs_and_the_cookies_of_the_earlier_ones() {
    let keys = format!(
        "steps: [{FORM}, {{call: POST /form, form: true, body: {{u: '{{username}}', p: '{{password}}', n: '{{nonce}}'}}, \
         token: 'cookie:sid'}}]"
    );
    let all = requests(&keys).await;
    assert_eq!(all[1].body, "u=ada&p=a%3Cb&n=n%2B1-value");
    assert_eq!(
        all[1].header("cookie"),
        "sid=anonymous-session; xsrf=first%3D"
    );
    assert_eq!(
        (&*all[2].line, all[2].header("cookie")),
        ("GET /widgets", "sid=session-of-ada")
    );
}

#[tokio::test]
async fn an_output_follows_its_cookie_and_may_be_url_encoded() {
    let all = requests(
        "steps: [{call: GET /form, outputs: {xsrf: {from: 'cookie:xsrf', url_encoded: true}}}, \
         {call: POST /form, headers: {X-XSRF: '{xsrf}'}, token: 'cookie:*'}], send: {headers: {X-XSRF: '{xsrf}'}}",
    )
    .await;
    assert_eq!(all[1].json(), json!({"username": "ada", "password": "a<b"}));
    assert_eq!(
        [1, 2].map(|at| all[at].header("x-xsrf")),
        ["first=", "second="]
    );
    assert_eq!(
        all[2].header("cookie"),
        "sid=session-of-ada; xsrf=second%3D"
    );
}

#[tokio::test]
async fn a_cookie_may_be_named_by_its_start_and_a_header_may_have_the_endpoint() {
    let (_, api, created) = start(
        "call: POST /form, outputs: {session: 'cookie:sid', csrf: 'cookie:xs*'}, \
         send: {headers: {X-CSRF: '{csrf}', Referer: '{endpoint}/'}}",
    )
    .await;
    created.unwrap();
    let sent = &api.take_requests()[1];
    assert_eq!(sent.header("x-csrf"), "second%3D");
    assert_eq!(sent.header("referer"), format!("{}/", api.url));
    assert_eq!(sent.header("cookie"), "sid=session-of-ada; xsrf=second%3D");
}

#[tokio::test]
async fn a_step_after_the_credentials_may_fetch_a_plain_token() {
    let all = requests(
        "steps: [{call: POST /form, outputs: {session: 'cookie:sid'}}, {call: 'GET /plain?user={username}', token: ''}], \
         to: 'header:X-Token'",
    )
    .await;
    assert_eq!(all[1].line, "GET /plain?user=ada");
    let sent = ["cookie", "x-token"].map(|name| all[2].header(name));
    assert_eq!(sent, ["sid=session-of-ada", "plain-value"]);
}

#[tokio::test]
async fn a_login_may_speak_xml_and_its_token_may_stand_in_a_template() {
    let login = "call: POST /xml, body: '<in name=\"{username}\">{password}</in>', token: {pattern: '<key>(.*)</key>'}";
    for (send, sent) in [
        ("{}", "Bearer k-1"),
        ("{basic: '{token}:'}", "Basic ay0xOg=="),
        (
            "{headers: {Authorization: 'Key \"{token}\", {username}'}}",
            "Key \"k-1\", ada",
        ),
    ] {
        let all = requests(&format!("{login}, send: {send}")).await;
        assert_eq!(all[0].body, "<in name=\"ada\">a&lt;b</in>");
        assert_eq!(all[0].header("content-type"), "application/xml");
        assert_eq!(all[1].header("authorization"), sent);
    }
}

#[tokio::test]
async fn an_error_has_no_value_of_any_step() {
    let echo = format!("steps: [{FORM}, {{call: POST /echo, headers: {{X-Nonce: '{{nonce}}'}}}}]");
    for (keys, reason) in [
        (&*echo, "refused sid=(sensitive)"),
        ("call: POST /rejects", "wrong password"),
        ("call: POST /elsewhere", "has no token at `/access_token`"),
    ] {
        let text = assert_fails(start(keys).await.2, &[reason, "credentials"]);
        for secret in ["anonymous-session", "1-value", "unseen-token"] {
            assert!(!text.contains(secret), "{text}");
        }
    }
}

#[tokio::test]
async fn the_cookies_of_another_origin_stay_there() {
    let other = FakeApi::with_log(appliance);
    let keys = format!(
        "steps: [{{call: GET /form, token_url: '{}/form', outputs: {{all: 'cookie:*'}}}}, \
         {{call: POST /xml, token: {{pattern: k-1}}}}]",
        other.url
    );
    let block = json!({"login_url": format!("{}/form", other.url)});
    let (_, api, created) = start_with(&keys, block).await;
    created.unwrap();
    let all = api.take_requests();
    assert_eq!(other.take_requests().len(), 1);
    assert_eq!(all[1].header("authorization"), "Bearer k-1");
    assert!(
        all.iter()
            .all(|request| request.header("cookie").is_empty())
    );
}

#[tokio::test]
async fn the_logout_has_the_session_and_comes_last() {
    let keys = "call: POST /xml, token: {pattern: k-1}, logout: 'DELETE /sessions/{token}'";
    let (core, api, created) = start(keys).await;
    created.unwrap();
    assert!(
        api.take_requests()
            .iter()
            .all(|one| !one.line.starts_with("DELETE"))
    );
    drop(core);
    for _ in 0..500 {
        if let [logout] = &api.take_requests()[..] {
            assert_eq!(
                (&*logout.line, logout.header("authorization")),
                ("DELETE /sessions/k-1", "Bearer k-1")
            );
            return;
        }
        tokio::time::sleep(std::time::Duration::from_millis(10)).await;
    }
    panic!("no logout");
}

#[test]
fn a_scheme_that_only_the_login_requires_gives_way_to_it() {
    let mut document = document(json!({"type": "http", "scheme": "bearer"}));
    document["components"]["securitySchemes"]["basic"] = json!({"type": "http", "scheme": "basic"});
    let login = json!({"security": [{"basic": []}], "responses": {"200": {"description": ""}}});
    document["paths"]["/token"] = json!({"post": login});
    let mapping = "provider: {auth: {login: {call: POST /token}}}";
    let schemes = model(&document, mapping).0.authentication;
    assert_eq!(schemes[1].name(), "username");
}
