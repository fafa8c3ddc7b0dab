resources:
  bed:
    at: /beds
    attributes:
      gates.hint: {read: never}
