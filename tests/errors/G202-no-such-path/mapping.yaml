version: 7
resources:
  light: /lampes
