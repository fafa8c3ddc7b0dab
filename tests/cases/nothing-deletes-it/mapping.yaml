resources:
  ledger:
    at: /ledgers
    on_destroy: forget
