version: 7
resources:
  well:
    at: /wells
    create: {mask: fields, gone: [404]}
    read: {pagination: none}
    update: {list: GET /wells}
    then: [{call: dig, where: {id: id}}]
