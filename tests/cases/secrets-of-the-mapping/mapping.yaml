resources:
  pool:
    attributes:
      site_id: {rename: site}
      gate_code: {sensitive: true}
      noise: {ignore: true}
      guard: {rename: keeper}
      guard.pin: {sensitive: true}
