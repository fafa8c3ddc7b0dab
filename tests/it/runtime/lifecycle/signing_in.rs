//! Every way in which the kiosk's API lets its callers sign in.

use super::{api, program, stand};
use fake_api::{FakeApi, Request, Response};
use tfsdk_testing::{Core, Failure};

/// The calls of a life that signs in by these variables.
async fn calls(variables: &[(&str, &str)]) -> Result<Vec<Request>, Failure> {
    let api = api();
    let mut environment = vec![("KIOSK_ENDPOINT", api.url.as_str())];
    environment.extend(variables);
    let mut core = Core::start_with(program(), &environment).await?;
    core.apply("kiosk_stand.a", stand("Graz")).await?;
    core.shut_down().await?;
    let calls = api.requests();
    assert!(!calls.is_empty());
    Ok(calls)
}

#[tokio::test]
async fn a_key_may_travel_in_a_header_a_cookie_or_the_query() -> Result<(), Failure> {
    for call in calls(&[("KIOSK_TILL_KEY", "k1")]).await? {
        assert_eq!(call.headers["x-till-key"], "k1");
        assert_eq!(call.header("authorization"), "");
    }
    for call in calls(&[("KIOSK_SESSION", "k2")]).await? {
        assert_eq!(call.headers["cookie"], "session=k2");
    }
    for call in calls(&[("KIOSK_LEGACY_KEY", "k3")]).await? {
        assert!(call.line.contains("key=k3"), "{}", call.line);
    }
    Ok(())
}

#[tokio::test]
async fn an_account_signs_in_by_name_and_password() -> Result<(), Failure> {
    let account = [("KIOSK_USERNAME", "ann"), ("KIOSK_PASSWORD", "pass")];
    for call in calls(&account).await? {
        assert_eq!(call.header("authorization"), "Basic YW5uOnBhc3M=");
    }
    Ok(())
}

#[tokio::test]
async fn a_client_asks_once_for_a_token() -> Result<(), Failure> {
    let token = r#"{"access_token":"given-token","expires_in":3600}"#;
    let issuer = FakeApi::with_log(move |_, _| Response::raw(200, token));
    let address = format!("{}/token", issuer.url);
    let client = [
        ("KIOSK_CLIENT_ID", "till"),
        ("KIOSK_CLIENT_SECRET", "hunter22"),
        ("KIOSK_TOKEN_URL", address.as_str()),
    ];
    for call in calls(&client).await? {
        assert_eq!(call.header("authorization"), "Bearer given-token");
    }
    let asked = Vec::from_iter(issuer.requests().into_iter().map(|one| one.body));
    assert_eq!(
        asked,
        ["grant_type=client_credentials&scope=sell&audience=kiosk"]
    );
    Ok(())
}

#[tokio::test]
async fn what_goes_together_is_sent_together() -> Result<(), Failure> {
    let keys = [("KIOSK_COUNTER_KEY", "c1"), ("KIOSK_SHIFT_KEY", "s1")];
    for call in calls(&keys).await? {
        assert_eq!(call.header("authorization"), "Counter c1");
        assert_eq!(call.headers["x-shift-key"], "s1");
    }
    let half = calls(&keys[..1]).await;
    let text = format!("{half:?}");
    assert!(text.contains("KIOSK_SHIFT_KEY"), "{text}");
    Ok(())
}

#[tokio::test]
async fn headers_of_ones_own_are_added() -> Result<(), Failure> {
    let headers = [("KIOSK_HEADERS", "X-Team: blue")];
    for call in calls(&headers).await? {
        assert_eq!(call.headers["x-team"], "blue");
    }
    Ok(())
}

#[tokio::test]
async fn the_providers_hook_reads_its_arguments_from_the_environment() -> Result<(), Failure> {
    let relay = [("KIOSK_RELAY", "north"), ("KIOSK_RELAY_KEY", "r3lay")];
    for call in calls(&relay).await? {
        let (_, target) = call.line.split_once(' ').expect("a request line");
        assert_eq!(call.headers["x-relay"], format!("north r3lay {target}"));
    }
    let text = format!("{:?}", calls(&relay[..1]).await);
    assert!(text.contains("KIOSK_RELAY_KEY"), "{text}");
    Ok(())
}

#[tokio::test]
async fn calls_go_through_the_proxy_of_the_environment() -> Result<(), Failure> {
    let proxy = api();
    let environment = [
        ("KIOSK_ENDPOINT", "http://kiosk.invalid"),
        ("KIOSK_TOKEN", "t0ken"),
        ("HTTP_PROXY", proxy.url.as_str()),
        ("NO_PROXY", "other.invalid"),
    ];
    let mut core = Core::start_with(program(), &environment).await?;
    core.apply("kiosk_stand.a", stand("Graz")).await?;
    assert_eq!(
        proxy.lines()[..2],
        [
            "GET http://kiosk.invalid/stands/east",
            "POST http://kiosk.invalid/stands"
        ]
    );
    core.shut_down().await
}

/// Accepts one connection as a SOCKS 5 proxy (RFC 1928), sends its host name to `asked`, and connects it to `target`.
async fn serve_socks(
    listener: tokio::net::TcpListener,
    target: String,
    asked: std::sync::mpsc::Sender<Vec<u8>>,
) -> std::io::Result<()> {
    use tokio::io::{AsyncReadExt, AsyncWriteExt};
    let (mut client, _) = listener.accept().await?;
    let (mut greeting, mut request) = ([0; 3], [0; 5]);
    client.read_exact(&mut greeting).await?;
    client.write_all(&[5, 0]).await?;
    client.read_exact(&mut request).await?;
    let mut host = vec![0; request[4].into()];
    client.read_exact(&mut host).await?;
    let _port = client.read_u16().await?;
    asked.send(host).unwrap();
    client.write_all(&[5, 0, 0, 1, 0, 0, 0, 0, 0, 0]).await?;
    let mut server = tokio::net::TcpStream::connect(target).await?;
    tokio::io::copy_bidirectional(&mut client, &mut server)
        .await
        .map(drop)
}

#[tokio::test]
async fn calls_go_through_a_socks_proxy() -> Result<(), Failure> {
    let (api, listener) = (
        api(),
        tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap(),
    );
    let proxy = format!("socks5h://{}", listener.local_addr().unwrap());
    let (asked, hosts) = std::sync::mpsc::channel();
    tokio::spawn(serve_socks(listener, api.url.replace("http://", ""), asked));
    let environment = [
        ("KIOSK_ENDPOINT", "http://kiosk.invalid"),
        ("KIOSK_TOKEN", "t0ken"),
        ("HTTP_PROXY", proxy.as_str()),
        ("NO_PROXY", "other.invalid"),
    ];
    let mut core = Core::start_with(program(), &environment).await?;
    core.apply("kiosk_stand.a", stand("Graz")).await?;
    assert_eq!(hosts.try_recv().unwrap(), b"kiosk.invalid");
    assert_eq!(api.count("POST /stands"), 1);
    core.shut_down().await
}
