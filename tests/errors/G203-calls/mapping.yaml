version: 7
resources:
  well:
    at: /wells
    create: "DELETE /wells/{wellId}"
    delete: "GET /wells/{wellId}"
    list: "PATCH /wells/{wellId}"
  hole: /wells
