parameters: [notify]
resources:
  bed:
    at: /beds
    parameters: [compost]
