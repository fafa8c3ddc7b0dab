version: 2
provider: {name: lxd}
