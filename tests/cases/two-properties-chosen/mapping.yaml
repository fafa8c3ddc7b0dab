resources:
  bed:
    attributes:
      watered_at: {from: wateredAt}
      watered_at_epoch: {from: watered_at}
