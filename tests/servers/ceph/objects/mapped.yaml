version: 7
provider: {name: ceph}
resources:
  cluster_conf:
    create: {call: POST /api/cluster_conf, body: {name: "{name}", value: [{section: "{section}", value: "{value}"}]}}
    update: {call: POST /api/cluster_conf, body: {name: "{name}", value: [{section: "{section}", value: "{value}"}]}}
    gone: [404, {status: 200, body: {value: null}}]
    attributes:
      section: {from: value.0.section}
      value: {from: value.0.value}
  crush_rule:
    attributes:
      failure_domain: {from: steps.1.type}
      name: {from: rule_name}
      root: {from: steps.0.item_name}
  erasure_code_profile:
    attributes:
      k: {undocumented: true, type: integer}
      m: {undocumented: true, type: integer}
  role:
    attributes:
      scopes_permissions: {type: map(set(string))}
      system: {undocumented: true, type: bool, computed: true}  # a PUT with it gets a 500
  user:
    attributes:
      roles: {type: set(string)}
      last_update: {undocumented: true, type: integer, computed: true, from: lastUpdate}  # the same
