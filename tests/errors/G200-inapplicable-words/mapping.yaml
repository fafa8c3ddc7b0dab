version: 7
ignore: [bed]
resources:
  tap:
    element: {of: "GET /beds/{bed}", write: "PUT /beds/{bed}", at: taps, key: name}
    etag: never
    attributes: {flow: {from: state, to: litres}}
  helper:
    at: /beds/{bed}/helpers
    wait: {field: role, done: [ready]}
    soft_delete: role
