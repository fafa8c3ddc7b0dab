version: 7
resources:
  pump:
    then:
      - {call: "POST /pumps/{id}/activate", sets: {status: ACTIVE}}
      - {call: "POST /pumps/{id}/deactivate", sets: {status: INACTIVE}}
      - {call: "POST /pumps/{id}/deactivate", sets: {status: INACTIVE}, when: before_delete}
