# Only a PUT removes a key of a map, but that of a category deletes its applications.
version: 7
provider: {name: llng}
resources:
  menu_cat:
    update: PATCH /api/v1/menu/cat/{confKey}
    list: {call: GET /api/v1/menu/cat/findByConfKey, query: {pattern: "*"}}
  ca_app:
    update: PUT /api/v1/providers/cas/app/{confKey}
    list: {call: GET /api/v1/providers/cas/app/findByConfKey, query: {pattern: "*"}}
    attributes:
      options.user_attribute: {clear: omit}
  provider_oidc_rp:
    update: PUT /api/v1/providers/oidc/rp/{confKey}
    list: {call: GET /api/v1/providers/oidc/rp/findByConfKey, query: {pattern: "*"}}
    attributes:
      redirect_uris: {replace: false}
      options.access_token_sign_alg: {default: RS256}
      options.display_name: {clear: send_null}
      # Copies of the top-level arguments.
      options.redirect_uris: {ignore: true}
      options.client_id: {ignore: true}
  provider_saml_sp:
    update: PUT /api/v1/providers/saml/sp/{confKey}
    list: {call: GET /api/v1/providers/saml/sp/findByConfKey, query: {pattern: "*"}}
    attributes:
      options.rule: {clear: send_null}
      # The document gives these booleans the default 1.
      options.check_slo_message_signature: {default: true}
      options.check_sso_message_signature: {default: true}
      options.force_utf8: {default: true}
