version: 7
provider:
  name: lxd
  tls: [ca_certificate, client_certificate]
generate: {resources: listed, data_sources: none}
# The server fills in many values, which an import would find.
defaults: {server_defaults: all_optional}
resources:
  project:
    at: /1.0/projects
    update: PUT /1.0/projects/{name}
    then: [{when: update, call: "POST /1.0/projects/{name}", body: [name]}]
    etag: required
    wait: &wait
      operation: &operation
        url: /1.0/operations/{metadata.id}/wait
        field: metadata.status
        done: [Success]
        fail: [Failure, Cancelled]
        message: metadata.err
    attributes: {config: {own: listed}}
  profile:
    at: /1.0/profiles
    update: PUT /1.0/profiles/{name}
    then: [{when: update, call: "POST /1.0/profiles/{name}", body: [name]}]
    etag: required
    parameters: [project]
    attributes: {project: {required: true, replace: true}}
  certificate:
    at: /1.0/certificates
    id: header:Location
    update: {body: [name, projects, restricted]}
    attributes:
      certificate: {read: never, replace: true}
      type: {replace: true}
      password: {ignore: true}
      token: {ignore: true}
  server:
    at: /1.0
    create: PATCH /1.0
    update: PATCH /1.0
    attributes: {config: {equal: subset}}
  network:
    at: /1.0/networks
    update: PUT /1.0/networks/{name}
    then: [{when: update, call: "POST /1.0/networks/{name}", body: [name]}]
  network_acl:
    at: /1.0/network-acls
    update: PUT /1.0/network-acls/{name}
    then: [{when: update, call: "POST /1.0/network-acls/{name}", body: [name]}]
  network_zone:
    at: /1.0/network-zones
    update: PUT /1.0/network-zones/{name}
  network_zone_record:
    at: /1.0/network-zones/{zone}/records
    update: PUT /1.0/network-zones/{zone}/records/{name}
  storage_pool:
    at: /1.0/storage-pools
    update: PUT /1.0/storage-pools/{name}
    attributes: {config: {own: listed}}
  volume:
    at: /1.0/storage-pools/{name}/volumes/{type}/{volume}
    update: PUT /1.0/storage-pools/{name}/volumes/{type}/{volume}
    then: [{when: update, call: "POST /1.0/storage-pools/{name}/volumes/{type}/{volume}", body: [name]}]
    wait: *wait
    attributes: {restore: {ignore: true}}
  volume_snapshot:
    at: /1.0/storage-pools/{name}/volumes/{type}/{volume}/snapshots
    update: PUT /1.0/storage-pools/{name}/volumes/{type}/{volume}/snapshots/{snapshot}
    wait: *wait
  volume_backup:
    at: /1.0/storage-pools/{name}/volumes/{type}/{volume}/backups
    skip: [update]
    wait: *wait
  instance:
    at: /1.0/instances
    update: PUT /1.0/instances/{name}
    then: [{when: update, call: "POST /1.0/instances/{name}", body: [name]}]
    wait: *wait
    attributes: {config: {own: listed}, restore: {ignore: true}}
  instance_metadata:
    at: /1.0/instances/{name}/metadata
    on_destroy: {reset: {properties: {}, templates: {}}}
    attributes: {creation_date: {optional: true, computed: true}}
  instance_snapshot:
    at: /1.0/instances/{name}/snapshots
    update: PUT /1.0/instances/{name}/snapshots/{snapshot}
    then: [{when: update, call: "POST /1.0/instances/{name}/snapshots/{snapshot}", body: [name]}]
    wait: *wait
  instance_backup:
    at: /1.0/instances/{name}/backups
    wait: *wait
    skip: [update]
    then: [{when: update, call: "POST /1.0/instances/{name}/backups/{backup}", body: [name]}]
  image:
    at: /1.0/images
    update: PUT /1.0/images/{fingerprint}
    then: [{when: create, call: "PUT /1.0/images/{fingerprint}"}]
    wait: {operation: {<<: *operation, result: metadata.metadata}}
    attributes: {aliases: {ignore: true}}
  image_alias:
    at: /1.0/images/aliases
    update: PUT /1.0/images/aliases/{name}
