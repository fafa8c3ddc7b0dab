version: 1
provider: {name: depot}
generate: {docs: false}
resources:
  locker:
    etag: required
    attributes:
      pin: {write_only: true, version: pin_version}
      seal: {replace: true}
  van:
    wait:
      after: [create]
      every: 100ms
      operation: {url: "header:Operation-Location", field: status, done: [done]}
  label:
    hooks: [plan, before_create, before_read, after_read, after_delete, encode.text, decode.text]
  settings: /settings
