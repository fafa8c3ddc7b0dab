garden_bed:
  - config: {name: a, extra: [1, "2", null, {b: true}], plan: "{\"x\": 1}", meta: {a: 1, b: {c: [x]}}, tools: [{kind: k, spec: "[1]"}], shed: {spec: 5}}
    sent: {name: a, extra: [1, "2", null, {b: true}], plan: {x: 1}, meta: {a: 1, b: {c: [x]}}, tools: [{kind: k, spec: [1]}], shed: {spec: 5}}
  - config: {name: a, extra: word, plan: "{}", meta: {}, tools: [], shed: {spec: {a: b}}}
    sent: {name: a, extra: word, plan: {}, meta: {}, tools: [], shed: {spec: {a: b}}}
    server: {extra: {other: 1}}
    state: {/extra/value: {other: 1}}
    planned: again
  - config: {name: a, extra: word, plan: "{}", meta: {}, tools: [], shed: {spec: {a: b}}}
    # Known fault: an empty collection is imported as null.
    import_updates: true
