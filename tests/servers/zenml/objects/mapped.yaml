version: 7
provider: {name: zenml}
resources:
  project:
    attributes:
      display_name: {from: body.display_name}
  service_connector:
    attributes:
      connector_type: {type: string, undocumented: true, from: body.connector_type.connector_type}
  stack_component:
    attributes:
      type: {from: body.type}
      flavor: {from: body.flavor_name}
      connector: {from: metadata.connector.id}
      metadata: {ignore: true} # an entry for it also turns off the three reads below, which are otherwise inferred
      configuration: {from: metadata.configuration}
      labels: {from: metadata.labels}
      environment: {from: metadata.environment, clear: send_empty}
  stack:
    attributes:
      components: {type: map(list(string)), from: metadata.components.*.*.id, undocumented: true}
  service_account:
    attributes:
      description: {clear: send_empty}
  service_account_api_key:
    attributes:
      active: {from: body.active}
      description: {clear: send_empty}
