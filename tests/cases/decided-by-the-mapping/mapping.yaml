resources:
  bed:
    at: /beds
    attributes:
      place: {replace: true}
      tags: {order: ignore}
      rows: {order: {key: plant}}
      remark: {rename: note, optional: true}
      pin: {write_only: true, sensitive: true, optional: true}
      grown: {computed: true, volatile: true}
