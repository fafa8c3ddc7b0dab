version: 7
provider:
  name: pdns
  http: {concurrency: 1}
  parameters: {server_id: PDNS_SERVER_ID}
generate: {resources: listed, data_sources: none}
# The server fills in many values, which an import would find.
defaults: {server_defaults: all_optional}
overlays: [overlay.yaml]
resources:
  zone:
    at: /servers/{server_id}/zones
    update: {call: "PUT /servers/{server_id}/zones/{zone_id}", body: changed}
    attributes:
      name: {required: true, replace: true, equal: case_insensitive}
      nameservers: {read: never, replace: true}
      zone: {read: never, replace: true}
      rrsets: {ignore: true}
  record_set:
    create: &write {call: "PATCH /servers/{server_id}/zones/{zone_id}", wrap: /rrsets/0, body: full}
    read: {list: "GET /servers/{server_id}/zones/{zone_id}", unwrap: rrsets, where: {name: name, type: type}}
    update: *write
    delete:
      call: PATCH /servers/{server_id}/zones/{zone_id}
      body: {rrsets: [{name: "{name}", type: "{type}", changetype: DELETE}]}
    attributes:
      changetype: {const: REPLACE, hide: true}
      records: {order: {key: content}}
  metadata:
    at: /servers/{server_id}/zones/{zone_id}/metadata
    read: {gone: [404, {status: 200, body: {metadata: []}}]}
    attributes: {metadata: {required: true, order: ignore}}
  cryptokey:
    at: /servers/{server_id}/zones/{zone_id}/cryptokeys
    update: {body: [active, published]}
    attributes: {keytype: &fixed {replace: true}, algorithm: *fixed, bits: *fixed, privatekey: *fixed}
  tsigkey:
    at: /servers/{server_id}/tsigkeys
    attributes: {name: {required: true, replace: true}, algorithm: *fixed, key: {sensitive: true}}
  autoprimary:
    create: POST /servers/{server_id}/autoprimaries
    read: {list: "GET /servers/{server_id}/autoprimaries", where: {ip: ip, nameserver: nameserver}}
    delete: DELETE /servers/{server_id}/autoprimaries/{ip}/{nameserver}
