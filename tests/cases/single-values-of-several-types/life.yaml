garden_bed:
  - config: {name: a, port: "80", shade: "true", label: "x", mixed: "1", rows: 4, state: open, season: "", kind: fern, limits: {a: "1.5", b: "1.50"}, depths: ["1", deep]}
    sent: {name: a, port: 80, shade: true, label: x, mixed: 1, rows: 4, state: open, season: "", kind: fern, limits: {a: 1.5, b: "1.50"}, depths: [1, deep]}
    state: {/port: "80", /shade: "true"}
  - config: {name: a, port: http, shade: "3", label: "true", mixed: auto}
    sent: {name: a, port: http, shade: 3, label: true, mixed: auto, kind: fern, limits: {}, season: null, state: null}
    server: {port: 8080, told: 5}
    state: {/port: "8080", /told: "5"}
    planned: again
  - config: {name: a, shade: much}
    refused: neither a number nor true or false
  - config: {name: a, mixed: "3"}
    refused: must be one of
  - config: {name: a, rows: 3}
    refused: must be one of
  - config: {name: a, port: "81", shade: "2", label: "true", mixed: "2"}
