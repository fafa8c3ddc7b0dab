version: 1
provider: {name: quay}
