# Written by `gen test --live --record`. A run fails if a check is worse.
format: 1
resources:
  nautobot_cloud_service:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "cloud_account_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "cloud_resource_type_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "custom_fields": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "description": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "extra_config": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "tag_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_cluster:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "cluster_group_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "cluster_type_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "comments": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "custom_fields": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "location_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "tag_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "tenant_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_controller_managed_device_group_radio_profile_assignment:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: not_applicable, rename: not_applicable, update: not_applicable}
    "controller_managed_device_group_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "radio_profile_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
  nautobot_dynamic_group_membership:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: not_applicable, rename: not_applicable, update: proven}
    "group_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "operator": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "parent_group_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "weight": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
  nautobot_inventory_item:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "asset_tag": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "custom_fields": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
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
    "software_image_file_ids": {create: untried, drift: not_applicable, import: untried, remove: untried, update: untried}
    "software_version_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "tag_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_metadata_choice:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: not_applicable, remove: proven, rename: not_applicable, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "metadata_type_id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "value": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "weight": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_metadata_type:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "content_types": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "custom_fields": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "data_type": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "description": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "tag_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_module_type:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: not_applicable, update: proven}
    "comments": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "custom_fields": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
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
    "custom_fields": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "description": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "location_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "tag_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "tenant_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_platform:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "custom_fields": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "description": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "manufacturer_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "napalm_args": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "napalm_driver": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "network_driver": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
  nautobot_power_outlet_template:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "custom_fields": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "description": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "device_type_id": {create: proven, drift: proven, import: proven, remove: accepted, update: proven}
    "feed_leg": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "label": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "module_type_id": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "power_port_template_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "type": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_power_port_template:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "allocated_draw": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "custom_fields": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "description": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "device_type_id": {create: proven, drift: proven, import: proven, remove: accepted, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "label": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "maximum_draw": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "module_type_id": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "power_factor": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "type": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_rack:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "asset_tag": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "comments": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "custom_fields": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "desc_units": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "facility_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "location_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "outer_depth": {create: untried, drift: untried, import: untried, remove: untried, update: untried}
    "outer_unit": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "outer_width": {create: untried, drift: untried, import: untried, remove: untried, update: untried}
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
  nautobot_software_version:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "alias": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "custom_fields": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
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
  nautobot_user_permission:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "actions": {create: proven, drift: untried, import: proven, remove: not_applicable, update: untried}
    "constraints": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "description": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "enabled": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "group_ids": {create: untried, drift: not_applicable, import: untried, remove: untried, update: untried}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "object_types": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "user_ids": {create: untried, drift: untried, import: untried, remove: untried, update: untried}
  nautobot_vlan_group:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "custom_fields": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "description": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "location_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "name": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "range": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "relationships": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
    "tag_ids": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
  nautobot_vpn_phase_1_policy:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: proven, update: proven}
    "aggressive_mode": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "authentication_method": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "custom_fields": {create: accepted, drift: accepted, import: accepted, remove: accepted, update: accepted}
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
  nautobot_wireless_controller_managed_device_group_network_assignment:
    "(object)": {create: proven, data_source: proven, destroy: proven, disappears: proven, drift: proven, import: proven, list: proven, plan: proven, reference: proven, remove: proven, rename: not_applicable, update: not_applicable}
    "controller_managed_device_group_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
    "id": {create: proven, drift: not_applicable, import: proven, remove: not_applicable, update: not_applicable}
    "vlan_id": {create: proven, drift: proven, import: proven, remove: proven, update: proven}
    "wireless_network_id": {create: proven, drift: proven, import: proven, remove: not_applicable, update: proven}
