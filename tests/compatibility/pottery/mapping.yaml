version: 7
provider:
  name: pottery
  registry: example.com/test/pottery
generate: {docs: false}
resources:
  glaze:
    at: /glazes
    attributes:
      colour: {description: The colour after firing.}
      name:
        replace: true  # live: an update of it returns 400, and a create takes it
  kiln:
    at: /kilns
    wait: {after: [create, update], every: 100ms, operation: {url: "/jobs/{job_id}", field: state, done: [done], fail: [failed], result: kiln_id}}
    timeouts: {create: 3s, update: 3s}
