version: 5
provider: {name: quay}
