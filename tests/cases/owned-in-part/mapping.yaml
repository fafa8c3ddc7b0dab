resources:
  instance:
    attributes:
      config: {own: listed}
      tags: {own: listed, rename: labels}
      devices: {own: listed}
