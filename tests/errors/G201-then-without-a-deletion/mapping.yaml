version: 7
resources:
  lamp:
    skip: [delete]
    on_destroy: forget
    then:
      - {when: delete, call: "DELETE /lamps/{lampId}"}
