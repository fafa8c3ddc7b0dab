version: 7
resources:
  disk:
    then:
      - {call: "POST /disks/{id}/attach", sets: {host_id: "{host_id}"}}
      - {call: "POST /disks/{id}/detach", sets: {host_id: null}}
      - {call: "POST /disks/{id}/detach", sets: {host_id: null}, when: before_delete}
