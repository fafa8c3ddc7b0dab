name: meilisearch
document: specs/meilisearch/open-api.json
authentication: {}
setup:
  - POST /indexes {"uid":"one"}
  - POST /indexes {"uid":"two"}
  - POST /indexes {"uid":"three"}
objects:
  # The server cannot unset a primary key, so the stages only change it.
  index:
    path: /indexes/alpha
    import: alpha
    always: {with: uid = "alpha"}
    create: {with: primary_key = "a", has: {/primaryKey: a}}
    update: {with: primary_key = "b", has: {/primaryKey: b}}
    remove: {with: primary_key = "c", has: {/primaryKey: c}}
    drift: PATCH /indexes/alpha {"primaryKey":"x"}
  key:
    path: /keys/6062abda-a5aa-4414-ac91-ecd7944c0f8d
    import: 6062abda-a5aa-4414-ac91-ecd7944c0f8d
    always:
      with: "uid = \"6062abda-a5aa-4414-ac91-ecd7944c0f8d\"\nactions = [\"search\"]\nindexes = [\"one\"]\nexpires_at = \"$later\""
      has: {/actions: [search]}
    create: {with: "name = \"a\"\ndescription = \"a\"", has: {/name: a}}
    update: {with: "name = \"b\"\ndescription = \"a\"", has: {/name: b, /description: a}}
    remove: {with: name = "b", has: {/name: b, /description: null}}
    drift: PATCH /keys/6062abda-a5aa-4414-ac91-ecd7944c0f8d {"name":"x"}
  index_settings:
    path: /indexes/one/settings
    import: one
    always: {with: index_uid = "one", has: {/displayedAttributes: ["*"]}}
    create: {with: "distinct_attribute = \"a\"\nsortable_attributes = [\"b\", \"a\"]", has: {/distinctAttribute: a}}
    update: {with: "distinct_attribute = \"b\"\nsortable_attributes = [\"b\", \"a\"]", has: {/distinctAttribute: b, /sortableAttributes: [a, b]}}
    remove: {with: distinct_attribute = "b", has: {/distinctAttribute: b, /sortableAttributes: []}}
    drift: PATCH /indexes/one/settings {"distinctAttribute":"x"}
    reset: {/distinctAttribute: null}
  synonyms:
    path: /indexes/two/settings/synonyms
    import: two
    always: {with: index_uid = "two"}
    create: {with: 'synonyms = { a = ["b"], c = ["d"] }', has: {/a: [b]}}
    update: {with: 'synonyms = { a = ["e"], c = ["d"] }', has: {/a: [e], /c: [d]}}
    remove: {with: 'synonyms = { a = ["e"] }', has: {/a: [e], /c: null}}
    drift: PUT /indexes/two/settings/synonyms {"a":["x"]}
    reset: {/a: null}
  typo_tolerance:
    path: /indexes/three/settings/typo-tolerance
    import: three
    always: {with: index_uid = "three", has: {/enabled: true}}
    create: {with: "disable_on_words = [\"a\"]\ndisable_on_attributes = [\"c\"]", has: {/disableOnWords: [a]}}
    update: {with: "disable_on_words = [\"b\"]\ndisable_on_attributes = [\"c\"]", has: {/disableOnWords: [b], /disableOnAttributes: [c]}}
    remove: {with: 'disable_on_words = ["b"]', has: {/disableOnWords: [b], /disableOnAttributes: []}}
    drift: PATCH /indexes/three/settings/typo-tolerance {"disableOnWords":["x"]}
    reset: {/disableOnWords: []}
not_clean:
  inferred: {}
  mapped: {}
