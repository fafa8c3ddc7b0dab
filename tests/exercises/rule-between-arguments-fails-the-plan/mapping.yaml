version: 7
resources:
  crate:
    relations:
      - {jq: ".least <= .most", message: least must not exceed most}
