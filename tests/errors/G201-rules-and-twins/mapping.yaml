version: 7
resources:
  crate:
    relations:
      - {jq: ".lest <= .most", message: misspelled}
      - {jq: ".least - .most", message: no condition}
      - {jq: ".id != null", message: no argument}
      - {jq: ".ports.from > 0", message: no element}
      - {jq: ".name | length < .most", message: no parentheses}
    attributes:
      least: {validate: {jq: ".least <= .most", message: no sibling}}
      mode: {rename: password_wo}
      password: {write_only: twin}
      smtp: {write_only: twin}
