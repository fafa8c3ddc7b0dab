resources:
  tree: {data_sources: {one: {by: [id, code, colour]}, many: {filters: [colour]}}}
  hedge: {data_sources: {one: {by: [code]}, many: false}}
