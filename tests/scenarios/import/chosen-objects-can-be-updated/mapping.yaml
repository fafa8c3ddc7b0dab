provider: {default_values: [metadata.labels]}
