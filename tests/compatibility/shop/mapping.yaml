resources:
  shelf:
    attributes:
      admin:
        from: is_admin  # live: responses have the value in `is_admin`
        to: admin  # live: responses have the value in `is_admin`
  box:
    attributes:
      admin:
        from: is_admin  # live: responses have the value in `is_admin`
        to: admin  # live: responses have the value in `is_admin`
overlays:
  - live.overlay.yaml  # live: responses have the value in `is_admin`
