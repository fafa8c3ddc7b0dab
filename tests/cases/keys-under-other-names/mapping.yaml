resources:
  boat:
    at: /piers/{pierId}/boats
    update: PUT /owners/{ownerId}/boats/{boatId}
    delete: POST /wrecks/{wreckId}/scrap
  crane:
    at: /piers/{pierId}/cranes
    delete: DELETE /jetties/{jetty}/cranes/{id}
  oar:
    at: /oars
    create: POST /sheds/{id}/oars
