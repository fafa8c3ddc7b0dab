provider: {name: garden}
resources:
  deer:
    at: /deers
    list:
      call: POST /deers/search
      body: {kind: deer}
      pagination: {cursor: body:page.after, next: next, size: {"body:page.size": 50}}
