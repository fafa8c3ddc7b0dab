generate: {data_sources: listed}
resources:
  bed:
    create: {wrap: payload, unwrap: /inner/found}
    read: {unwrap: /inner/found}
    update: {call: "PUT /beds/{bedId}", unwrap: /inner/found}
  shed:
    read: {unwrap: /inner/found}
