version: 7
overlays: [overlay.yaml]
