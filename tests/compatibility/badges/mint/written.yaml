resources:
  badge:
    create:
      call: POST /badges/mint  # live: POST /badges/mint has created an object
