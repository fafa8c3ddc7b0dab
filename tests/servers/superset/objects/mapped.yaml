version: 7
provider:
  name: superset
  auth:
    token: {scheme: jwt}
    login: {call: POST /api/v1/security/login, token: access_token, fields: {provider: db}}
defaults: {unwrap: result}
rules:
  - {match: "dataset:{catalog,filter_select_enabled,is_managed_externally,is_sqllab_view,main_dttm_col,offset,uuid}", default: server}
resources:
  database:
    id: /id
    attributes:
      sqlalchemy_uri: {sensitive: true}
      allow_dml: {default: false}
      driver: {default: server}
      is_managed_externally: {default: server}
  dataset:
    id: /id
    attributes:
      database: {from: database.id}
      owners: {from: owners.*.id, undocumented: true}
  security_role: {id: /id}
  role_permissions:
    create: POST /api/v1/security/roles/{role_id}/permissions
    update: POST /api/v1/security/roles/{role_id}/permissions
    read: {call: "GET /api/v1/security/roles/{role_id}/permissions/", unwrap: ""}
    gone: [404, {status: 200, body: {result: []}}]
    on_destroy: {reset: {permission_view_menu_ids: []}}
    attributes:
      permission_view_menu_ids: {from: result.*.id, type: set}
  security_user:
    create: {unwrap: ""}
    attributes:
      roles: {from: roles.*.id, undocumented: true}
      groups: {from: groups.*.id, undocumented: true}
  rowlevelsecurity: {id: /id}
  dashboard:
    attributes:
      json_metadata: {equal: subset}
      published: {default: false}
      uuid: {default: server}
      owners: {default: server}
      is_managed_externally: {default: server}
