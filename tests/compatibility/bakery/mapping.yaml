version: 5
provider:
  name: bakery
  registry: example.com/test/bakery
generate: {docs: false}
resources:
  loaf:
    at: /loaves
    update: {to: {jq: '.reason = "terraform"'}}
    attributes:
      announce: {replace: false}
      grains: {type: list(string), to: {jq: 'join(",")'}, from: {jq: 'split(",")'}}
      dough.weight: {to: {jq: '. * 1000'}, from: {jq: '. / 1000'}}
  oven:
    at: /ovens
    members:
      trays:
        key: label
        add: POST /ovens/{id}/trays
        update: PATCH /ovens/{id}/trays/{tray_id}
        remove: DELETE /ovens/{id}/trays/{tray_id}
