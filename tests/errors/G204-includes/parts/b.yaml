include: [../mapping.yaml]
