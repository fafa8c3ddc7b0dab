generate: {ephemeral: auto}
