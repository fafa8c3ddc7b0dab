overlay: 1.0.0
info: {title: What PowerDNS does otherwise than its document says, version: "1"}
actions:
  - target: $.paths['/servers/{server_id}/autoprimaries'].get.responses['200'].schema
    remove: true
  - target: $.paths['/servers/{server_id}/autoprimaries'].get.responses['200']
    update: {schema: {type: array, items: {$ref: "#/definitions/Autoprimary"}}}
  - target: $.definitions.Zone.properties['id','type','url','serial','notified_serial','edited_serial']
    update: {readOnly: true}
  - target: $.definitions.Cryptokey.properties['id','type','dnskey','ds','cds']
    update: {readOnly: true}
