version: 7
resources:
  storage: /storage
