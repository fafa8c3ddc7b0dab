resources:
  bed:
    attributes:
      extra: {type: dynamic}
      meta: {type: dynamic}
      shed.spec: {type: dynamic}
