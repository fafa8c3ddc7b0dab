version: 7
resources:
  well:
    at: /wells
    wait: {field: work.phas, done: [dug], message: work.troubles}
