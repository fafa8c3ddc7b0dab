resources:
  bed:
    attributes:
      anything: {type: string}
