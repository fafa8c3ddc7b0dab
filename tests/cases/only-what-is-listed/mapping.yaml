generate: {resources: listed, data_sources: listed}
resources:
  lamp: /lamps
