generate: {resources: listed, data_sources: listed}
resources:
  plant:
    variants: {split: {herb: kitchen_herb}}
