resources:
  boat:
    at: /piers/{pierId}/boats
    update: PUT /owners/{ownerId}/boats/{boatId}
    delete: POST /wrecks/{id}/scrap
  crane:
    at: /piers/{pierId}/cranes
    delete: DELETE /jetties/{pier_id}/cranes/{id}
  oar:
    at: /oars
    create: POST /sheds/{id}/oars
