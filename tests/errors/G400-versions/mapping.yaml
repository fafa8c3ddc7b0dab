version: 7
resources:
  lamp:
    attributes:
      parts.key: {write_only: true, version: key_version}
      watts: {version: watts_version}
      code: {write_only: true, version: name}
