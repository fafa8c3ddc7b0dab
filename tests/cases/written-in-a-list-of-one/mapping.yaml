generate: {resources: listed, data_sources: none}
resources:
  row:
    create: &write {call: "PATCH /beds/{bed}", wrap: /rows/0, body: full}
    read: {list: "GET /beds/{bed}", where: {crop: crop, side: side}}
    update: *write
    delete: {call: "PATCH /beds/{bed}", body: {rows: [{crop: "{crop}", side: "{side}", plants: 0}]}}
