//! Everything that can be made on a fresh PowerDNS, by a provider from the document that it serves.

use tests::real_lifecycle::{Gone, Object, RealLifecycle};
use tests::real_provider::RealProvider;
use tests::real_server::RealServer;
use tests::validating_proxy::ValidatingProxy;

const TSIG_KEY: Object = Object {
    address: "pdns_tsigkey.main",
    base: r#"
  name      = "transfer"
  algorithm = "hmac-sha256"
"#,
    changes: &[r#"key = "c2Vjb25kIHNlY3JldA==""#],
    replaced: Some(r#"algorithm = "hmac-sha512""#),
    drift: Some(("PUT", "", r#"{"key":"ZHJpZnRlZA=="}"#)),
    read: "/api/v1/servers/localhost/tsigkeys/{id}",
    ..Object::USUAL
};

const ZONE: Object = Object {
    address: "pdns_zone.main",
    base: r#"
  name = "Example.ORG."
  kind = "Native"
"#,
    changes: &[r#"
  kind                = "Slave"
  masters             = ["192.0.2.1"]
  account             = "shop"
  catalog             = "catalog.example."
  soa_edit            = "EPOCH"
  soa_edit_api        = "INCREASE"
  api_rectify         = true
  master_tsig_key_ids = [pdns_tsigkey.parent.id]
  slave_tsig_key_ids  = [pdns_tsigkey.parent.id]
"#],
    replaced: Some(
        r#"
  name        = "0/27.2.0.192.in-addr.arpa."
  nameservers = ["ns1.example.org."]
"#,
    ),
    drift: Some(("PUT", "", r#"{"account":"drifted"}"#)),
    read: "/api/v1/servers/localhost/zones/{id}",
    ..Object::USUAL
};

const SIGNED_ZONE: Object = Object {
    address: "pdns_zone.signed",
    base: r#"
  name = "signed.example."
  kind = "Native"
"#,
    changes: &[r#"
  dnssec      = true
  nsec3param  = "1 0 0 -"
  nsec3narrow = true
"#],
    replaced: Some(
        r#"
  name = "text.example."
  zone = "text.example. 60 IN SOA ns.example. admin.example. 1 2 3 4 5"
"#,
    ),
    read: "/api/v1/servers/localhost/zones/{id}",
    // The server neither reads nor answers it.
    unset: &["presigned"],
    ..Object::USUAL
};

const RECORD_SET: Object = Object {
    address: "pdns_record_set.main",
    base: r#"
  zone_id = pdns_zone.parent.id
  name    = "www.parent.example."
  type    = "A"
  ttl     = 60
  records = [{ content = "192.0.2.9" }, { content = "192.0.2.1" }]
"#,
    changes: &[r#"
  ttl      = 300
  records  = [{ content = "192.0.2.2", disabled = true }]
  comments = [{ content = "moved", account = "shop" }]
"#],
    replaced: Some(
        r#"
  type    = "AAAA"
  records = [{ content = "2001:db8::1" }]
"#,
    ),
    import: "{zone_id}/{name}/{type}",
    drift: Some((
        "PATCH",
        "",
        r#"{"rrsets":[{"name":"{name}","type":"A","ttl":5,"changetype":"REPLACE","records":[{"content":"192.0.2.7"}]}]}"#,
    )),
    read: "/api/v1/servers/localhost/zones/{zone_id}",
    gone: Gone::Without("www.parent.example."),
    remove: &[(
        "PATCH",
        "",
        r#"{"rrsets":[{"name":"{name}","type":"A","changetype":"DELETE"}]}"#,
    )],
    ..Object::USUAL
};

const METADATA: Object = Object {
    address: "pdns_metadata.main",
    base: r#"
  zone_id  = pdns_zone.parent.id
  kind     = "ALLOW-AXFR-FROM"
  metadata = ["192.0.2.0/24"]
"#,
    changes: &[r#"metadata = ["AUTO-NS", "198.51.100.0/24"]"#],
    replaced: Some(r#"kind = "X-OWNER""#),
    import: "{zone_id}/{kind}",
    drift: Some(("PUT", "", r#"{"metadata":["203.0.113.0/24"]}"#)),
    read: "/api/v1/servers/localhost/zones/{zone_id}/metadata/{kind}",
    gone: Gone::With("[]"),
    ..Object::USUAL
};

const CRYPTOKEY: Object = Object {
    address: "pdns_cryptokey.main",
    base: r#"
  zone_id   = pdns_zone.parent.id
  keytype   = "csk"
  algorithm = "ECDSAP256SHA256"
  bits      = 256
  active    = false
"#,
    changes: &["
  active    = true
  published = false
"],
    replaced: Some(
        r#"
  algorithm = "ECDSAP384SHA384"
  bits      = 384
"#,
    ),
    import: "{zone_id}/{id}",
    drift: Some(("PUT", "", r#"{"active":false}"#)),
    read: "/api/v1/servers/localhost/zones/{zone_id}/cryptokeys/{id}",
    // No private key is kept in this repository.
    unset: &["privatekey"],
    ..Object::USUAL
};

const AUTOPRIMARY: Object = Object {
    address: "pdns_autoprimary.main",
    base: r#"
  ip         = "192.0.2.53"
  nameserver = "ns1.example.org"
  account    = "shop"
"#,
    replaced: Some(r#"account = "market""#),
    import: "{ip}/{nameserver}",
    read: "/api/v1/servers/localhost/autoprimaries",
    remove: &[(
        "DELETE",
        "/api/v1/servers/localhost/autoprimaries/{ip}/{nameserver}",
        "",
    )],
    gone: Gone::Without("192.0.2.53"),
    ..Object::USUAL
};

#[test]
#[ignore = "needs Terraform and PowerDNS"]
fn everything_on_a_fresh_powerdns_lives_through_all_steps() {
    let server = RealServer::start("powerdns", &[("API_KEY", "sesame")]);
    let headers = &["X-API-Key: sesame"];
    let document = server.folder().join("openapi.yaml");
    let (_, served) = server.call("GET", "/api/docs", headers, "");
    std::fs::write(&document, &served).expect("a file");
    let provider = RealProvider::generate("pdns", &document, "runtime/powerdns/mapping.yaml");
    // Prism passes over `basePath`.
    std::fs::write(
        &document,
        served.replace("  '/servers", "  '/api/v1/servers"),
    )
    .expect("a file");
    let proxy = ValidatingProxy::start(&server, "", &document);
    RealLifecycle {
        server: &server,
        provider: &provider,
        environment: &[
            ("PDNS_ENDPOINT", &proxy.url()),
            ("PDNS_API_KEY", "sesame"),
            ("PDNS_SERVER_ID", "localhost"),
        ],
        headers,
        objects: &[
            TSIG_KEY,
            TSIG_KEY.parent("pdns_tsigkey.parent", r#"name = "parent""#),
            ZONE,
            SIGNED_ZONE,
            ZONE.parent("pdns_zone.parent", r#"name = "parent.example.""#),
            RECORD_SET,
            METADATA,
            CRYPTOKEY,
            AUTOPRIMARY,
        ],
        words: &[],
    }
    .run();
    // The document requires of every record set what a deletion does not have. That these
    // are found shows that a provider's violations are.
    let lacks = |name| {
        format!(
            "request.body.rrsets.0 Request body property rrsets.0 must have required property '{name}'"
        )
    };
    assert_eq!(proxy.violations(), ["records", "ttl"].map(lacks));
}
