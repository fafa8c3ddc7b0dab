provider:
  auth:
    both: {scheme: oauth, client_in: body}
    plain: {scheme: oauth, flow: client_credentials, scopes: []}
    renewed: {scheme: oauth, flow: refresh_token}
ignore: [GET /audit]
