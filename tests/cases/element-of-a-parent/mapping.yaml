provider: {name: garden}
ignore: [bed]
resources:
  rule:
    element: {of: "GET /beds/{id}", write: "PUT /beds/{id}", at: /watering/rules, key: label}
    on_conflict: adopt
