version: 7
provider:
  http: {rate_limit: 10 per second, concurrency: 0}
resources:
  lamp: {at: /lamps, lock: "lamps/{name"}
