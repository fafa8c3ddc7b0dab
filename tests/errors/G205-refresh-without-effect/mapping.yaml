resources:
  widget:
    at: /widgets
    refresh: list
    hooks: [after_read]
