version: 5
provider:
  name: brewery
  registry: example.com/test/brewery
generate: {docs: false}
resources:
  tank:
    at: /tanks
    then:
      - {call: "POST /tanks/{id}/fill", sets: {level: full}}
      - {call: "POST /tanks/{id}/drain", sets: {level: empty}}
    attributes:
      label: {to: {jq: 'gsub("\\W"; "-")'}}
      rest: {to: {jq: '. * 60'}, from: {jq: '. / 60 | floor'}}
      valves:
        type: list(string)
        to: {jq: 'map({name: .})'}
        from: {jq: 'map(.name | select(. != "safety"))'}
