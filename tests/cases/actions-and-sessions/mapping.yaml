provider: {name: kiosk}
generate: {actions: auto}
actions:
  stir:
    call: POST /drinks/{drinkId}/stir
    wait: {operation: {url: "/jobs/{job.id}", field: state, done: [DONE]}}
    timeout: 90s
ephemeral:
  session:
    open: POST /sessions
    renew: POST /sessions/{sessionId}/renew
    close: DELETE /sessions/{sessionId}
