version: 7
resources:
  well:
    at: /wells
    list:
      query: {page: "1"}
      pagination: {page: page, total: meta, more: meta.total, size: {limit: 5000}}
