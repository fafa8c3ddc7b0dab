version: 2
provider: {name: alertmanager}
