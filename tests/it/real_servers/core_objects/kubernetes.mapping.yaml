rules:
  - {match: "*:metadata.{managed_fields,owner_references}", ignore: true}
  - {match: "{namespace,secret,service,deployment}:{spec,type}", default: server}
  - {match: "{namespace,deployment}:metadata.{labels,annotations}", own: listed}
