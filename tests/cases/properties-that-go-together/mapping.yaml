resources:
  lamp:
    attributes:
      to: {rename: till}
      fancy: {ignore: true}
      phone: {required: true}
