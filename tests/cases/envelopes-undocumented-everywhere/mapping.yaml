version: 1
defaults: {unwrap: data, undocumented: true}
