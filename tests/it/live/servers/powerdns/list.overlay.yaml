overlay: 1.0.0
info: {title: The operation that reads autoprimaries returns a list, version: "1"}
actions:
  - {target: "$.paths['/servers/{server_id}/autoprimaries'].get.responses['200'].schema", remove: true}
  - {target: "$.paths['/servers/{server_id}/autoprimaries'].get.responses['200']", update: {schema: {type: array, items: {$ref: "#/definitions/Autoprimary"}}}}
