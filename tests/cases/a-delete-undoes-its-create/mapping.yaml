provider: {name: acme}
