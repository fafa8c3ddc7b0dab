# Settings that the document cannot express, and a few preferences. Everything else is inferred.
version: 7
provider:
  name: kiosk
  registry: acme/kiosk
  parameters: {stand_code: {default_env: KIOSK_STAND}}
  headers:
    X-Client: terraform
  extra_headers: true
  tls: [ca_certificate, client_certificate, insecure]
  http: {retry: {codes: [429, 502, 503, 504], max: 4}, timeout: 90s, rate_limit: 500/s, concurrency: 50}
  auth:
    token: {scheme: token, env: KIOSK_TOKEN, from: [command, file]}
    counter_key: {scheme: counterKey, prefix: "Counter "}
    session: {scheme: session}
    staff: {scheme: staff, flow: client_credentials, scopes: [sell], fields: {audience: kiosk}}
    manager: {scheme: staff, flow: password, client_in: body}
    shift:
      scheme: staff
      flow: refresh_token
      env: {refresh_token: KIOSK_SHIFT_TOKEN}
    supplier: {scheme: staff, flow: client_credentials, discovery_url: https://login.kiosk.example, client_in: private_key_jwt}
    terminal: {digest: true}
    visitor:
      scheme: session
      call: openSession
      token: /session/key
      names: {username: name, password: pin}
  hooks: [before_request]
  arguments:
    relay_key: {description: The key of the relay that some stands are behind.}
    relay_name: {env: KIOSK_RELAY, sensitive: false}
ignore: [board]
resources:
  stand:
    at: /stands
    docs: {category: Stands}
    delete:
      call: DELETE /stands/{standCode}
      query: {force: "true"}
      headers: {X-Reason: terraform}
    attributes:
      city: {equal: case_insensitive}
      neighbours: {default: []}
      shifts: {default: server}
      receipt: {equal: json}
      theme: {type: dynamic}
      settings: {equal: subset}
      greeting: {type: string}
      power: {variants: flat}
  drink:
    at: /stands/{standCode}/drinks
    list: {pagination: none}
    lock: "stand/{stand_code}"
    etag: {field: metadata.updated_at}
    attributes:
      pin: {write_only: true, version: pin_version}
      price: {default: 2.5}
      note: {default: none}
      hot: {default: true}
      garnish: {order: ignore}
      recipe.steps: {order: {key: action}}
    parameters: [notify]
  picture:
    at: /pictures
    create: {call: hangPicture, cookies: {mode: quiet}}
  menu: /stands/{standCode}/menu
  coupon:
    at: /coupons
    update: {body: full}
    create: {call: issueCoupon, headers: {Idempotency-Key: uuid}}
  fridge:
    at: /fridges
    list: {pagination: {max: 500}}
    attributes: {labels: {own: listed}, compartments: {block: list}}
    derived: {path: "fridges/{id}"}
    takes_over: framework
    hooks: [before_list, validate.compartments.name, plan.hostname]
  ticket:
    at: /tickets
    create: {call: takeTicket, body: none}
    update:
      call: changeTicket
      body: changed
  kettle:
    at: /kettles
    protect: true
    soft_delete: scrapped_at
    gone: [404, {status: 400, body: {code: NO_SUCH_KETTLE}}]
    delete: {gone: [404, 409]}
    attributes:
      litres: {replace: {when: shrinks}}
      watts: {replace: {when: grows}}
      plug: {replace: {when: [set, unset, {from: [C, F], to: G}]}}
      maker_id: {from: maker.id, to: makerId}
  tap:
    at: /taps
    on_destroy: {reset: {open: false, sign: null}}
    soft_delete: {field: state, values: [removed]}
  safe:
    at: /safes
    then: [{when: update, call: renameSafe, body: {to: "{label}"}}]
    on_destroy: error
    import: ["{id}", "safes/{id}"]
    identity: [id]
    moved_from: [strongbox]
    upgrades:
      "0": {convert: {shelves: string_to_int, weight: string_to_number, open: string_to_bool}, wrap: [key]}
      "1":
        rename: {labels: label}
        unwrap: [label]
        convert: {id: int_to_string}
        drop: [shelves, weight, open, key]
  oven:
    at: /ovens
    update: {body: echo}
    then: [{call: heatOven, body: [degrees]}]
    attributes:
      kind: {const: oven, hide: true}
      note: {clear: send_null}
      label: {clear: send_empty}
      timer: {clear: omit}
  mill:
    at: /mills
    etag: required
    then:
      - {when: create, call: "POST /mills/{millId}/start"}
      - {when: before_delete, call: "POST /mills/{millId}/stop"}
      - {when: delete, call: "DELETE /mills/{millId}/drawer", body: none}
    delete: {call: "POST /mills/{millId}:discard", body: {force: true, reason: "{beans}"}}
    hooks:
      - plan
      - before_create
      - before_update
      - before_delete
      - before_read
      - before_then
      - after_read
      - after_delete
      - encode.beans
      - decode.beans
  keg:
    at: /kegs
    wait:
      - {field: state, done: [READY], fail: [BURST], message: fault, every: 2s, delay: 20ms}
      - {after: [delete], every: 2s}
      - after: [create]
        operation:
          url: header:Operation-Location
          field: status
          done: [Succeeded]
          fail: [Failed]
          message: error.message
          result: resource
      - {after: [update], operation: {url: links.refill.*.href}}
      - {operation: {url: "/kegs/{id}/jobs/{job.id}", field: done, done: [true], error: error}}
    timeouts: {create: 45m}
    consistency: {read_retry: 10s, reads_alike: 2}
  card: {at: /cards, on_conflict: adopt}
  shift: {at: /shifts, id: "header:Location"}
  notice: {on_conflict: error}
  offer:
    element: {of: "GET /boards/{boardId}", write: writeBoard, at: offers, key: what}
  slogan:
    element: {of: "GET /boards/{boardId}", write: writeBoard, at: slogans, key: language}
custom: {resources: [blend], data_sources: [special], functions: [label]}
actions:
  drink_stir:
    call: POST /stands/{standCode}/drinks/{drinkId}/stir
    wait: {operation: {url: "/stands/{stand_code}/drinks/{drink_id}", field: drink.soldOut, done: [false]}, every: 1s}
    timeout: 5m
  stand_clean: {call: cleanStand, tell: [message, dust]}
ephemeral:
  pass:
    open: POST /passes
    renew: renewPass
    close: DELETE /passes/{passId}
    expires: expires_at
  badge: POST /badges
  tab: openTab
