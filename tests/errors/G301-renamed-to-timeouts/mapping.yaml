version: 7
resources:
  lamp:
    timeouts: {create: 5m}
    attributes:
      watts: {rename: timeouts}
