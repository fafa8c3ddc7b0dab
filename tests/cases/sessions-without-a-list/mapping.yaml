version: 1
generate: {ephemeral: auto}
