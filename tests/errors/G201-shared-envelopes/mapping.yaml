version: 7
defaults: {unwrap: result, order: {arrays: bag}}
resources:
  bed: {unwrap: auto, undocumented: true, read: {undocumented: true}}
