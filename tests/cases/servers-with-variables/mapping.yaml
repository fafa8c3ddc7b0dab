provider:
  server:
    variables: {port: 8443, region: {env: REGION}}
