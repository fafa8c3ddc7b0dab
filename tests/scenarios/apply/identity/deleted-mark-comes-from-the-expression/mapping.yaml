resources:
  kiln:
    at: /kilns
    from: {jq: 'if .phase == "cold" then .phase = "returned" else . end'}
    soft_delete: {field: phase, values: [returned]}
