version: 7
custom:
  resources: [lamp, bulb, bulb]
