version: 7
resources:
  lamp:
    attributes:
      code: {write_only: true, version: Code-Version}
      rooms: {own: some}
