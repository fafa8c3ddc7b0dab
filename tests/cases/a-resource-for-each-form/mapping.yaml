resources:
  plant:
    variants: {split: {herb: kitchen_herb}}
    data_sources: {one: {by: [id, title]}}
    attributes:
      height: {replace: true}
      name: {rename: title}
