version: 7
resources:
  lamp:
    hooks: [before_updates, before_then, before_list, encode.wats]
