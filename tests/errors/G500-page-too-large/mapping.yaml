provider: {name: lamp}
