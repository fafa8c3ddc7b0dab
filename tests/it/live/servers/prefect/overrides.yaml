resources:
  prefect_admin_storage: {create: {default_result_storage_block_id: "{prefect_block_document.id}"}}
  prefect_block_schema: {create: {version: "{unique}", capabilities: [read-path, write-path]}}
