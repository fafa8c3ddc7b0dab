garden_bed:
  - config: {name: a, extra: "[1, \"2\", null]", plan: "7", notes: "{\"b\": 1, \"a\": 2.50}", meta: "{}"}
    sent: {name: a, extra: [1, "2", null], plan: 7, notes: {b: 1, a: 2.5}, meta: {}}
    server: {notes: {a: 2.5, b: 1}}
    state: {/notes: "{\"b\": 1, \"a\": 2.50}"}
  - config: {name: a, extra: "{", plan: "7"}
    refused: "must be a JSON string"
