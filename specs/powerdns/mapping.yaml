# Settings that the document cannot express.
version: 7
provider:
  name: powerdns
resources:
  zone:
    at: /servers/{server_id}/zones
  tsigkey: /servers/{server_id}/tsigkeys
