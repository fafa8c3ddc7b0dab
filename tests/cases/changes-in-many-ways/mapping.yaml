resources:
  pool:
    at: /pools
    then: [{call: setDepth}]
    attributes:
      note: {clear: send_empty}
