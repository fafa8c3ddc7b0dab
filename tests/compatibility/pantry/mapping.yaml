version: 5
provider: {name: pantry}
generate: {docs: false}
resources:
  jar:
    at: /jars
    attributes:
      owner_id: {undocumented: true}
  tin:
    at: /tins
    attributes:
      size: {from: actual_size}
      colour: {from: status.colour}
  stove:
    at: /stoves
    attributes:
      fuel: {from: attributes.burner.source}
  jar_labels: /jars/{id}/labels
  box:
    at: /boxes
    read: {list: GET /boxes, where: {id: id}, from: {jq: '{items}'}}
    attributes:
      grace: {to: {jq: '. * 60'}}
      weight: {to: {jq: '. * 1000'}, from: {jq: '. / 1000'}}
      slug: {to: {jq: 'gsub("\\W"; "-")'}, from: {jq: .}}
      rules: {to: {jq: .}, from: {jq: '. - ["default"]'}}
