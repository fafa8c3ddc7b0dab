defaults: {unwrap: payload, order: {arrays: set, unique: ignore}}
resources:
  bed: {attributes: {steps: {order: keep}}}
