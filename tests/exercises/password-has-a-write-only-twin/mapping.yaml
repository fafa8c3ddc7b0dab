version: 7
rules:
  - {match: "*:**", write_only: twin}
