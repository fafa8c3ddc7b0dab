# A key has another name in each operation, no read repeats it, and responses omit zero values.
version: 7
provider:
  name: etcd
  auth: {login: {scheme: ApiKey, call: POST /v3/auth/authenticate, names: {username: name}}}
resources:
  user:
    create: POST /v3/auth/user/add
    read: {call: POST /v3/auth/user/get, body: {name: "{name}"}}
    update: POST /v3/auth/user/changepw
    delete: POST /v3/auth/user/delete
    gone: [404, {status: 412, body: user name not found}]
    members:
      roles:
        add: {call: POST /v3/auth/user/grant, body: {user: "{name}", role: "{roles}"}}
        remove: {call: POST /v3/auth/user/revoke, body: {name: "{name}", role: "{roles}"}}
  role:
    create: POST /v3/auth/role/add
    read: {call: POST /v3/auth/role/get, body: {role: "{name}"}}
    delete: {call: POST /v3/auth/role/delete, body: {role: "{name}"}}
    gone: [404, {status: 412, body: role name not found}]
  permission:
    create: {call: POST /v3/auth/role/grant, body: {name: "{name}", perm: "{*}"}}
    read: {list: POST /v3/auth/role/get, body: {role: "{name}"}, where: {key: key}}
    update: {call: POST /v3/auth/role/grant, body: {name: "{name}", perm: "{*}"}}
    delete: {call: POST /v3/auth/role/revoke, body: {role: "{name}", key: "{key}"}}
    attributes:
      key: {required: true}
      perm_type: {from: {as: {READ: null}}}
  lease:
    create: POST /v3/lease/grant
    read: POST /v3/lease/timetolive
    delete: POST /v3/lease/revoke
    gone: [404, {status: 200, body: {TTL: "-1"}}]
    attributes:
      ttl: {from: grantedTTL}
  key:
    create: POST /v3/kv/put
    read: {call: POST /v3/kv/range, body: {key: "{key}"}, unwrap: kvs.0}
    update: POST /v3/kv/put
    delete: {call: POST /v3/kv/deleterange, body: {key: "{key}"}}
    attributes:
      key: {required: true}
