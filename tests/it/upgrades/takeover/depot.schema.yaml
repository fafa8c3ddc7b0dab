# In the format of `terraform providers schema -json`. The door is a resource of the plugin framework.
format_version: "1.0"
provider_schemas:
  registry.terraform.io/acme/depot:
    provider:
      version: 0
      block: {attributes: {region: &optional {type: string, optional: true}, proxy: *optional}}
    resource_schemas:
      depot_crate:
        version: 2
        block:
          attributes:
            id: &id {type: string, optional: true, computed: true}
            crate_id: {type: number, computed: true}
            site: &required {type: string, required: true}
            label: *required
            tags: {type: [list, string], optional: true}
            shelf_life_seconds: {type: number, optional: true}
            finish: {type: string, optional: true, description: Defaults to `raw`.}
            weight: {type: string, optional: true, computed: true}
            manifest_json: *optional
            seal: {type: string, optional: true, sensitive: true}
            hint: {type: string, optional: true, description: A note that the driver reads before unloading it.}
            cooling_target: {type: number, optional: true}
            force_destroy: {type: bool, optional: true}
          block_types:
            strap: {nesting_mode: set, block: {attributes: {length: {type: number, required: true}}}}
            timeouts: {nesting_mode: single, block: {attributes: {create: *optional}}}
      depot_robot: &robot
        version: 0
        block:
          attributes: {id: *id, speed: {type: number, optional: true}}
          block_types:
            metadata:
              nesting_mode: list
              min_items: 1
              max_items: 1
              block:
                attributes:
                  name: *required
                  zone: {type: string, optional: true, description: Defaults to `north`.}
                  revision: &computed {type: string, computed: true}
      depot_robot_v1: *robot
      depot_door:
        version: 0
        block:
          attributes:
            id: *computed
            title: *required
            width: {type: number, optional: true}
            lock:
              optional: true
              nested_type:
                nesting_mode: single
                attributes: {pin: {type: string, optional: true, sensitive: true}, tries: {type: number, optional: true, computed: true}}
      depot_zone_robot: {version: 0, block: {attributes: {id: *id, zone: *required, speed: *required, shift: *required}}}
      depot_invoice: {version: 0, block: {attributes: {id: *id, amount: *required}}}
    data_source_schemas:
      depot_weather: {version: 0, block: {attributes: {sky: *computed}}}
