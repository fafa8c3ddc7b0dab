version: 7
ignore: [GET /rooms, lantern]
