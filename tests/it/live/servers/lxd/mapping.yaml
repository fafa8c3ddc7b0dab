provider: {name: lxd}
