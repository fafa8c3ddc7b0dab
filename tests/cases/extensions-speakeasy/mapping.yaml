extensions: [x-speakeasy]
resources:
  meadow:
    attributes:
      plot: {required: true}
