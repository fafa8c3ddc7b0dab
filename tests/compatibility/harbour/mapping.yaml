version: 2
provider:
  name: harbour
  hooks: [before_request]
generate: {docs: false, data_sources: none}
resources:
  berth:
    etag: required
    attributes:
      pin: {write_only: true, version: pin_version}
      seal: {replace: true}
  crane:
    derived: {path: "cranes/{id}"}
    timeouts: {block: true, create: 5m}
    takes_over: framework
    attributes:
      boom: {block: list}
      boom.hoists: {rename: hoist, block: list}
      shifts: {rename: shift, block: set}
      owner: {block: single}
    hooks: [before_read, encode.name, decode.name, validate.boom.hoist.tonnes, plan.boom.paint]
  tug:
    wait:
      after: [create, update]
      every: 100ms
      operation: {url: "header:Operation-Location", field: status, done: [done]}
  settings: /settings
