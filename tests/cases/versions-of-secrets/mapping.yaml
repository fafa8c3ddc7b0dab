resources:
  door:
    attributes:
      pin: {write_only: true, version: pin_version}
      seed: {write_only: true, version: seed_version}
      lock: {rename: bolt}
      lock.code: {write_only: true, version: code_version, rename: combination}
