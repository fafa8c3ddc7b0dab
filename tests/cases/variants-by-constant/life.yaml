garden_pump:
  - config: {source: {canal: {bank: left}}}
    sent: {source: {type: canal, bank: left}}
