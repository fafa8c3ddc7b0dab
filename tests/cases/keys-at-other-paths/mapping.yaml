resources:
  boat:
    at: /piers/{id}/boats
    update: PATCH /boats/{id}
    delete: DELETE /wrecks/{key}
    then: [{call: "POST /boats/{id}/launch", when: create}]
  oar:
    at: /oars
    create: POST /sheds/{id}/oars
    delete: DELETE /sheds/{id}/oars/{oarId}
    then: [{call: "POST /makers/{makerId}/notify", when: create}]
