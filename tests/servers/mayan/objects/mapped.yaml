version: 7
provider:
  name: mayan
  auth:
    api_key: {scheme: tokenAuth, prefix: "Token "}
resources:
  cabinet:
    attributes:
      parent: {default: null}  # the create needs the property
  document_metadata_type:
    id: id  # `{metadata_type_id}` in the path is the link's own id
    attributes:
      metadata_type_id: {undocumented: true, required: true, replace: true, from: metadata_type.id}
  document_type:
    attributes:
      delete_time_period: {clear: reset}
      delete_time_unit: {clear: reset}
      document_stub_expiration_interval: {default: 86400}
      document_stub_pruning_enabled: {default: true}
      filename_generator_backend: {clear: reset}
