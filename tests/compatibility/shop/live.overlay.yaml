overlay: 1.0.0
info: {title: Found by gen test --live, version: "1"}
actions:
  - {target: "$['components']['schemas']['Shelf']", update: {properties: {is_admin: {readOnly: true, type: boolean}}}}  # live: responses have the value in `is_admin`
