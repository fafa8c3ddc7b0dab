version: 7
resources:
  index_settings: {attributes: {sortable_attributes: {order: ignore}}}
