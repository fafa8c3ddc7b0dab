version: 7
overlays: [fixes.yaml]
