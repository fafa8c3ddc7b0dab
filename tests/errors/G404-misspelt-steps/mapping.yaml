version: 7
resources:
  drink:
    upgrades:
      "0": {drop: [sise], rename: {size: volum}}
