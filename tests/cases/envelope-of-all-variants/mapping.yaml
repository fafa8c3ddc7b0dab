resources:
  kiln: {at: /kilns, create: {wrap: kiln}, update: {wrap: kiln}}
