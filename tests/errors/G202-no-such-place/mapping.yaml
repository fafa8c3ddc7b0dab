version: 7
resources:
  well:
    at: /wells
    id: /no/such
    soft_delete: {field: state, values: [filled]}
    list: {unwrap: meta}
    wait: {operation: {url: links.self}}
