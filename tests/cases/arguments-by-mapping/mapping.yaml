provider: {name: garden}
actions:
  greet:
    call: POST /gates/{gateId}/greetings
    attributes:
      gate_id: {rename: gate}
      text: {rename: words, required: true}
      loudness: {default: 3}
