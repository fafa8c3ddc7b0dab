version: 7
resources:
  well:
    at: /wells
    id: "header:"
    data_sources: {one: {by: [id, id]}}
    wait: {operation: {url: "https://other.example/jobs"}}
    list: {pagination: {page: page, size: {limit: 0}}}
    delete: {cookies: {mode: "a;b"}}
