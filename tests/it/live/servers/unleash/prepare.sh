# shellcheck shell=bash
copy_document servers/unleash/openapi.json
export RESOURCES="feature environment_strategy segment context_field project_context_field tag_type strategy addon user_admin
  api_token invite_link_token"
export UNLEASH_API_KEY=${AUTH_HEADER#*: } UNLEASH_PROJECT=default
