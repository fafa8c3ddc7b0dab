resources:
  shelf:
    attributes:
      admin:
        from: is_admin  # live: responses have the value in `is_admin`; without it, the create check of `admin` failed (provider-warning)
    refresh: list  # live: after each write that was compared, the list showed the object as its read did
  box:
    attributes:
      admin:
        from: is_admin  # live: responses have the value in `is_admin`; without it, the create check of `admin` failed (provider-warning)
