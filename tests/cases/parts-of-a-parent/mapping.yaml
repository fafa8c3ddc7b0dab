ignore: [bed]
resources:
  label:
    element: {of: "GET /beds/{bed}", write: "PATCH /beds/{bed}", at: labels, key: name}
  tap:
    element: {of: "GET /beds/{bed}", write: "PUT /beds/{bed}", at: taps, key: name}
    wait: {field: state, done: [open], every: 1ms}
    timeouts: {create: 1m}
    protect: true
  helper:
    at: /beds/{bed}/helpers
    wait:
      - {after: [create], operation: {url: "/jobs/{job}", field: state, done: [done]}, every: 1ms}
      - {after: [delete], every: 1ms}
    timeouts: {create: 1m}
    gone: [400]
    on_conflict: error
    protect: true
