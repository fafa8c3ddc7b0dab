# Every operation is a POST, and each delete takes a list of keys.
version: 7
provider: {name: dstack}
generate: {resources: listed}
resources:
  user:
    at: /api/users/create
    delete: {call: POST /api/users/delete, body: {users: ["{username}"]}}
    gone: [404, {status: 400, body: Resource not found}]
  project:
    at: /api/projects/create
    delete: {call: POST /api/projects/delete, body: {projects_names: ["{project_name}"]}}
  secret:
    create: POST /api/project/{project_name}/secrets/create_or_update
    read: POST /api/project/{project_name}/secrets/get
    update: POST /api/project/{project_name}/secrets/create_or_update
    delete: {call: "POST /api/project/{project_name}/secrets/delete", body: {secrets_names: ["{name}"]}}
    gone: [404, {status: 400, body: Resource not found}]
  public_key:
    create: POST /api/users/public_keys/add
    read: {list: POST /api/users/public_keys/list, where: {id: id}}
    delete: {call: POST /api/users/public_keys/delete, body: {ids: ["{id}"]}}
  project_member:
    create: {call: "POST /api/projects/{project_name}/add_members", wrap: members.0}
    read: {list: "POST /api/projects/{project_name}/get", unwrap: members, where: {user.username: username}}
    update: {call: "POST /api/projects/{project_name}/add_members", wrap: members.0}
    delete: {call: "POST /api/projects/{project_name}/remove_members", body: {usernames: ["{username}"]}}
