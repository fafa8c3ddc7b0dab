version: 7
resources:
  bed:
    create: {wrap: paylod}
    read: {unwrap: /inner/find}
    update: {unwrap: iner}
