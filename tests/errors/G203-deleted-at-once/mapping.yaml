version: 7
resources:
  well:
    at: /wells
    then: [{when: create, call: "DELETE /wells/{wellId}"}]
