# Written by `gen test --live --record`. A run fails if a check is worse.
format: 1
resources:
  nautobot_cable:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "cable_type_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "color": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "label": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "length": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "length_unit": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "status_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "tag_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "termination_a_id": {create: untried, drift: untried, import: untried, remove: untried, update: untried}
    "termination_a_type": {create: untried, drift: untried, import: untried, remove: untried, update: untried}
    "termination_b_id": {create: untried, drift: untried, import: untried, remove: untried, update: untried}
    "termination_b_type": {create: untried, drift: untried, import: untried, remove: untried, update: untried}
    "terminations": {create: untried, drift: untried, import: untried, remove: untried, update: untried}
    "type": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_cable_to_termination:
    "(object)": {create: failed}
  nautobot_cable_type:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "a_connectors": {create: proven, drift: untried, import: proven, remove: untried, update: untried}
    "b_connectors": {create: proven, drift: untried, import: proven, remove: untried, update: untried}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "description": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "has_embedded_transceivers": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "is_shuffle": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "manufacturer_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "mapping": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "part_number": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "polarity_method": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "strands_per_lane": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "tag_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "total_lanes": {create: proven, drift: untried, import: proven, remove: untried, update: untried}
  nautobot_certificate_profile:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "certificate_file_path": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "certificate_type": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "chain_file_path": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "cipher": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "expiration_date": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "key_file_path": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "tag_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "tenant_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_circuit:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: not_applicable, update: proven}
    "cid": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "circuit_provider_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "circuit_type_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "comments": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "commit_rate": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "description": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "install_date": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "status_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "tag_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "tenant_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_circuit_provider:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "account": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "admin_contact": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "asn": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "comments": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "noc_contact": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "portal_url": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "tag_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_circuit_provider_network:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "comments": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "description": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "provider_network_provider_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "tag_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_circuit_termination:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: not_applicable, update: proven}
    "circuit_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "cloud_network_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "description": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "location_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "port_speed": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "pp_info": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "provider_network_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "tag_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "term_side": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "upstream_speed": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "xconnect_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_circuit_type:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: not_applicable, remove: proven, rename: proven, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "description": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
  nautobot_cloud_account:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "account_number": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "cloud_account_provider_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "description": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "secrets_group_id": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "tag_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_cloud_network:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "cloud_account_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "cloud_resource_type_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "description": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "extra_config": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "parent_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "tag_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_cloud_network_prefix_assignment:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: not_applicable, rename: not_applicable, update: not_applicable}
    "cloud_network_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "prefix_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
  nautobot_cloud_resource_type:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "cloud_resource_type_provider_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "config_schema": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "content_types": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "description": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "tag_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_cloud_service:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "cloud_account_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "cloud_resource_type_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "description": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "extra_config": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "tag_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_cloud_service_network_assignment:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: not_applicable, rename: not_applicable, update: not_applicable}
    "cloud_network_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "cloud_service_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
  nautobot_cluster:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "cluster_group_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "cluster_type_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "comments": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "location_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "tag_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "tenant_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_cluster_group:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: not_applicable, remove: proven, rename: proven, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "description": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
  nautobot_cluster_type:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: not_applicable, remove: proven, rename: proven, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "description": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
  nautobot_config_context:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "cluster_group_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "cluster_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "config_context_schema_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "data": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "description": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "device_family_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "device_redundancy_group_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "device_type_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "is_active": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "location_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "owner_content_type": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "owner_object_id": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "platform_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "role_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "tag_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "tenant_group_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "tenant_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "weight": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_config_context_schema:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: not_applicable, remove: proven, rename: proven, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "data_schema": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "description": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "owner_content_type": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "owner_object_id": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
  nautobot_console_port:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "description": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "device_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "label": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "module_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "tag_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "type": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_console_port_template:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "description": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "device_type_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "label": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "module_type_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "type": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_console_server_port:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "description": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "device_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "label": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "module_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "tag_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "type": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_console_server_port_template:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "description": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "device_type_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "label": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "module_type_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "type": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_contact:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "address": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "comments": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "email": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "phone": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "tag_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_contact_association:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: not_applicable, update: proven}
    "associated_object_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "associated_object_type": {create: proven, drift: accepted, import: proven, remove: not_applicable, update: accepted}
    "contact_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "role_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "status_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "team_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_controller:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "capabilities": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "controller_device_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "controller_device_redundancy_group_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "description": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "external_integration_id": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "location_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "platform_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "role_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "status_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "tag_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "tenant_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_controller_managed_device_group:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "capabilities": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "controller_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "description": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "parent_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "tag_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "tenant_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "weight": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_controller_managed_device_group_radio_profile_assignment:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: not_applicable, rename: not_applicable, update: not_applicable}
    "controller_managed_device_group_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "radio_profile_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
  nautobot_dcim_interface:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "breakout_position": {create: untried, drift: untried, import: untried, remove: untried, update: untried}
    "bridge_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "description": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "device_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "duplex": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "enabled": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "label": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "lag_id": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "mac_address": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "mgmt_only": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "mode": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "module_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "mtu": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "parent_interface_id": {create: untried, drift: untried, import: untried, remove: untried, update: untried}
    "port_type": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "role_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "speed": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "status_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "tag_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "tagged_vlan_ids": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "type": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "untagged_vlan_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "vrf_id": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
  nautobot_dcim_virtual_chassis:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "domain": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "master_id": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "tag_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_device:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "asset_tag": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "comments": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "controller_managed_device_group_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "device_redundancy_group_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "device_redundancy_group_priority": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "device_type_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "face": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "local_config_context_data": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "local_config_context_data_owner_content_type_id": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "local_config_context_data_owner_object_id": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "local_config_context_schema_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "location_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "parent_bay_id": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "platform_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "position": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "primary_ip4_id": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "primary_ip6_id": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "rack_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "role_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "secrets_group_id": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "serial": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "software_image_file_ids": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "software_version_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "status_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "tag_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "tenant_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "vc_position": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "vc_priority": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "virtual_chassis_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_device_bay:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "description": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "device_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "installed_device_id": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "label": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "tag_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_device_bay_template:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "description": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "device_type_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "label": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
  nautobot_device_cluster_assignment:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: not_applicable, rename: not_applicable, update: not_applicable}
    "cluster_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "device_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
  nautobot_device_family:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "description": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "tag_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_device_redundancy_group:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "comments": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "description": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "failover_strategy": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "secrets_group_id": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "status_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "tag_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_device_type:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: not_applicable, update: failed}
    "comments": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "device_family_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "front_image": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "is_full_depth": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "manufacturer_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "model": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "part_number": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "rear_image": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "subdevice_role": {create: proven, drift: untried, import: proven, remove: accepted, update: failed}
    "tag_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "u_height": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_device_type_to_software_image_file:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: not_applicable, rename: not_applicable, update: not_applicable}
    "device_type_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "software_image_file_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
  nautobot_dynamic_group:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "content_type": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "description": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "filter": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "group_type": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "tag_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "tenant_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_dynamic_group_membership:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: not_applicable, rename: not_applicable, update: proven}
    "group_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "operator": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "parent_group_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "weight": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
  nautobot_extra_object_metadata:
    "(object)": {create: failed}
  nautobot_extra_status:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: not_applicable, remove: proven, rename: proven, update: proven}
    "color": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "content_types": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "description": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
  nautobot_front_port:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "description": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "device_id": {create: proven, drift: accepted, import: proven, remove: proven, update: accepted}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "label": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "module_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "rear_port_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "rear_port_position": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "tag_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "type": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
  nautobot_front_port_template:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "description": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "device_type_id": {create: proven, drift: accepted, import: proven, remove: proven, update: accepted}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "label": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "module_type_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "rear_port_position": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "rear_port_template_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "type": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
  nautobot_graphql_query:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: not_applicable, remove: not_applicable, rename: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "owner_content_type": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "owner_object_id": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "query": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
  nautobot_group:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: not_applicable, remove: not_applicable, rename: proven, update: not_applicable}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
  nautobot_health_check_monitor:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "health_check_type": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "interval": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "port": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "retry": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "tag_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "tenant_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "timeout": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_image_attachment:
    "(object)": {create: failed}
  nautobot_interface_redundancy_group:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "description": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "protocol": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "protocol_group_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "secrets_group_id": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "status_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "tag_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "virtual_ip_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_interface_redundancy_group_association:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: not_applicable, rename: not_applicable, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "interface_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "interface_redundancy_group_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "priority": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
  nautobot_interface_template:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "description": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "device_type_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "duplex": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "label": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "mgmt_only": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "module_type_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "port_type": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "speed": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "type": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
  nautobot_interface_vdc_assignment:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: not_applicable, rename: not_applicable, update: not_applicable}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "interface_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "virtual_device_context_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
  nautobot_inventory_item:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "asset_tag": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "description": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "device_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "discovered": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "label": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "manufacturer_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "parent_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "part_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "serial": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "software_image_file_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "software_version_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "tag_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_ip_address:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: not_applicable, update: proven}
    "address": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "description": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "dns_name": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "namespace_id": {create: accepted, drift: not_applicable, import: accepted, remove: accepted, update: accepted}
    "nat_inside_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "parent_id": {create: proven, drift: accepted, import: proven, remove: accepted, update: accepted}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "role_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "status_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "tag_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "tenant_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "type": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_ip_address_range:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "count_as_utilized": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "description": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "end_address": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "is_exclusive": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "namespace_id": {create: accepted, drift: not_applicable, import: accepted, remove: accepted, update: accepted}
    "parent_id": {create: proven, drift: accepted, import: proven, remove: accepted, update: accepted}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "role_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "start_address": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "status_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "tag_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "tenant_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_ipam_ip_address_to_interface:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: not_applicable, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "interface_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "ip_address_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "is_default": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "is_destination": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "is_preferred": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "is_primary": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "is_secondary": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "is_source": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "is_standby": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "vm_interface_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_ipam_service:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "description": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "device_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "ip_address_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "ports": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "protocol": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "tag_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "virtual_machine_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_load_balancer_pool:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "health_check_monitor_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "load_balancing_algorithm": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "tag_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "tenant_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_load_balancer_pool_member:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "health_check_monitor_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "ip_address_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "label": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "load_balancer_pool_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "port": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "ssl_offload": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "status_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "tag_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "tenant_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_load_balancer_pool_member_certificate_profile_assignment:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: not_applicable, rename: not_applicable, update: not_applicable}
    "certificate_profile_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "load_balancer_pool_member_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
  nautobot_location:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "asn": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "comments": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "contact_email": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "contact_name": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "contact_phone": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "description": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "facility": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "latitude": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "location_type_id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "longitude": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "parent_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "physical_address": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "shipping_address": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "status_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "tag_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "tenant_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "time_zone": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_location_type:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "content_types": {create: proven, drift: proven, import: proven, remove: accepted, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "description": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "nestable": {create: proven, drift: proven, import: proven, remove: accepted, update: proven}
    "parent_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
  nautobot_manufacturer:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: not_applicable, remove: proven, rename: proven, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "description": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
  nautobot_metadata_choice:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: not_applicable, remove: proven, rename: not_applicable, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "metadata_type_id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "value": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "weight": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_metadata_type:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "content_types": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "data_type": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "description": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "tag_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_module:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: not_applicable, update: proven}
    "asset_tag": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "location_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "module_type_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "parent_module_bay_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "role_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "serial": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "status_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "tag_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "tenant_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_module_bay:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "description": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "label": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "module_family_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "parent_device_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "parent_module_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "position": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "requires_first_party_modules": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "tag_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_module_bay_template:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "description": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "device_type_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "label": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "module_family_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "module_type_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "position": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "requires_first_party_modules": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_module_family:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: not_applicable, remove: proven, rename: proven, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "description": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
  nautobot_module_type:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: not_applicable, update: proven}
    "comments": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "front_image": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "manufacturer_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "model": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "module_family_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "part_number": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "rear_image": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "tag_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_namespace:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "description": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "location_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "tag_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "tenant_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_note:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: not_applicable, rename: not_applicable, update: proven}
    "assigned_object_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "assigned_object_type": {create: proven, drift: accepted, import: proven, remove: not_applicable, update: accepted}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "note": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "user_id": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
  nautobot_platform:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "description": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "manufacturer_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "napalm_args": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "napalm_driver": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "network_driver": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
  nautobot_power_feed:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "amperage": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "breaker_pole_count": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "breaker_position": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "comments": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "destination_panel_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "max_utilization": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "phase": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "power_panel_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "power_path": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "rack_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "status_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "supply": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "tag_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "type": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "voltage": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_power_outlet:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "description": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "device_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "feed_leg": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "label": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "module_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "power_port_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "tag_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "type": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_power_outlet_template:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "description": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "device_type_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "feed_leg": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "label": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "module_type_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "power_port_template_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "type": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_power_panel:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "breaker_position_count": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "location_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "panel_type": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "power_path": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "rack_group_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "tag_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_power_port:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "allocated_draw": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "description": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "device_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "label": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "maximum_draw": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "module_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "power_factor": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "tag_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "type": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_power_port_template:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "allocated_draw": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "description": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "device_type_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "label": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "maximum_draw": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "module_type_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "power_factor": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "type": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_prefix:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: not_applicable, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "date_allocated": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "description": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "location_id": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "namespace_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "parent_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "prefix": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "rir_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "role_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "status_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "tag_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "tenant_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "type": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "vlan_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_prefix_location_assignment:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: not_applicable, rename: not_applicable, update: not_applicable}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "location_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "prefix_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
  nautobot_rack:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "asset_tag": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "comments": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "desc_units": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "facility_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "location_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "outer_depth": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "outer_unit": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "outer_width": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "rack_group_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "role_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "serial": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "status_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "tag_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "tenant_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "type": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "u_height": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "width": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_rack_group:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "description": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "location_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "parent_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
  nautobot_rack_reservation:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: not_applicable, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "description": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "rack_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "tag_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "tenant_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "units": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "user_id": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
  nautobot_radio_profile:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "allowed_channel_list": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "channel_width": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "frequency": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "regulatory_domain": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "rx_power_min": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "supported_data_rate_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "tag_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "tx_power_max": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "tx_power_min": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_rear_port:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "description": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "device_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "label": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "module_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "positions": {create: proven, drift: proven, import: proven, remove: accepted, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "tag_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "type": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
  nautobot_rear_port_template:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "description": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "device_type_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "label": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "module_type_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "positions": {create: proven, drift: proven, import: proven, remove: accepted, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "type": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
  nautobot_rir:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: not_applicable, remove: proven, rename: proven, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "description": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "is_private": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
  nautobot_role:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: not_applicable, remove: proven, rename: proven, update: proven}
    "color": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "content_types": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "description": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "weight": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_route_target:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "description": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "tag_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "tenant_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_saved_view:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: not_applicable, remove: proven, rename: proven, update: failed}
    "config": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "is_global_default": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "is_shared": {create: proven, drift: proven, import: proven, remove: proven, update: failed}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "view": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
  nautobot_software_image_file:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "default_image": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "download_url": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "external_integration_id": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "hashing_algorithm": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "image_file_checksum": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "image_file_name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "image_file_size": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "software_version_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "status_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "tag_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_software_version:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "alias": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "documentation_url": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "end_of_support_date": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "long_term_support": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "platform_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "pre_release": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "release_date": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "status_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "tag_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "version": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
  nautobot_static_group_association:
    "(object)": {create: failed}
  nautobot_supported_data_rate:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: not_applicable, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "mcs_index": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "rate": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "standard": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "tag_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_tag:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: not_applicable, remove: proven, rename: proven, update: proven}
    "color": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "content_types": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "description": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
  nautobot_team:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "address": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "comments": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "contact_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "email": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "phone": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "tag_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_tenancy_tenant:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "comments": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "description": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "tag_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "tenant_group_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_tenancy_tenant_group:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "description": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "parent_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
  nautobot_user_permission:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "actions": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "constraints": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "description": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "enabled": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "group_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "object_types": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "user_ids": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
  nautobot_virtual_device_context:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "controller_managed_device_group_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "description": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "device_id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "identifier": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "primary_ip4_id": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "primary_ip6_id": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "role_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "status_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "tag_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "tenant_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_virtual_machine:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "cluster_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "comments": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "disk": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "local_config_context_data": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "local_config_context_data_owner_content_type_id": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "local_config_context_data_owner_object_id": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "local_config_context_schema_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "memory": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "platform_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "primary_ip4_id": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "primary_ip6_id": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "role_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "software_image_file_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "software_version_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "status_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "tag_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "tenant_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "vcpus": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_virtual_server:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "cloud_service_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "device_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "device_redundancy_group_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "enabled": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "health_check_monitor_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "load_balancer_pool_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "load_balancer_type": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "port": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "protocol": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "source_nat_pool_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "source_nat_type": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "ssl_offload": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "tag_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "tenant_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "vip_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "virtual_chassis_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_virtual_server_certificate_profile_assignment:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: not_applicable, rename: not_applicable, update: not_applicable}
    "certificate_profile_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "virtual_server_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
  nautobot_virtualization_interface:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "bridge_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "description": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "enabled": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "mac_address": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "mode": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "mtu": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "parent_interface_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "role_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "status_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "tag_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "tagged_vlan_ids": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "untagged_vlan_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "virtual_machine_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "vrf_id": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
  nautobot_vlan:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "description": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "location_id": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "role_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "status_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "tag_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "tenant_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "vid": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "vlan_group_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_vlan_group:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "description": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "location_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "range": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "tag_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_vlan_location_assignment:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: not_applicable, rename: not_applicable, update: not_applicable}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "location_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "vlan_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
  nautobot_vpn:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "description": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "extra_attributes": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "role_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "service_type": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "status_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "tag_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "tenant_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "vpn_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "vpn_profile_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_vpn_phase_1_policy:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "aggressive_mode": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "authentication_method": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "description": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "dh_group": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "encryption_algorithm": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "ike_version": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "integrity_algorithm": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "lifetime_kb": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "lifetime_seconds": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "tag_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "tenant_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_vpn_phase_2_policy:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "description": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "encryption_algorithm": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "integrity_algorithm": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "lifetime": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "pfs_group": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "tag_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "tenant_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_vpn_profile:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "description": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "extra_options": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "keepalive_enabled": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "keepalive_interval": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "keepalive_retries": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "nat_traversal": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "role_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "secrets_group_id": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "tag_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "tenant_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_vpn_profile_phase_1_policy_assignment:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: not_applicable, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "vpn_phase1_policy_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "vpn_profile_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "weight": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_vpn_profile_phase_2_policy_assignment:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: not_applicable, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "vpn_phase2_policy_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "vpn_profile_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "weight": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_vpn_termination:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: not_applicable, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "interface_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "tag_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "vlan_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "vm_interface_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "vpn_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
  nautobot_vpn_tunnel:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "description": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "encapsulation": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "endpoint_a_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "endpoint_z_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "role_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "secrets_group_id": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "status_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "tag_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "tenant_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "tunnel_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "vpn_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "vpn_profile_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_vpn_tunnel_endpoint:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: failed, remove: proven, rename: not_applicable, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "device_id": {create: proven, drift: proven, import: proven, remove: proven, update: failed}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "protected_prefix_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "protected_prefixes_dg_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "role_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "source_fqdn": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "source_interface_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "source_ipaddress_id": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "tag_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "tenant_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "tunnel_interface_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "vpn_profile_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_vrf:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "description": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "export_target_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "import_target_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "namespace_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "rd": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "status_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "tag_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "tenant_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_vrf_device_assignment:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "device_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "rd": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "virtual_device_context_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "virtual_machine_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "vrf_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
  nautobot_vrf_prefix_assignment:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: not_applicable, rename: not_applicable, update: not_applicable}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "prefix_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "vrf_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
  nautobot_wireless_controller_managed_device_group_network_assignment:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: not_applicable, update: not_applicable}
    "controller_managed_device_group_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "vlan_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "wireless_network_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
  nautobot_wireless_network:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "authentication": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "custom_fields": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "description": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "enabled": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "hidden": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "mode": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "secrets_group_id": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "ssid": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "tag_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "tenant_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
digests:
  nautobot_cable: {requests: "5b7ccc7319e3", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_cable_to_termination: {requests: "c0d6c4413ce3", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_cable_type: {requests: "e32d5d531b31", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_certificate_profile: {requests: "1c6b85200c30", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_circuit: {requests: "ae0074fc92a6", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_circuit_provider: {requests: "b757b6de76b8", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_circuit_provider_network: {requests: "d820f175316a", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_circuit_termination: {requests: "cc71751ba11e", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_circuit_type: {requests: "3e97e484051f", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_cloud_account: {requests: "60fa26ebfb1b", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_cloud_network: {requests: "b1d9aaaa5723", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_cloud_network_prefix_assignment: {requests: "9da90cd237c2", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_cloud_resource_type: {requests: "7bd9632c74fe", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_cloud_service: {requests: "b8f7c3f6999b", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_cloud_service_network_assignment: {requests: "4288fead140c", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_cluster: {requests: "e7cb33d96353", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_cluster_group: {requests: "38207443f741", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_cluster_type: {requests: "d97e0e7c7856", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_config_context: {requests: "63740ae8d155", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_config_context_schema: {requests: "23435b00e075", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_console_port: {requests: "cceeb323ae16", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_console_port_template: {requests: "6c089e0e3a0a", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_console_server_port: {requests: "6f140e04640a", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_console_server_port_template: {requests: "c7fbaf00492d", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_contact: {requests: "43122d7655da", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_contact_association: {requests: "5a71383a529f", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_controller: {requests: "868b44b0476a", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_controller_managed_device_group: {requests: "206cbe156d9d", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_controller_managed_device_group_radio_profile_assignment: {requests: "0da2a6fb1edc", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_dcim_interface: {requests: "29d8b4b2d811", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_dcim_virtual_chassis: {requests: "f46d0b225d90", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_device: {requests: "96356c17562d", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_device_bay: {requests: "0e5c71a0e3dc", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_device_bay_template: {requests: "0239f372e250", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_device_cluster_assignment: {requests: "4d12fef7555b", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_device_family: {requests: "e52ce3af85a4", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_device_redundancy_group: {requests: "7bdda3332004", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_device_type: {requests: "7285479e33a1", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_device_type_to_software_image_file: {requests: "23029296fd15", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_dynamic_group: {requests: "d31b73145998", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_dynamic_group_membership: {requests: "40a928b98618", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_extra_object_metadata: {requests: "152075cc4811", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_extra_status: {requests: "f1863ab2db0c", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_front_port: {requests: "37b05ded6dd2", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_front_port_template: {requests: "27d508edd7d5", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_graphql_query: {requests: "244c4e769dc7", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_group: {requests: "ba72dccdab50", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_health_check_monitor: {requests: "75aeb255befc", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_image_attachment: {requests: "ec1f3f0ece71", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_interface_redundancy_group: {requests: "1b09ef2f8433", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_interface_redundancy_group_association: {requests: "689400c894bf", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_interface_template: {requests: "a89c3a4f277a", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_interface_vdc_assignment: {requests: "e884d305c191", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_inventory_item: {requests: "67ffb6f0d9f2", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_ip_address: {requests: "470ef769982c", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_ip_address_range: {requests: "6bf438462e38", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_ipam_ip_address_to_interface: {requests: "4cf21cc7086a", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_ipam_service: {requests: "f2ca41b73300", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_load_balancer_pool: {requests: "65be09c1ede1", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_load_balancer_pool_member: {requests: "397e290c954c", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_load_balancer_pool_member_certificate_profile_assignment: {requests: "6206ee6e5e78", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_location: {requests: "de9c0740ee2e", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_location_type: {requests: "dff6c2ab2f85", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_manufacturer: {requests: "fa1a228e2d66", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_metadata_choice: {requests: "d4e84b1e346b", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_metadata_type: {requests: "a1df61437b45", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_module: {requests: "873ef4e810b1", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_module_bay: {requests: "0ba6ee840a39", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_module_bay_template: {requests: "911b4d9415fb", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_module_family: {requests: "a2be9c1853a7", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_module_type: {requests: "3afb75418d5a", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_namespace: {requests: "56c27aa18638", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_note: {requests: "be91d2c5433f", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_platform: {requests: "da3e558e844a", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_power_feed: {requests: "cf26e531e944", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_power_outlet: {requests: "7d73c5bd0434", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_power_outlet_template: {requests: "3c49c3ba0736", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_power_panel: {requests: "81d311dd4c5b", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_power_port: {requests: "90dae501db55", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_power_port_template: {requests: "db464249b608", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_prefix: {requests: "83f49fb8f8bb", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_prefix_location_assignment: {requests: "ca2a99117ded", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_rack: {requests: "0b4240ffe254", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_rack_group: {requests: "86aeaa65f67c", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_rack_reservation: {requests: "dd291b6a521e", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_radio_profile: {requests: "2bec1b13f549", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_rear_port: {requests: "0a4288aeb18c", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_rear_port_template: {requests: "fd4397c46b91", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_rir: {requests: "d4d6e8f6daed", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_role: {requests: "55ec0edc55d3", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_route_target: {requests: "d7bb0505409f", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_saved_view: {requests: "f4a1983ca7ef", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_software_image_file: {requests: "2b79f70dbeaf", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_software_version: {requests: "30df35d4bdf0", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_static_group_association: {requests: "f73e39fafb74", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_supported_data_rate: {requests: "da6861f148b3", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_tag: {requests: "7b34ff3f90b5", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_team: {requests: "b6e9c96c249f", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_tenancy_tenant: {requests: "9c5e13936b47", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_tenancy_tenant_group: {requests: "99b1c883dea7", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_user_permission: {requests: "00b71c57641e", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_virtual_device_context: {requests: "3a130239143a", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_virtual_machine: {requests: "efe0eb54ef1f", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_virtual_server: {requests: "3eab7aa75a80", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_virtual_server_certificate_profile_assignment: {requests: "a65df915cc99", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_virtualization_interface: {requests: "2c586785d3bd", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_vlan: {requests: "efe4a999b280", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_vlan_group: {requests: "225195aa4ff3", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_vlan_location_assignment: {requests: "4ab36d0dc3b9", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_vpn: {requests: "e7f9b59c54d4", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_vpn_phase_1_policy: {requests: "ca398b2dca69", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_vpn_phase_2_policy: {requests: "840c8afba91d", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_vpn_profile: {requests: "3e0ad7cd9763", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_vpn_profile_phase_1_policy_assignment: {requests: "432d1e826ee2", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_vpn_profile_phase_2_policy_assignment: {requests: "85a01cde0311", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_vpn_termination: {requests: "f0bdaf94a442", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_vpn_tunnel: {requests: "1889d34fe7c6", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_vpn_tunnel_endpoint: {requests: "74e7b594bb20", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_vrf: {requests: "68684e6f8a8b", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_vrf_device_assignment: {requests: "76f66cb62795", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_vrf_prefix_assignment: {requests: "740713def4c5", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_wireless_controller_managed_device_group_network_assignment: {requests: "f8cfaa4cfa6a", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
  nautobot_wireless_network: {requests: "7e27020fa14c", authentication: "4e81eb35ab05", base_path: "69a641e9f97e"}
