ignore: [bul*, "/v*/**/tokens"]
