version: 7
provider:
  name: unleash
  auth: {token: {scheme: apiKey, env: UNLEASH_TOKEN}}
generate: {resources: listed, data_sources: none}
# The server fills in many values, which an import would find.
defaults: {server_defaults: all_optional}
resources:
  feature:
    at: /api/admin/projects/{projectId}/features
    then: [{when: delete, call: "DELETE /api/admin/archive/{featureName}"}]
  feature_strategy:
    at: /api/admin/projects/{projectId}/features/{featureName}/environments/{environment}/strategies
    attributes: {disabled: {default: false}}
  segment:
    at: /api/admin/segments
    attributes: {description: {clear: send_null}, project: {clear: send_null}}
  context_field: /api/admin/context
  project_context_field: /api/admin/projects/{projectId}/context
  tag_type:
    at: /api/admin/tag-types
    read: {unwrap: tagType, undocumented: true}
  strategy_type: /api/admin/strategies
  addon:
    at: /api/admin/addons
    attributes:
      parameters: {sensitive: true}
  user:
    at: /api/admin/user-admin
    attributes:
      password: {write_only: true}
      send_email: {const: false, hide: true}
  api_token:
    at: /api/admin/api-tokens
    id: secret
    read: {list: GET /api/admin/api-tokens, where: {secret: secret}}
    attributes: {secret: {sensitive: true}}
  invite_link:
    at: /api/admin/invite-link/tokens
    id: secret
    on_destroy: {reset: {enabled: false}}
