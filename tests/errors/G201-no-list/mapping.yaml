version: 7
provider: {headers: x}
ignore: {x: y}
extensions: x-ms
parameters: notify
resources:
  well:
    at: /wells
    skip: update
    attributes: [depth]
    create: {query: [a]}
