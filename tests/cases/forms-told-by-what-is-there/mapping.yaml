resources:
  parcel: {variants: flat}
