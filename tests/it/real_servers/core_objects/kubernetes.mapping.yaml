rules:
  - {match: "{namespace,deployment}:metadata.{labels,annotations}", own: listed}
