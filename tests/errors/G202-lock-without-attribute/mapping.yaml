version: 7
resources:
  lamp: {at: /lamps, lock: "lamps/{nam}/{autoscale}"}
