resources:
  lxd_certificate: {create: {type: client, certificate: CERTIFICATE}}
  lxd_n1_0: {create: {config: '{"user.owner":"a"}'}, update: {config: '{"user.owner":"b"}'}}
  lxd_project: &config {update: {config: {user.a: "1"}}}
  lxd_profile: *config
  lxd_network_acl: *config
  lxd_network_zone: *config
  lxd_network_zone_record: *config
  # The default type would add a bridge to this machine.
  lxd_network: {create: {type: macvlan, config: {parent: lo}}, update: {config: {parent: lo, user.a: "1"}}}
  lxd_storage_pool: {create: {driver: dir}, update: {config: {user.a: "1"}}}
  lxd_storage_pool_volume_by_volume: {create: {type: custom}, update: {config: {user.a: "1"}}}
  # Only an instance that has run can be stateful.
  lxd_instance: {create: {source: {type: none}}, update: {config: {user.a: "1"}, stateful: null}}
  lxd_image: {create: {source: {type: instance, name: original}}}
  lxd_image_alias: {create: {target: "{lxd_image.fingerprint}"}}
