version: 7
provider: {name: kinto, extra_headers: true}
defaults: {gone: [404, {status: 403, body: {errno: 121}}]}
rules:
  - {match: "{account,bucket,group,collection,collection_record}:data.id", undocumented: true, computed: true}
  - {match: "{account,bucket,group,collection,collection_record}:data.last_modified", undocumented: true, computed: true, type: integer}
  - {match: "*:permissions", default: {}}
  - {match: "*:permissions.*", type: set}
  - {match: "*:permissions.write", default: server}
resources:
  account: {at: /accounts, create: update_account, update: update_account, attributes: {data.password: {read: never}}}
  bucket: {at: /buckets, create: update_bucket, update: update_bucket}
  group: {at: "/buckets/{bucket_id}/groups", create: update_group, update: update_group}
  collection:
    at: /buckets/{bucket_id}/collections
    create: update_collection
    update: update_collection
    attributes: {data.cache_expires: {optional: true}}
  collection_record:
    at: /buckets/{bucket_id}/collections/{collection_id}/records
    create: update_record
    update: update_record
    attributes: {data: {required: true}, data.additional_properties: {optional: true}}
