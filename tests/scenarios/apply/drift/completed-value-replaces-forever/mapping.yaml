resources:
  widget:
    attributes:
      shelf: {equal: similar}
