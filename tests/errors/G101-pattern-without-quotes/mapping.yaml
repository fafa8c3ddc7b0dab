rules:
  - match: *:name
