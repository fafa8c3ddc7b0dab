garden_pump:
  - config: {source: {bank: {type: canal, bank: left}}}
    sent: {source: {type: canal, bank: left}}
    since v5:
      config: {source: {canal: {bank: left}}}
