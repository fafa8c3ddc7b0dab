//! Storage pools in folders, their volumes, and snapshots and backups of these.

use super::NAMED;
use tests::real_lifecycle::Object;

pub const ALL: &[Object] = &[
    POOL,
    POOL.parent("lxd_storage_pool.parent", r#"name = "parent""#),
    VOLUME,
    VOLUME.parent("lxd_volume.parent", r#"name = "parent""#),
    VOLUME.parent("lxd_volume.saved", r#"name = "saved""#),
    SNAPSHOT,
    BACKUP,
];

const POOL: Object = Object {
    address: "lxd_storage_pool.main",
    base: r#"
  name        = "fast"
  driver      = "dir"
  description = "first"
  config      = { "user.a" = "1", "user.b" = "2" }
"#,
    changes: &[r#"
  description = "second"
  config      = { "user.a" = "3" }
"#],
    replaced: Some(r#"name = "slow""#),
    read: "/1.0/storage-pools/{name}",
    unseen: &["config"],
    ..NAMED
};

const VOLUME: Object = Object {
    address: "lxd_volume.main",
    base: r#"
  storage_pool_name = lxd_storage_pool.parent.name
  type              = "custom"
  name              = "data"
  content_type      = "filesystem"
  description       = "first"
  config            = { "user.a" = "1", "user.b" = "2" }
"#,
    changes: &[r#"
  name        = "files"
  description = "second"
  config      = { "user.a" = "3" }
"#],
    replaced: Some(r#"storage_pool_name = "originals""#),
    import: "{storage_pool_name}/{type}/{name}",
    read: "/1.0/storage-pools/{storage_pool_name}/volumes/{type}/{name}",
    // A copy needs `rsync` on the machine.
    unset: &["source"],
    ..NAMED
};

const SNAPSHOT: Object = Object {
    address: "lxd_volume_snapshot.main",
    base: r#"
  storage_pool_name = lxd_storage_pool.parent.name
  type              = "custom"
  volume            = lxd_volume.parent.name
  name              = "monday"
  description       = "first"
  expires_at        = "2050-01-01T00:00:00Z"
"#,
    changes: &[r#"
  description = "second"
  expires_at  = "2051-01-01T00:00:00Z"
"#],
    replaced: Some(r#"name = "friday""#),
    import: "{storage_pool_name}/{type}/{volume}/{name}",
    read: "/1.0/storage-pools/{storage_pool_name}/volumes/{type}/{volume}/snapshots/{name}",
    ..NAMED
};

const BACKUP: Object = Object {
    address: "lxd_volume_backup.main",
    base: r#"
  storage_pool_name = lxd_storage_pool.parent.name
  type              = "custom"
  volume            = lxd_volume.saved.name
  name              = "monday"
  volume_only       = true
  optimized_storage = false
  expires_at        = "2050-01-01T00:00:00Z"
"#,
    replaced: Some(
        r#"
  name                  = "friday"
  compression_algorithm = "none"
"#,
    ),
    import: "{storage_pool_name}/{type}/{volume}/{name}",
    drift: None,
    read: "/1.0/storage-pools/{storage_pool_name}/volumes/{type}/{volume}/backups/{name}",
    ..NAMED
};
