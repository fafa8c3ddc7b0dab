resources:
  boat:
    at: /piers/{pier}/boats
    create: {call: launchBoat, wrap: boat, headers: {Idempotency-Key: uuid}}
    update: {call: "PATCH /piers/{pier}/boats/{id}", body: changed}
    delete: {call: "POST /piers/{pier}/boats/{id}:scrap", body: {force: "{force}"}}
    find: {list: "GET /piers/{pier}/boats", where: {name: name}}
    on_destroy: delete
    on_conflict: adopt
    gone: [404, {status: 400, body: {code: NO_BOAT}}]
    soft_delete: scrapped_at
    then: [{when: create, call: "PUT /piers/{pier}/boats/{id}/fee", body: [fee]}]
    id: id
    import: ["{pier}/{id}"]
    identity: [pier, id]
    unwrap: result
    wait: {after: [create, update], field: state, done: [MOORED], fail: [SUNK], message: state_reason, every: 3s, delay: 1s}
    lock: "pier/{pier}"
    consistency: {read_retry: 10s}
    timeouts: {create: 15m}
    variants: nested
    attributes:
      name: {replace: true, description: Painted on the bow.}
      paint: {default: server}
      masts: {default: 2, validate: {min: 1, max: 7}}
      fee: {read: never, sensitive: true}
      code: {write_only: true, version: code_version}
      crew: {order: {key: name}, own: listed}
      rigging: {type: json, equal: subset}
      flags: {type: set}
      host: {equal: case_insensitive}
      lease: {equal: duration}
      miles: {volatile: true}
      hold.room: {from: hold.freeCrates, to: hold.crates}
      skipper_id: {rename_from: skipperUuid}
      remark: {clear: send_null}
      kind: {const: vessel, hide: true}
      oars: {deprecated: Use masts., ignore: false}
      force: {extra: true, type: bool, default: false}
    relations: [{exactly_one: [name, name_prefix]}, {requires: {radio: [host, skipper_id]}}]
    data_sources: {one: {by: [id, name]}, many: {filters: [host]}}
    docs: {category: Fleet, note: Sailing boats need a mast.}
    examples: [boat.tf]
    hooks: [before_create, encode.rigging, plan]
    schema_version: 2
    upgrades: {"1": {rename: {colour: paint}, move: {poles: masts}, convert: {masts: string_to_int}, drop: [anchor]}}
    moved_from: [vessel]
