defaults: {unwrap: data, undocumented: true}
resources:
  mount: &mounted {gone: [400], attributes: {options: {default: server}}}
  auth: *mounted
