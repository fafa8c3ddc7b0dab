resources:
  bed: {unwrap: data, undocumented: true}
  pot:
    create: {wrap: pot, undocumented: true}
    read: {unwrap: /result/pot, undocumented: true}
    list: {unwrap: /result/items, undocumented: true, pagination: {total: meta.count}}
