version: 7
resources:
  lamps:
    on_destroy: forget
