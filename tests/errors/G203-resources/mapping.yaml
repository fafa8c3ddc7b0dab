version: 7
resources:
  well:
    at: /wells
    read: {list: GET /wells, call: "GET /wells/{wellId}"}
    delete: {query: {force: "true"}}
    on_destroy: forget
    skip: [update]
    update: {body: full}
    wait: {field: state, done: [open], fail: [dry, open]}
    list: {pagination: {page: page, size: page}}
