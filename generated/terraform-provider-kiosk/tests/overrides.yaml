# Written by hand: changes to cases.yaml for what only the mapping knows, and the mock therefore does not.
resources:
  kiosk_kettle:
    # The mock does not connect the request's `makerId` with the response's `maker.id`, and generates this one.
    create: {maker_id: id101}
  kiosk_mill:
    not_applicable:
      destroy: the document does not say that `:discard` deletes a mill
