version: 3
provider: {name: quay}
resources:
  crate:
    attributes:
      crane: {description: Lifts it.}
      links: {description: Its links.}
      x_api_key: {description: The key.}
