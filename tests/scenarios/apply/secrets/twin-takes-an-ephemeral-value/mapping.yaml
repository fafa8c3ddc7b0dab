version: 7
rules:
  - {match: "*:**", write_only: twin}
resources:
  crate:
    relations:
      - {jq: ".least < .most", message: least must be below most}
      - {jq: '.mode != "tls" or .certificate != null', message: TLS needs a certificate, at: certificate}
    attributes:
      ports: {validate: {jq: ".from < .to", message: a range must end after it begins}}
      spare: {validate: {jq: ". > $plan.most", message: spare must exceed most}}
