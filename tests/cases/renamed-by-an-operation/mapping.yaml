generate: {data_sources: none}
resources:
  shed:
    then: [{when: update, call: "POST /sheds/{name}", body: [name]}]
    wait: {operation: {url: operation, field: status, done: [done], fail: [failed], message: why}, every: 1ms}
    parameters: [plot]
    attributes: {plot: {required: true, replace: true}}
