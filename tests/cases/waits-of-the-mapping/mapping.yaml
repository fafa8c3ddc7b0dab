defaults:
  timeouts: {create: 30m, read: 5m}
resources:
  well:
    at: /wells
    wait:
      - {after: [create, update, delete], field: work.phase, done: [dug], fail: [collapsed], message: work.trouble, every: 10s, delay: 500ms}
      - operation: {url: "/jobs/{job.id}", field: job.status, done: [success], fail: [error], error: job.error}
    timeouts: {create: 1h30m}
    consistency: {read_retry: 1m, reads_alike: 3}
