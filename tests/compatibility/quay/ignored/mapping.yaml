version: 3
provider: {name: quay}
resources:
  crate:
    attributes:
      weight: {ignore: true}
