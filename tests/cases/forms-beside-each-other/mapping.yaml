resources:
  bed:
    attributes:
      watering: {variants: flat}
  plant: {variants: flat}
