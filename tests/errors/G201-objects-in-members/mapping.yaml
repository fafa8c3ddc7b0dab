version: 7
resources:
  rack:
    members:
      shelves:
        key: id
        add: POST /racks/{id}/shelves
        update: {call: "PATCH /racks/{id}/shelves/{shelf_id}", body: none}
        remove: DELETE /racks/{id}/shelves/{shelves.uid}
