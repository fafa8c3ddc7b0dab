# Written by `gen review --accept`. Commit it. After a merge conflict, keep either side and run `gen review`.
format: 2

provider:
  - {"row":"server endpoint","text":"endpoint defaults to https://vineyard.invalid","decision":"d0851ef93950"}
  - {"row":"credential token","text":"token: sent as the header \"Authorization: Bearer {token}\"","decision":"58f471cb627d","model":{"attribute":"token","environment":"*_TOKEN","scheme":"bearer"}}
  - {"row":"settings","model":{"authentication":["token"],"connection.authority.attribute":"ca_certificate","connection.authority.environment":"*_CA_CERTIFICATE","connection.extra_headers.attribute":"headers","connection.extra_headers.environment":"*_HEADERS","endpoint.default":"sha256:d0851ef93950","endpoint.environment":"*_ENDPOINT","safeguards":["duplicates","renewed_secrets","unmanaged_values","existing_objects","absence","known_outcomes"]}}

resources:

  "press":
    - {"row":"create","text":"POST /presses; sends all arguments; does not wait after create","decision":"9d0dd9bd62df","schema":"38576924f34f","quotes":["One."],"model":{"body":"full","method":"POST","path":"/presses"}}
    - {"row":"read","text":"GET /presses/{id}","decision":"503d2ae1caec","schema":"38576924f34f","quotes":["One."],"model":{"body":"none","method":"GET","path":"/presses/{id}"}}
    - {"row":"update","text":"PUT /presses/{id}; sends all arguments; reads the object first","decision":"8b3b8b8ab0e5","schema":"38576924f34f","quotes":["One."],"model":{"body":"full","method":"PUT","path":"/presses/{id}"}}
    - {"row":"destroy","text":"DELETE /presses/{id}","decision":"ecc96ac3ca43","schema":"38576924f34f","quotes":["Deleted."],"model":{"body":"none","method":"DELETE","path":"/presses/{id}"}}
    - {"row":"list","text":"GET /presses","decision":"589fd6503a76","model":{"body":"none","method":"GET","path":"/presses"}}
    - {"row":"gone","text":"removed from state on 404 or 410","decision":"bb5bb1b3a774"}
    - {"row":"import","text":"{id}","decision":"14a71ba62fdf"}
    - {"row":"attribute id","text":"string, computed","decision":"b8a2b517995e","schema":"dde56d4f5f22","model":{"plan":"keeps_prior_value","presence":"computed"}}
    - {"row":"attribute name","text":"string, required","decision":"b27f07d7fa67","schema":"11f5708c613b","model":{"presence":"required"}}
    - {"row":"attribute password","text":"string, optional; or the write-only password_wo in its place; drift is not detected; sensitive; a refresh does not set it","decision":"93ac6b72abf3","schema":"6180b86399df","quotes":["writeOnly: true","format: password"],"model":{"returned":"never","sensitive":true}}
    - {"row":"attribute sensors","text":"list(object), optional","decision":"d0c2310d4e51","schema":"9a78c4086cd3","model":{"kind":"list(object)","reset":"empty"}}
    - {"row":"attribute sensors.label","text":"string, required","decision":"8f727f815922","schema":"11f5708c613b","model":{"presence":"required"}}
    - {"row":"attribute sensors.secret","text":"string, optional; or the write-only sensors.secret_wo in its place; drift is not detected; sensitive; a refresh does not set it","decision":"349ea2775673","schema":"6180b86399df","quotes":["writeOnly: true","format: password"],"model":{"returned":"never","sensitive":true}}
    - {"row":"attribute valves","text":"map(object), optional; the API has a list, and each element's port is its key","decision":"8f45cc69001f","schema":"9a78c4086cd3","model":{"as_map":true,"equality.keyed_by":"port","kind":"list(object)","reset":"empty"}}
    - {"row":"attribute valves.port","text":"integer, required","decision":"e4bde4cef693","schema":"2a0c09a55ccd","model":{"kind":"integer","presence":"required"}}
    - {"row":"attribute valves.token","text":"string, optional; or the write-only valves.token_wo in its place; drift is not detected; sensitive; a refresh does not set it","decision":"df03df2a2747","schema":"6180b86399df","quotes":["writeOnly: true","format: password"],"model":{"returned":"never","sensitive":true}}
    - {"row":"data.press","model":{"attributes":"as in the resource","lookup":"one","read.body":"none","read.method":"GET","read.path":"/presses/{id}","search.by":["name"],"search.list.body":"none","search.list.method":"GET","search.list.path":"/presses"}}
    - {"row":"data.press argument id","model":{"sent":"never","validators":[{"exactly_one_of":["name"]}]}}
    - {"row":"data.press argument name","model":{"sent":"never"}}
    - {"row":"data.presses","model":{"lookup.many":"presses","read.body":"none","read.method":"GET","read.path":"/presses"}}
    - {"row":"data.presses attribute id","model":{"plan":"keeps_prior_value","presence":"computed"}}
    - {"row":"data.presses attribute name","model":{"plan":"keeps_prior_value","presence":"computed"}}
    - {"row":"data.presses attribute sensors","model":{"kind":"list(object)","members.label":"sha256:066ecb0c7485","plan":"keeps_prior_value","presence":"computed"}}
    - {"row":"data.presses attribute valves","model":{"as_map":true,"equality.keyed_by":"port","kind":"list(object)","members.port":"sha256:cfb8be0d2e5b","plan":"keeps_prior_value","presence":"computed"}}
    - {"row":"settings","model":{"import":["id"],"on_destroy":"delete","schema_version":0,"twins":["password","sensors.secret","valves.token"]}}
