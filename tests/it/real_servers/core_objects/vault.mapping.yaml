defaults: {unwrap: data, undocumented: true}
resources:
  mount: &mounted {gone: [400], attributes: {options: {default: server}}}
  auth: *mounted
  data: {attributes: {metadata: {volatile: true}}}
rules:
  - {match: "auth_app_role:{token_explicit_max_ttl,token_max_ttl,token_period,token_type}", default: server}
