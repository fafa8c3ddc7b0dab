version: 7
resources:
  lamp:
    on_destroy: keep
