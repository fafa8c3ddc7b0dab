garden_bed:
  - config: {name: a, labels: {x-a: b}, limits: {min_a: 1, max_a: 2}, texts: {en: {title: t}}, odd: {n: "1", t: x}, open: "{\"n\": 1}"}
    sent: {name: a, labels: {x-a: b}, limits: {min_a: 1, max_a: 2}, texts: {en: {title: t}}, odd: {n: 1, t: x}, open: {n: 1}}
  - config: {name: a, labels: {a: b}}
    refused: "The key of `labels[\"a\"]` must be a string that matches ^x-"
  - config: {name: a, labels: {}, limits: {}, texts: {}, odd: {}, open: "{}"}
    # Known fault: an empty collection is imported as null.
    import_updates: true
