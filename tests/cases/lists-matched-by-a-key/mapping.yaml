extensions: [x-kubernetes]
resources:
  lamp:
    attributes:
      kept: {order: keep}
