//! The server's settings, projects, profiles and trusted certificates.

use super::NAMED;
use tests::real_lifecycle::{Gone, Object};

pub const ALL: &[Object] = &[
    SERVER,
    PROJECT,
    PROJECT.parent("lxd_project.parent", r#"name = "parent""#),
    PROFILE,
    CERTIFICATE,
];

const SERVER: Object = Object {
    address: "lxd_server.main",
    base: r#"config = jsonencode({ "user.owner" = "a" })"#,
    changes: &[r#"config = jsonencode({ "user.owner" = "b" })"#],
    import: "server",
    drift: Some(("PATCH", "", r#"{"config":{"user.owner":"drifted"}}"#)),
    read: "/1.0",
    remove: &[],
    gone: Gone::Never,
    ..NAMED
};

pub const PROJECT: Object = Object {
    address: "lxd_project.main",
    base: r#"
  name        = "shop"
  description = "first"
  config      = { "user.a" = "1", "user.b" = "2" }
"#,
    changes: &[r#"
  name        = "market"
  description = "second"
  config      = { "user.a" = "3" }
"#],
    read: "/1.0/projects/{name}",
    unseen: &["config"],
    ..NAMED
};

const PROFILE: Object = Object {
    address: "lxd_profile.main",
    base: r#"
  project     = lxd_project.parent.name
  name        = "small"
  description = "first"
  config      = { "user.a" = "1", "user.b" = "2" }
"#,
    changes: &[r#"
  name        = "tiny"
  description = "second"
  config      = { "user.a" = "3" }
  devices     = { eth0 = { type = "none" } }
"#],
    replaced: Some(r#"project = "default""#),
    import: "{name}/{project}",
    read: "/1.0/profiles/{name}?project={project}",
    ..NAMED
};

const CERTIFICATE: Object = Object {
    address: "lxd_certificate.main",
    base: r#"
  name        = "guest"
  type        = "client"
  certificate = "FIRST_DER"
"#,
    changes: &[r#"
  name       = "visitor"
  restricted = true
  projects   = [lxd_project.parent.name]
"#],
    replaced: Some(r#"certificate = "SECOND_DER""#),
    import: "{fingerprint}",
    drift: Some(("PATCH", "", r#"{"name":"drifted"}"#)),
    read: "/1.0/certificates/{fingerprint}",
    unseen: &["certificate"],
    ..NAMED
};
