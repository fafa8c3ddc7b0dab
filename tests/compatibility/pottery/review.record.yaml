# Written by `gen review --accept`. Commit it. After a merge conflict, keep either side and run `gen review`.
format: 2

provider:
  - {"row":"server endpoint","text":"endpoint defaults to https://pottery.invalid","decision":"7ef98885d5fb"}
  - {"row":"credential token","text":"token: sent as the header \"Authorization: Bearer {token}\"","decision":"58f471cb627d","model":{"attribute":"token","environment":"*_TOKEN","scheme":"bearer"}}
  - {"row":"settings","model":{"authentication":["token"],"connection.extra_headers.attribute":"headers","connection.extra_headers.environment":"*_HEADERS","endpoint.default":"sha256:7ef98885d5fb","endpoint.environment":"*_ENDPOINT","safeguards":["duplicates","renewed_secrets","unmanaged_values","existing_objects","absence","known_outcomes"]}}

resources:

  "glaze":
    - {"row":"create","text":"POST /glazes; sends all arguments; does not wait after create","decision":"b010bb6a9f86","schema":"38576924f34f","quotes":["One."],"model":{"body":"full","method":"POST","path":"/glazes"}}
    - {"row":"read","text":"GET /glazes/{id}","decision":"bf269aecc290","schema":"38576924f34f","quotes":["One."],"model":{"body":"none","method":"GET","path":"/glazes/{id}"}}
    - {"row":"update","text":"PUT /glazes/{id}; sends all arguments; reads the object first","decision":"e0096c0ba5a7","schema":"38576924f34f","quotes":["One."],"model":{"body":"full","method":"PUT","path":"/glazes/{id}"}}
    - {"row":"destroy","text":"DELETE /glazes/{id}","decision":"d6c75a92665e","schema":"38576924f34f","quotes":["Deleted."],"model":{"body":"none","method":"DELETE","path":"/glazes/{id}"}}
    - {"row":"list","text":"GET /glazes","decision":"074945d73a9b","model":{"body":"none","method":"GET","path":"/glazes"}}
    - {"row":"gone","text":"removed from state on 404 or 410","decision":"bb5bb1b3a774"}
    - {"row":"import","text":"{id}","decision":"14a71ba62fdf"}
    - {"row":"attribute colour","text":"string, optional","decision":"73c755d1d7e6","schema":"819f7ab281ce","model":{"reset":"empty"}}
    - {"row":"attribute cone","text":"integer, optional; unsetting it restores the server's default","decision":"d5f26d474850","schema":"7b9abf92fda0","model":{"kind":"integer","plan":"keeps_prior_value","presence":"optional_computed","reset":"server"}}
    - {"row":"attribute id","text":"string, computed","decision":"b8a2b517995e","schema":"dde56d4f5f22","model":{"plan":"keeps_prior_value","presence":"computed"}}
    - {"row":"attribute name","text":"string, required; forces replacement","decision":"b01e0234f3a6","schema":"11f5708c613b","model":{"presence":"required","replaces":true}}
    - {"row":"data.glaze","model":{"attributes":"as in the resource","lookup":"one","read.body":"none","read.method":"GET","read.path":"/glazes/{id}","search.by":["name"],"search.list.body":"none","search.list.method":"GET","search.list.path":"/glazes"}}
    - {"row":"data.glaze argument id","model":{"sent":"never","validators":[{"exactly_one_of":["name"]}]}}
    - {"row":"data.glaze argument name","model":{"sent":"never"}}
    - {"row":"data.glazes","model":{"lookup.many":"glazes","read.body":"none","read.method":"GET","read.path":"/glazes"}}
    - {"row":"data.glazes attribute colour","model":{"plan":"keeps_prior_value","presence":"computed"}}
    - {"row":"data.glazes attribute cone","model":{"kind":"integer","plan":"keeps_prior_value","presence":"computed"}}
    - {"row":"data.glazes attribute id","model":{"plan":"keeps_prior_value","presence":"computed"}}
    - {"row":"data.glazes attribute name","model":{"plan":"keeps_prior_value","presence":"computed"}}
    - {"row":"settings","model":{"import":["id"],"on_destroy":"delete","schema_version":0}}

  "kiln":
    - {"row":"create","text":"POST /kilns; sends all arguments; may return 202 Accepted","decision":"2423c7732a4d","schema":"153c9dbcc702","quotes":["Started."],"model":{"body":"full","method":"POST","path":"/kilns"}}
    - {"row":"read","text":"GET /kilns/{id}","decision":"a166978f1389","schema":"38576924f34f","quotes":["One."],"model":{"body":"none","method":"GET","path":"/kilns/{id}"}}
    - {"row":"update","text":"PATCH /kilns/{id}; sends the changed arguments; always includes name; reads the object first; may return 202 Accepted","decision":"39ea6f0d9bf1","schema":"153c9dbcc702","quotes":["Started."],"model":{"always":["name"],"body":"changed","method":"PATCH","path":"/kilns/{id}"}}
    - {"row":"destroy","text":"DELETE /kilns/{id}","decision":"aea223914fc6","schema":"38576924f34f","quotes":["Deleted."],"model":{"body":"none","method":"DELETE","path":"/kilns/{id}"}}
    - {"row":"wait create, update","text":"after create, update: polls the background task at GET /jobs/{job_id}; its status is in state; succeeds on done; fails on failed; the task's state is one of done, failed, running","decision":"45fe3e0a6ac7","schema":"0dc7f92c2d3b"}
    - {"row":"gone","text":"removed from state on 404 or 410","decision":"bb5bb1b3a774"}
    - {"row":"import","text":"{id}","decision":"14a71ba62fdf"}
    - {"row":"settings timeouts","text":"timeouts: create 3 s, read 1200 s, update 3 s, delete 1200 s","decision":"f9f402186053"}
    - {"row":"attribute id","text":"string, computed","decision":"b8a2b517995e","schema":"974e0c5bbd5c","model":{"plan":"keeps_prior_value","presence":"computed"}}
    - {"row":"attribute name","text":"string, required","decision":"b27f07d7fa67","schema":"3f03f4c7ea1b","model":{"presence":"required"}}
    - {"row":"attribute password","text":"string, optional; drift is not detected; sensitive; a refresh does not set it","decision":"a6de8854e384","schema":"8f9d8fa81b7c","quotes":["writeOnly: true","format: password"],"model":{"returned":"never","sensitive":true}}
    - {"row":"data.kiln","model":{"attributes":"as in the resource","lookup":"one","read.body":"none","read.method":"GET","read.path":"/kilns/{id}"}}
    - {"row":"data.kiln argument id","model":{"presence":"required","sent":"never"}}
    - {"row":"settings","model":{"import":["id"],"on_destroy":"delete","schema_version":0,"waiting.timeouts.create":3,"waiting.timeouts.delete":1200,"waiting.timeouts.read":1200,"waiting.timeouts.update":3,"waiting.waits.0.after":["create","update"],"waiting.waits.0.done":["done"],"waiting.waits.0.every":100,"waiting.waits.0.fail":["failed"],"waiting.waits.0.field":"state","waiting.waits.0.result":"kiln_id","waiting.waits.0.sign.path":"/jobs/{job_id}"}}
