# For each recipe of docs/guides/cookbook.md that is no exercise: what the model has with that recipe and lacks without it, by JSON pointer.
The server lowercases a name, or changes its case:
  /resources/hosting_site/attributes/name/equality: "case_insensitive"
A list comes back in another order:
  /resources/hosting_site/attributes/aliases/equality: "unordered"
The API adds entries of its own:
  /resources/hosting_site/owns_listed: ["labels"]
A secret comes back hashed:
  /resources/hosting_site/attributes/licence/returned: "never"
  /resources/hosting_site/attributes/licence/sensitive: true
Bodies have an envelope that the document omits:
  /resources/hosting_site/operations/create/wraps: "site"
  /resources/hosting_site/operations/update/wraps: "site"
  /resources/hosting_site/operations/read/unwraps: "/data"
The id is in the query or the body:
  /resources/hosting_tunnel/operations/read/query/id/attribute: "id"
  /resources/hosting_tunnel/operations/delete/body/fixed: '{"tunnelId":"{id}"}'
  /resources/hosting_tunnel/import: ["id"]
The new id is in a header:
  /resources/hosting_site/operations/create/told/header: "X-Site-Id"
The object is not ready when the create returns:
  /resources/hosting_site/waiting/waits/0/done: ["live"]
  /resources/hosting_site/waiting/timeouts/create: 2700
Reads lag behind writes:
  /resources/hosting_site/waiting/consistency: {"read_retry": 120000, "alike": 2}
The object already exists:
  /resources/hosting_site/on_conflict: "adopt"
  /resources/hosting_site/find/among: {"name": "name"}
Some changes are refused:
  /resources/hosting_site/attributes/region/replaces: true
  /resources/hosting_site/attributes/disk_gb/replaces_when: ["shrinks"]
An update erases fields that Terraform does not manage:
  /resources/hosting_site/operations/update/body: "echo"
Removing an argument does not clear it:
  /resources/hosting_site/attributes/api_key/clear: "empty"
  /resources/hosting_site/attributes/api_key/presence: "optional"
A field has an endpoint of its own:
  /resources/hosting_site/operations/then/0/call/path: "/sites/{id}/subscribe"
  /resources/hosting_site/attributes/tier/presence: "optional_computed"
Members are added and removed one at a time:
  /resources/hosting_site/attributes/editors/wire: "/editors/*/login"
  /resources/hosting_site/operations/then/0/call/path_parameters/login: "editors.added"
A field is read at an endpoint of its own:
  /resources/hosting_site/operations/then/0/role/read: ["visits"]
  /resources/hosting_site/attributes/visits/presence: "computed"
Requests take an id and responses return an object:
  /resources/hosting_site/attributes/owner_id/wire: "/owner/id"
  /resources/hosting_site/attributes/owner_id/sent_at: "/ownerId"
The object is returned below its own name:
  /resources/hosting_site/operations/read/unwraps: "/*"
Users should write words for an enum's numbers:
  /resources/hosting_site/attributes/visibility/kind: "string"
  /resources/hosting_site/attributes/visibility/validators/0: {"one_of": ["private", "team", "public"]}
The API spells a value in its own way:
  /resources/hosting_site/attributes/disk_gb/reasons/3: {"rule": "mapping.sent_as", "because": "string"}
  /resources/hosting_site/attributes/region/reasons/2/rule: "mapping.read_as"
The delete takes a list:
  /resources/hosting_site/operations/delete/body/fixed: '{"ids":["{id}"]}'
A list stops after the first page:
  /resources/hosting_site/operations/list/paging/pages/cursor: {"parameter": "resume", "next": "/meta/stopped_at"}
A missing object does not return 404:
  /resources/hosting_site/operations/read/gone/1: {"status": 400, "body": "{\"code\":\"NO_SUCH_SITE\"}"}
Deleted objects can still be read:
  /resources/hosting_site/soft_delete/field: "/archived"
Settings cannot be deleted:
  /resources/hosting_settings/on_destroy: {"reset": {"public_signup": {"boolean": false}}}
Parallel requests fail:
  /resources/hosting_site/waiting/lock: "region/{region}"
  /connection/rate_limit: [5, 1]
The API key needs a prefix:
  /authentication/0/prefix: "Token "
Keep a password or a file out of the state:
  /resources/hosting_bundle/attributes/archive/write_only: true
  /resources/hosting_bundle/versions: {"archive": "archive_version"}
Rotate a key in place:
  /resources/hosting_site/operations/then/0/call/path: "/sites/{id}/rotate"
  /resources/hosting_site/attributes/rotation/returned: "never"
Take the next free address:
  /resources/hosting_address/attributes/pool_id/replaces: true
  /resources/hosting_address/attributes/ip/presence: "computed"
Refer to an object by its name:
  /resources/hosting_site/attributes/plan_name/wire: "/plan/name"
