resources:
  widget:
    gone: [404, 403]
