garden_bed:
  - config: {name: a, size: {text: small}, soil: {value: "5"}, marks: [{number: 1.5}, {area: {width: 2, height: 3}}], paths: "[1, 2]"}
    sent: {name: a, size: small, soil: 5, marks: [1.5, {width: 2, height: 3}], paths: [1, 2]}
  - config: {name: a, size: {area: {width: 4, height: 1}}, soil: {list: [clay, sand]}, marks: [], paths: "[\"a\"]"}
    sent: {name: a, size: {width: 4, height: 1}, soil: [clay, sand], marks: [], paths: [a]}
  - config: {name: a, size: {text: large, area: {width: 1}}}
    refused: Only one of these
  - config: {name: a, size: {text: much too large}}
    refused: at most 9 characters
  - config: {name: a, size: {text: large}, soil: {list: []}, marks: [{number: 1}], paths: "[]"}
    sent: {name: a, size: large, soil: [], marks: [1], paths: []}
    server: {size: {diameter: 4}, marks: [{diameter: 1}, 2, null]}
    state: {/size: null, /marks/0: null, /marks/1/number: 2}
    planned: again
  - config: {name: a, size: {text: tiny}, soil: {list: []}, marks: [{number: 1}], paths: "[]"}
    # Known fault: a variant that is an empty list is imported as null.
    import_updates: true
