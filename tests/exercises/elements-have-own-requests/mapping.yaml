version: 7
resources:
  rack:
    members:
      shelves:
        key: label
        add: POST /racks/{id}/shelves
        update: PATCH /racks/{id}/shelves/{shelf_id}
        remove: DELETE /racks/{id}/shelves/{shelf_id}
