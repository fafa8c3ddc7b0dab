defaults: {unwrap: data, undocumented: true}
