version: 7
resources:
  well:
    at: /wells
    wait:
      - {after: [create], field: depth}
      - {after: [read, create], field: depth, done: [1]}
      - {operation: {field: status, done: [ok]}}
      - {operation: {url: header:Location, field: status}}
      - {field: depth, done: [3], every: 5, delay: 1 minute}
    timeouts: {create: 90, update: 100ms}
    consistency: {read_retry: 30s, reads_alike: 0}
