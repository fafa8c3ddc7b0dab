# The whole API, less what a live test must not touch. `--fix` has written the lines with a `live:` comment.
version: 7
provider:
  name: nautobot
  auth: {api_key: {scheme: tokenAuth, prefix: "Token "}}
ignore:
  # The server calls out, or reads its own files and environment.
  - /extras/webhooks/**
  - /extras/git-repositories/**
  - /extras/external-integrations/**
  - /extras/secrets*/**
  - /dcim/devices/*/napalm
  # The server runs code: jobs, what releases them, queries and templates.
  - /extras/jobs/**
  - /extras/job-*/**
  - /extras/scheduled-jobs/**
  - /extras/approval-workflow*/**
  - /extras/custom-field*/**  # a write queues a job
  - /graphql/**
  - /extras/graphql-queries/*/run
  - /ui/**
  - /extras/computed-fields/**
  - /extras/custom-links/**
  - /extras/export-templates/**
  # The login user and its settings, and rules that make the server refuse writes of other types.
  - /users/tokens/**
  - /users/users/**
  - /users/config/**
  - /extras/user-saved-view-associations/**
  - /extras/saved-views/*/set-default
  - /data-validation/**
  - /extras/relationship*/**
rules:
  - {match: "*:*", where: {properties: object_type}, type: reference}
  - {match: "*:*_ids", sensitive: false}
  - {match: "module_bay:position", default: server}
  - {match: "front_port*:rear_port_position", required: true}
  - {match: "{metadata_choice,vpn_profile_phase_1_policy_assignment,vpn_profile_phase_2_policy_assignment}:weight", default: 100}  # live: 3 resources; in `metadata_choice`, a new object has 100; without it, the remove check of `weight` failed (not-removed)
  - {match: "{dcim_interface,virtualization_interface,wireless_network}:enabled", default: true}  # live: 3 resources; in `dcim_interface`, a new object has true; without it, the remove check of `enabled` failed (not-removed)
resources:
  device:
    read: {query: {exclude_m2m: false}}
    attributes:
      software_image_file_ids: {from: "software_image_files.*.id", read: always}
  inventory_item:
    read: {query: {exclude_m2m: false}}
    attributes:
      part_id:
        clear: send_empty  # live: an empty value clears it on the server; without it, the remove check of `part_id` failed (not-removed)
      software_image_file_ids:
        from: "software_image_files.*.id"  # live: responses have the value in `software_image_files.*.id`; without it, the import check of `software_image_file_ids` failed (not-read)
        read: always  # live: responses have the value in `software_image_files.*.id`; without it, the import check of `software_image_file_ids` failed (not-read)
  metadata_type:
    attributes:
      data_type:
        replace: true  # live: an update of it returns 400, and a create takes it; without it, the update check of `data_type` failed (rejected)
  metadata_choice:
    attributes:
      metadata_type_id:
        replace: true  # live: an update of it returns 400, and a create takes it; without it, the reference check of `metadata_type_id` failed (rejected)
    refresh: list  # live: after each write that was compared, the list showed the object as its read did
  rack:
    attributes:
      u_height:
        default: 42  # live: a new object has 42; without it, the remove check of `u_height` failed (not-removed)
      width:
        default: 19  # live: a new object has 19; without it, the remove check of `width` failed (not-removed)
  user_permission:
    read: {query: {exclude_m2m: false}}
    attributes:
      enabled:
        default: true  # live: a new object has true; without it, the remove check of `enabled` failed (not-removed)
      group_ids:
        from: "groups.*.id"  # live: responses have the value in `groups.*.id`; without it, the import check of `group_ids` failed (not-read)
        read: always  # live: responses have the value in `groups.*.id`; without it, the import check of `group_ids` failed (not-read)
    refresh: list  # live: after each write that was compared, the list showed the object as its read did
  vlan_group:
    attributes:
      range:
        default: "1-4094"  # live: a new object has "1-4094"; without it, the remove check of `range` failed (not-removed)
  vpn_phase_1_policy:
    attributes:
      authentication_method:
        clear: send_empty  # live: an empty value clears it on the server; without it, the remove check of `authentication_method` failed (not-removed)
      ike_version:
        clear: send_empty  # live: an empty value clears it on the server; without it, the remove check of `ike_version` failed (not-removed)
  cable_type:
    attributes:
      mapping:
        clear: reset  # live: the server fills in a value; without it, the import check of `mapping` failed (unexpected-plan)
      polarity_method:
        clear: send_empty  # live: an empty value clears it on the server; without it, the remove check of `polarity_method` failed (not-removed)
      strands_per_lane:
        default: 1  # live: a new object has 1; without it, the remove check of `strands_per_lane` failed (not-removed)
  cable:
    attributes:
      color:
        clear: send_empty  # live: an empty value clears it on the server; without it, the remove check of `color` failed (not-removed)
  device_type:
    attributes:
      is_full_depth:
        default: true  # live: a new object has true; without it, the remove check of `is_full_depth` failed (not-removed)
      u_height:
        default: 1  # live: a new object has 1; without it, the remove check of `u_height` failed (not-removed)
  location:
    attributes:
      location_type_id:
        replace: true  # live: an update of it returns 400, and a create takes it; without it, the reference check of `location_type_id` failed (rejected)
  role:
    attributes:
      color:
        default: "9e9e9e"  # live: a new object has "9e9e9e"; without it, the remove check of `color` failed (not-removed)
  software_image_file:
    attributes:
      hashing_algorithm:
        clear: send_empty  # live: an empty value clears it on the server; without it, the remove check of `hashing_algorithm` failed (not-removed)
  dynamic_group:
    attributes:
      content_type:
        replace: true  # live: an update of it returns 400, and a create takes it; without it, the update check of `content_type` failed (rejected)
      group_type:
        default: server  # a membership changes it
  rear_port_template:
    attributes:
      positions:
        default: 1  # live: a new object has 1; without it, the remove check of `positions` failed (not-removed)
  group:
    refresh: list  # live: after each write that was compared, the list showed the object as its read did
  prefix:
    update:
      call: "PUT /ipam/prefixes/{id}/"  # live: PATCH leaves a removed value of `namespace_id`, and PUT does not; without it, the remove check of `namespace_id` failed (not-removed)
  ip_address:
    attributes:
      dns_name:
        clear: send_empty  # live: an empty value clears it on the server; without it, the remove check of `dns_name` failed (not-removed)
      type:
        default: host  # live: a new object has "host"; without it, the remove check of `type` failed (not-removed)
  power_port:
    attributes:
      power_factor:
        default: "0.95"  # live: a new object has "0.95"; without it, the remove check of `power_factor` failed (not-removed)
  rear_port:
    attributes:
      positions:
        default: 1  # live: a new object has 1; without it, the remove check of `positions` failed (not-removed)
  virtual_device_context:
    attributes:
      device_id:
        replace: true  # live: an update of it returns 400, and a create takes it; without it, the reference check of `device_id` failed (rejected)
  vpn:
    attributes:
      service_type:
        clear: send_empty  # live: an empty value clears it on the server; without it, the remove check of `service_type` failed (not-removed)
      vpn_id:
        clear: send_empty  # live: an empty value clears it on the server; without it, the remove check of `vpn_id` failed (not-removed)
  vpn_tunnel_endpoint:
    read: {query: {exclude_m2m: false}}
    attributes:
      device_id:
        clear: reset  # live: the server derives it from other arguments; without it, the import check of `device_id` failed (unexpected-plan)
        volatile: true  # live: the server derives it from other arguments; without it, the import check of `device_id` failed (unexpected-plan)
      source_fqdn:
        required: true  # live: the server rejects its removal; without it, the remove check of `source_fqdn` failed (rejected)
      protected_prefix_ids:
        from: "protected_prefixes.*.id"  # live: responses have the value in `protected_prefixes.*.id`; without it, the import check of `protected_prefix_ids` failed (not-read)
        read: always  # live: responses have the value in `protected_prefixes.*.id`; without it, the import check of `protected_prefix_ids` failed (not-read)
      protected_prefixes_dg_ids:
        from: "protected_prefixes_dg.*.id"  # live: responses have the value in `protected_prefixes_dg.*.id`; without it, the import check of `protected_prefixes_dg_ids` failed (not-read)
        read: always  # live: responses have the value in `protected_prefixes_dg.*.id`; without it, the import check of `protected_prefixes_dg_ids` failed (not-read)
  extra_status:
    attributes:
      color:
        default: "9e9e9e"  # live: a new object has "9e9e9e"; without it, the remove check of `color` failed (not-removed)
  power_feed:
    attributes:
      amperage:
        default: 20  # live: a new object has 20; without it, the remove check of `amperage` failed (not-removed)
      breaker_pole_count:
        clear: reset  # live: the server derives it from other arguments; without it, the update check of `breaker_position` failed (provider-warning)
        volatile: true  # live: the server derives it from other arguments; without it, the update check of `breaker_position` failed (provider-warning)
      max_utilization:
        default: 80  # live: a new object has 80; without it, the remove check of `max_utilization` failed (not-removed)
      phase:
        default: single-phase  # live: a new object has "single-phase"; without it, the remove check of `phase` failed (not-removed)
      supply:
        default: ac  # live: a new object has "ac"; without it, the remove check of `supply` failed (not-removed)
      type:
        default: primary  # live: a new object has "primary"; without it, the remove check of `type` failed (not-removed)
      voltage:
        default: 120  # live: a new object has 120; without it, the remove check of `voltage` failed (not-removed)
  tag:
    attributes:
      color:
        default: "9e9e9e"  # live: a new object has "9e9e9e"; without it, the remove check of `color` failed (not-removed)
  certificate_profile:
    attributes:
      certificate_type:
        clear: send_empty  # live: an empty value clears it on the server; without it, the remove check of `certificate_type` failed (not-removed)
  controller_managed_device_group:
    attributes:
      weight:
        default: 1000  # live: a new object has 1000; without it, the remove check of `weight` failed (not-removed)
  health_check_monitor:
    attributes:
      health_check_type:
        clear: send_empty  # live: an empty value clears it on the server; without it, the remove check of `health_check_type` failed (not-removed)
  radio_profile:
    read: {query: {exclude_m2m: false}}
    attributes:
      frequency:
        clear: send_empty  # live: an empty value clears it on the server; without it, the remove check of `frequency` failed (not-removed)
      supported_data_rate_ids:
        from: "supported_data_rates.*.id"  # live: responses have the value in `supported_data_rates.*.id`; without it, the import check of `supported_data_rate_ids` failed (not-read)
        read: always  # live: responses have the value in `supported_data_rates.*.id`; without it, the import check of `supported_data_rate_ids` failed (not-read)
  saved_view:
    attributes:
      view:
        replace: true  # live: an update of it returns 400, and a create takes it; without it, the update check of `view` failed (rejected)
      is_shared:
        default: true  # live: a new object has true; without it, the remove check of `is_shared` failed (not-removed)
    refresh: list  # live: after each write that was compared, the list showed the object as its read did
  vpn_tunnel:
    attributes:
      encapsulation:
        clear: send_empty  # live: an empty value clears it on the server; without it, the remove check of `encapsulation` failed (not-removed)
      tunnel_id:
        clear: send_empty  # live: an empty value clears it on the server; without it, the remove check of `tunnel_id` failed (not-removed)
  vrf:
    read: {query: {exclude_m2m: false}}
    update:
      call: "PUT /ipam/vrfs/{id}/"  # live: PATCH leaves a removed value of `namespace_id`, and PUT does not; without it, the remove check of `namespace_id` failed (not-removed)
    attributes:
      export_target_ids:
        from: "export_targets.*.id"  # live: responses have the value in `export_targets.*.id`; without it, the import check of `export_target_ids` failed (not-read)
        read: always  # live: responses have the value in `export_targets.*.id`; without it, the import check of `export_target_ids` failed (not-read)
      import_target_ids:
        from: "import_targets.*.id"  # live: responses have the value in `import_targets.*.id`; without it, the import check of `import_target_ids` failed (not-read)
        read: always  # live: responses have the value in `import_targets.*.id`; without it, the import check of `import_target_ids` failed (not-read)
  vrf_device_assignment:
    refresh: list  # live: after each write that was compared, the list showed the object as its read did
  contact:
    read: {query: {exclude_m2m: false}}
    attributes:
      team_ids:
        from: "teams.*.id"
        computed: true  # `contact_ids` of a team sets it
  team:
    read: {query: {exclude_m2m: false}}
    attributes:
      contact_ids:
        from: "contacts.*.id"  # live: responses have the value in `contacts.*.id`; without it, the import check of `contact_ids` failed (not-read)
        read: always  # live: responses have the value in `contacts.*.id`; without it, the import check of `contact_ids` failed (not-read)
  virtual_machine:
    read: {query: {exclude_m2m: false}}
    attributes:
      software_image_file_ids:
        from: "software_image_files.*.id"  # live: responses have the value in `software_image_files.*.id`; without it, the import check of `software_image_file_ids` failed (not-read)
        read: always  # live: responses have the value in `software_image_files.*.id`; without it, the import check of `software_image_file_ids` failed (not-read)
  ipam_service:
    read: {query: {exclude_m2m: false}}
    attributes:
      ip_address_ids:
        from: "ip_addresses.*.id"  # live: responses have the value in `ip_addresses.*.id`; without it, the import check of `ip_address_ids` failed (not-read)
        read: always  # live: responses have the value in `ip_addresses.*.id`; without it, the import check of `ip_address_ids` failed (not-read)
  config_context:
    read: {query: {exclude_m2m: false}}
    attributes:
      cluster_group_ids:
        from: "cluster_groups.*.id"  # live: responses have the value in `cluster_groups.*.id`; without it, the import check of `cluster_group_ids` failed (not-read)
        read: always  # live: responses have the value in `cluster_groups.*.id`; without it, the import check of `cluster_group_ids` failed (not-read)
      cluster_ids:
        from: "clusters.*.id"  # live: responses have the value in `clusters.*.id`; without it, the import check of `cluster_ids` failed (not-read)
        read: always  # live: responses have the value in `clusters.*.id`; without it, the import check of `cluster_ids` failed (not-read)
      device_family_ids:
        from: "device_families.*.id"  # live: responses have the value in `device_families.*.id`; without it, the import check of `device_family_ids` failed (not-read)
        read: always  # live: responses have the value in `device_families.*.id`; without it, the import check of `device_family_ids` failed (not-read)
      device_redundancy_group_ids:
        from: "device_redundancy_groups.*.id"  # live: responses have the value in `device_redundancy_groups.*.id`; without it, the import check of `device_redundancy_group_ids` failed (not-read)
        read: always  # live: responses have the value in `device_redundancy_groups.*.id`; without it, the import check of `device_redundancy_group_ids` failed (not-read)
      location_ids:
        from: "locations.*.id"  # live: responses have the value in `locations.*.id`; without it, the import check of `location_ids` failed (not-read)
        read: always  # live: responses have the value in `locations.*.id`; without it, the import check of `location_ids` failed (not-read)
      platform_ids:
        from: "platforms.*.id"  # live: responses have the value in `platforms.*.id`; without it, the import check of `platform_ids` failed (not-read)
        read: always  # live: responses have the value in `platforms.*.id`; without it, the import check of `platform_ids` failed (not-read)
      role_ids:
        from: "roles.*.id"  # live: responses have the value in `roles.*.id`; without it, the import check of `role_ids` failed (not-read)
        read: always  # live: responses have the value in `roles.*.id`; without it, the import check of `role_ids` failed (not-read)
      tenant_group_ids:
        from: "tenant_groups.*.id"  # live: responses have the value in `tenant_groups.*.id`; without it, the import check of `tenant_group_ids` failed (not-read)
        read: always  # live: responses have the value in `tenant_groups.*.id`; without it, the import check of `tenant_group_ids` failed (not-read)
      tenant_ids:
        from: "tenants.*.id"  # live: responses have the value in `tenants.*.id`; without it, the import check of `tenant_ids` failed (not-read)
        read: always  # live: responses have the value in `tenants.*.id`; without it, the import check of `tenant_ids` failed (not-read)
      is_active:
        default: true  # live: a new object has true; without it, the remove check of `is_active` failed (not-removed)
      weight:
        default: 1000  # live: a new object has 1000; without it, the remove check of `weight` failed (not-removed)
      device_type_ids:
        from: "device_types.*.id"  # live: responses have the value in `device_types.*.id`; without it, the import check of `device_type_ids` failed (not-read)
        read: always  # live: responses have the value in `device_types.*.id`; without it, the import check of `device_type_ids` failed (not-read)
  circuit_termination:
    attributes:
      xconnect_id:
        clear: send_empty  # live: an empty value clears it on the server; without it, the remove check of `xconnect_id` failed (not-removed)
  interface_redundancy_group:
    attributes:
      protocol_group_id:
        clear: send_empty  # live: an empty value clears it on the server; without it, the remove check of `protocol_group_id` failed (not-removed)
  virtual_server:
    attributes:
      enabled:
        default: true  # live: a new object has true; without it, the remove check of `enabled` failed (not-removed)
      load_balancer_type:
        clear: send_empty  # live: an empty value clears it on the server; without it, the remove check of `load_balancer_type` failed (not-removed)
      source_nat_type:
        clear: send_empty  # live: an empty value clears it on the server; without it, the remove check of `source_nat_type` failed (not-removed)
  interface_template:
    attributes:
      duplex:
        clear: send_empty  # live: an empty value clears it on the server; without it, the remove check of `duplex` failed (not-removed)
  note:
    attributes:
      user_id:
        default: server  # live: the server fills in a value; without it, the import check of `user_id` failed (unexpected-plan)
    refresh: list  # live: after each write that was compared, the list showed the object as its read did
  power_port_template:
    attributes:
      power_factor:
        default: "0.95"  # live: a new object has "0.95"; without it, the remove check of `power_factor` failed (not-removed)
  module_bay:
    attributes:
      position:
        default: server  # live: a write of `description` changes it
        volatile: true  # live: a write of `description` changes it
