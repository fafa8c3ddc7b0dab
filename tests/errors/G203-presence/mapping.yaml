version: 7
resources:
  well:
    at: /wells
    attributes:
      depth: {default: 3, clear: send_null}
      name: {required: true, default: Deep}
      ring: {write_only: true, replace: true}
      state: {computed: true, default: open}
