fixtures: ["*"]
rules:
  - {match: "*:{custom_fields,relationships,front_image,rear_image}", skip: it needs a definition or an upload that the provider lacks}
  - {match: "*:{content_types,object_types}", values: [[dcim.device, dcim.rack], [dcim.device]]}
  - {match: "tag:content_types", values: [[cloud.cloudservice, virtualization.cluster, dcim.inventoryitem, extras.metadatatype, dcim.moduletype, ipam.namespace, dcim.rack, dcim.softwareversion, ipam.vlangroup, vpn.vpnphase1policy]]}
  - {match: "location_type:content_types", always: true, values: [[dcim.device, dcim.rack, dcim.rackgroup, dcim.controller, virtualization.cluster, ipam.namespace, ipam.vlangroup]]}
  - {match: "cloud_resource_type:content_types", values: [[cloud.cloudservice]]}
  - {match: "*:status_id", lookup: extra_status, values: [{name: Active}, {name: Deprecated}]}
  - {match: "software_version:status_id", lookup: extra_status, values: [{name: Active}, {name: End-of-Life}]}
  - {match: "dynamic_group:content_type", values: [dcim.device]}
  - {match: "cloud_*:*provider*", reference: manufacturer}
  - {match: "power_*_template:device_type_id", always: true, accept: {remove: a template needs a device type or a module type}}
  - {match: "power_*_template:module_type_id", skip: it excludes the device type}
  - {match: "*:{part_id,facility_id,range}", values: ["1-10", "1-20"]}
  - {match: "*:power_factor", values: ["0.50", "0.75"]}
  - {match: "metadata_type:data_type", values: [select, multi-select]}
