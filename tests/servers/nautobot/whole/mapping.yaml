# The whole API, less what a live test must not touch. `--fix` has run on the types of sample.txt.
version: 4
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
resources:
  metadata_type:
    attributes:
      data_type:
        replace: true  # live: an update of it returns 400, and a create takes it; without it, the update check of `data_type` failed (rejected)
  metadata_choice:
    attributes:
      metadata_type_id:
        replace: true  # live: an update of it returns 400, and a create takes it; without it, the reference check of `metadata_type_id` failed (rejected)
      weight:
        default: 100  # live: a new object has 100; without it, the remove check of `weight` failed (not-removed)
    refresh: list  # live: after each write that was compared, the list showed the object as its read did
  inventory_item:
    attributes:
      part_id:
        clear: send_empty  # live: an empty value clears it on the server; without it, the remove check of `part_id` failed (not-removed)
  power_port_template:
    attributes:
      power_factor:
        default: "0.95"  # live: a new object has "0.95"; without it, the remove check of `power_factor` failed (not-removed)
  user_permission:
    attributes:
      enabled:
        default: true  # live: a new object has true; without it, the remove check of `enabled` failed (not-removed)
    refresh: list  # live: after each write that was compared, the list showed the object as its read did
  rack:
    attributes:
      u_height:
        default: 42  # live: a new object has 42; without it, the remove check of `u_height` failed (not-removed)
      width:
        default: 19  # live: a new object has 19; without it, the remove check of `width` failed (not-removed)
  vpn_phase_1_policy:
    attributes:
      authentication_method:
        clear: send_empty  # live: an empty value clears it on the server; without it, the remove check of `authentication_method` failed (not-removed)
      ike_version:
        clear: send_empty  # live: an empty value clears it on the server; without it, the remove check of `ike_version` failed (not-removed)
  vpn_profile_phase_1_policy_assignment:
    attributes:
      weight:
        default: 100  # live: a new object has 100; without it, the remove check of `weight` failed (not-removed)
  vlan_group:
    attributes:
      range:
        default: "1-4094"  # live: a new object has "1-4094"; without it, the remove check of `range` failed (not-removed)
  vpn_profile_phase_2_policy_assignment:
    attributes:
      weight:
        default: 100  # live: a new object has 100; without it, the remove check of `weight` failed (not-removed)
