version: 2
resources:
  index_settings: {attributes: {sortable_attributes: {order: ignore}}}
