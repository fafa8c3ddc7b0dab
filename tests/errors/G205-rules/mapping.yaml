rules:
  - {match: "lump:name", sensitive: true}
  - {match: "*:**.wats", sensitive: true}
  - {match: "*:**", where: {x-private: true}, ignore: true}
  - {match: "*:name", order: ignore}
