fixtures: [shelf]
rules:
  - {match: "*:description", values: [oak, pine]}
  - {match: "shelf:description", always: true}
  - {match: "box:description", needs: [name], accept: {remove: a box keeps its description}}
  - {match: "box:admin", skip: only shelves have administrators}
