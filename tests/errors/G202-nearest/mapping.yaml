version: 7
resources:
  lamp:
    attributes:
      autoscale.minn: {sensitive: true}
  light: /lamp
