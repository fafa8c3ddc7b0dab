version: 7
resources:
  well:
    at: /wells
    id: header:X-Well
    wait:
      - {after: [create], operation: {url: "/jobs/{job}", field: phase, done: [over]}}
      - {after: [update], operation: {url: "/works/{id}"}}
