version: 7
provider:
  name: minio
  auth:
    api_key: {to: "cookie:token"}  # the document says OAuth 2
resources:
  bucket:
    at: /buckets
    gone: [404, {status: 200, body: {creation_date: "0001-01-01T00:00:00Z"}}]
  group:
    id: group
    gone: [404, {status: 500, body: group does not exist}]
    then: [{when: before_delete, call: "PUT /group/{group}", body: {members: [], status: enabled}}]
    attributes:
      group: {from: name}
  policy:
    update: POST /policies
    gone: [404, {status: 500, body: policy does not exist}]
  service_account:
    gone: [404, {status: 500, body: service account does not exist}]
    attributes:
      access_key: {undocumented: true, computed: true, read: never, from: accessKey}  # only the create returns it
      comment: {ignore: true}
      description: {replace: {when: unset}}
      policy: {equal: json, default: ""}
  user:
    read: GET /user/{access_key}
    attributes:
      groups: {from: memberOf}
