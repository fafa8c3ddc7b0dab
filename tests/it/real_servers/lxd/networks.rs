//! Networks that leave the machine's own interfaces alone, their ACLs and DNS zones.

use super::NAMED;
use tests::real_lifecycle::Object;

pub const ALL: &[Object] = &[
    NETWORK,
    ACL,
    ZONE,
    ZONE.parent("lxd_network_zone.parent", r#"name = "parent.example""#),
    RECORD,
];

const NETWORK: Object = Object {
    address: "lxd_network.main",
    base: r#"
  name   = "front"
  type   = "macvlan"
  config = { parent = "lo", "user.a" = "1" }
"#,
    changes: &[r#"
  name        = "back"
  description = "second"
  config      = { parent = "lo" }
"#],
    replaced: Some(r#"type = "sriov""#),
    read: "/1.0/networks/{name}",
    ..NAMED
};

const ACL: Object = Object {
    address: "lxd_network_acl.main",
    base: r#"
  name        = "web"
  description = "first"
  config      = { "user.a" = "1", "user.b" = "2" }
  egress      = [{ action = "allow", state = "enabled" }]
"#,
    changes: &[r#"
  name        = "www"
  description = "second"
  config      = { "user.a" = "3" }
  egress      = []
  ingress     = [{ action = "drop", state = "enabled", source = "192.0.2.0/24" }]
"#],
    read: "/1.0/network-acls/{name}",
    ..NAMED
};

const ZONE: Object = Object {
    address: "lxd_network_zone.main",
    base: r#"
  name        = "one.example"
  description = "first"
  config      = { "user.a" = "1", "user.b" = "2" }
"#,
    changes: &[r#"
  description = "second"
  config      = { "user.a" = "3" }
"#],
    replaced: Some(r#"name = "two.example""#),
    read: "/1.0/network-zones/{name}",
    ..NAMED
};

const RECORD: Object = Object {
    address: "lxd_network_zone_record.main",
    base: r#"
  zone        = lxd_network_zone.parent.name
  name        = "www"
  description = "first"
  config      = { "user.a" = "1", "user.b" = "2" }
  entries     = [{ type = "A", value = "192.0.2.1" }]
"#,
    changes: &[r#"
  description = "second"
  config      = { "user.a" = "3" }
  entries     = [{ type = "A", value = "192.0.2.2", ttl = 60 }]
"#],
    replaced: Some(r#"name = "mail""#),
    import: "{zone}/{name}",
    read: "/1.0/network-zones/{zone}/records/{name}",
    ..NAMED
};
