provider:
  name: kiosk
  parameters: {stand: {default_env: MY_STAND}, region: REGION}
generate: {actions: auto}
