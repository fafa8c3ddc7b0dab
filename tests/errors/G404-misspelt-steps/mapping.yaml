version: 1
resources:
  drink:
    upgrades:
      "1": {drop: [sise], rename: {size: volum}}
