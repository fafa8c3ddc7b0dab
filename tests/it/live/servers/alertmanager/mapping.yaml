provider: {name: alertmanager}
