version: 7
provider:
  name: airflow
  auth:
    login: {call: POST /auth/token, undocumented: true, token: access_token}
generate: {resources: listed, data_sources: none}
resources:
  pool:
    at: /api/v2/pools
    update:
      body:
        pool: "{name}"
        slots: "{slots}"
        include_deferred: "{include_deferred}"
        description: "{description}"
    attributes: {name: {replace: true}}
  variable:
    at: /api/v2/variables
    attributes: {value: {type: string, sensitive: true}}
  connection:
    at: /api/v2/connections
    attributes: {extra: {equal: json}}
