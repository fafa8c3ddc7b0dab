//! Instances that are empty and never started, what belongs to them, and images.

use super::NAMED;
use tests::real_lifecycle::Object;
use tests::real_server::RealServer;

pub const ALL: &[Object] = &[
    INSTANCE,
    INSTANCE.parent("lxd_instance.parent", r#"name = "parent""#),
    INSTANCE.parent("lxd_instance.saved", r#"name = "saved""#),
    INSTANCE.parent("lxd_instance.described", r#"name = "described""#),
    METADATA,
    SNAPSHOT,
    BACKUP,
    IMAGE,
    IMAGE.parent(
        "lxd_image.green",
        r#"source = { type = "instance", name = "green" }"#,
    ),
    IMAGE.parent(
        "lxd_image.blue",
        r#"source = { type = "instance", name = "blue" }"#,
    ),
    ALIAS,
];

/// Instances that images can be made of: an empty one has no root file system, and none is downloaded.
pub fn make_originals(server: &RealServer) {
    server.tell(
        "POST",
        "/1.0/storage-pools",
        &[],
        r#"{"name":"originals","driver":"dir"}"#,
    );
    for name in ["red", "green", "blue"] {
        let instance = serde_json::json!({
            "name": name,
            "source": {"type": "none"},
            "devices": {"root": {"type": "disk", "path": "/", "pool": "originals"}},
        });
        server.tell("POST", "/1.0/instances", &[], &instance.to_string());
        let folder = format!("lxd/containers/{name}/rootfs/{name}");
        std::fs::create_dir_all(server.folder().join(folder)).expect("a root file system");
    }
}

pub const INSTANCE: Object = Object {
    address: "lxd_instance.main",
    base: r#"
  name        = "web"
  type        = "container"
  source      = { type = "none" }
  description = "first"
  config      = { "user.a" = "1", "user.b" = "2" }
  devices     = { root = { type = "disk", path = "/", pool = "originals" } }
"#,
    changes: &[r#"
  name        = "www"
  description = "second"
  config      = { "user.a" = "3" }
  ephemeral   = true
  profiles    = []
  devices     = { root = { type = "disk", path = "/", pool = "originals" }, eth0 = { type = "none" } }
"#],
    replaced: Some(
        r#"
  source        = { type = "none", instance_only = true }
  instance_type = "c1-m1"
"#,
    ),
    read: "/1.0/instances/{name}",
    unseen: &["config", "source"],
    // One depends on the machine, the other needs an instance that has run.
    unset: &["architecture", "stateful"],
    ..NAMED
};

const METADATA: Object = Object {
    address: "lxd_instance_metadata.main",
    base: r#"
  instance_name = lxd_instance.described.name
  architecture  = "x86_64"
  creation_date = 1
"#,
    changes: &[r#"
  architecture  = "aarch64"
  creation_date = 2
  expiry_date   = 3
  properties    = { os = "none" }
  templates     = { "/etc/hostname" = { template = "hostname.tpl", when = ["create"] } }
"#],
    replaced: Some("instance_name = lxd_instance.main.name"),
    import: "{instance_name}",
    drift: Some(("PUT", "", r#"{"creation_date":9}"#)),
    read: "/1.0/instances/{instance_name}/metadata",
    remove: &[],
    ..NAMED
};

const SNAPSHOT: Object = Object {
    address: "lxd_instance_snapshot.main",
    base: r#"
  instance_name = lxd_instance.parent.name
  name          = "monday"
  stateful      = false
  expires_at    = "2050-01-01T00:00:00Z"
"#,
    changes: &[r#"
  name       = "friday"
  expires_at = "2051-01-01T00:00:00Z"
"#],
    replaced: Some("instance_name = lxd_instance.described.name"),
    import: "{instance_name}/{name}",
    drift: Some(("PUT", "", r#"{"expires_at":"2040-01-01T00:00:00Z"}"#)),
    read: "/1.0/instances/{instance_name}/snapshots/{name}",
    ..NAMED
};

const BACKUP: Object = Object {
    address: "lxd_instance_backup.main",
    base: r#"
  instance_name     = lxd_instance.saved.name
  name              = "monday"
  instance_only     = true
  container_only    = true
  optimized_storage = false
  expires_at        = "2050-01-01T00:00:00Z"
"#,
    changes: &[r#"name = "friday""#],
    replaced: Some(
        r#"
  expires_at            = "2051-01-01T00:00:00Z"
  compression_algorithm = "none"
"#,
    ),
    import: "{instance_name}/{name}",
    drift: None,
    read: "/1.0/instances/{instance_name}/backups/{name}",
    ..NAMED
};

const IMAGE: Object = Object {
    address: "lxd_image.main",
    base: r#"
  source     = { type = "instance", name = "red" }
  properties = { os = "none" }
"#,
    changes: &[r#"
  properties  = { release = "1" }
  public      = true
  auto_update = true
  profiles    = []
  expires_at  = "2051-01-01T00:00:00Z"
"#],
    replaced: Some(
        r#"
  filename              = "red.tar"
  compression_algorithm = "none"
"#,
    ),
    import: "{fingerprint}",
    drift: Some(("PATCH", "", r#"{"public":false}"#)),
    read: "/1.0/images/{fingerprint}",
    unseen: &["source"],
    ..NAMED
};

const ALIAS: Object = Object {
    address: "lxd_image_alias.main",
    base: r#"
  name   = "stable"
  target = lxd_image.green.fingerprint
"#,
    changes: &[r#"
  description = "second"
  target      = lxd_image.blue.fingerprint
"#],
    replaced: Some(r#"name = "latest""#),
    drift: Some((
        "PUT",
        "",
        r#"{"description":"drifted","target":"{target}"}"#,
    )),
    read: "/1.0/images/aliases/{name}",
    // The server takes it from the image.
    unset: &["type"],
    ..NAMED
};
