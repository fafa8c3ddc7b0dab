# Written by `gen review --accept`. Commit it. After a merge conflict, keep either side and run `gen review`.
format: 2

provider:
  - {"row":"server endpoint","text":"endpoint defaults to https://brewery.invalid","decision":"04a7ac8dd486"}
  - {"row":"settings","model":{"endpoint.default":"sha256:04a7ac8dd486","endpoint.environment":"*_ENDPOINT"}}

resources:

  "tank":
    - {"row":"create","text":"POST /tanks; sends all arguments; nothing is awaited","decision":"7f13ae2a6ab1","schema":"38576924f34f","quotes":["One."],"model":{"body":"full","method":"POST","path":"/tanks"}}
    - {"row":"read","text":"GET /tanks/{id}","decision":"a5f542ed7c47","schema":"38576924f34f","quotes":["One."],"model":{"body":"none","method":"GET","path":"/tanks/{id}"}}
    - {"row":"update","text":"PUT /tanks/{id}; sends all arguments; reads first","decision":"c8dfa3f5d629","schema":"38576924f34f","quotes":["One."],"model":{"body":"full","method":"PUT","path":"/tanks/{id}"}}
    - {"row":"destroy","text":"DELETE /tanks/{id}","decision":"73f69dae2625","schema":"38576924f34f","quotes":["Deleted."],"model":{"body":"none","method":"DELETE","path":"/tanks/{id}"}}
    - {"row":"then POST /tanks/{id}/fill","text":"POST /tanks/{id}/fill; after the create, and in an update; sets level to full; skipped if a read shows that already","decision":"7ef769b55d55","schema":"38576924f34f","quotes":["One."]}
    - {"row":"then POST /tanks/{id}/drain","text":"POST /tanks/{id}/drain; after the create, and in an update; sets level to empty; skipped if a read shows that already","decision":"b60f3dfd9386","schema":"38576924f34f","quotes":["One."]}
    - {"row":"gone","text":"404, 410; no value of the object means gone","decision":"bb5bb1b3a774"}
    - {"row":"import","text":"{id}","decision":"14a71ba62fdf"}
    - {"row":"jq attributes.label.to","text":"attributes.label.to: gsub(\"\\\\W\"; \"-\"); the sample \"text\" stays as it is","decision":"d1ed3a7d0d7d"}
    - {"row":"jq attributes.rest.from","text":"attributes.rest.from: . / 60 | floor; the sample 1 gives 0","decision":"6f89bc3a5ebb"}
    - {"row":"jq attributes.rest.to","text":"attributes.rest.to: . * 60; the sample 0 stays as it is","decision":"c835ddc7523b"}
    - {"row":"jq attributes.valves.from","text":"attributes.valves.from: map(.name | select(. != \"safety\")); the sample [{\"name\":\"text\"}] gives [\"text\"]","decision":"778b46b37fe2"}
    - {"row":"jq attributes.valves.to","text":"attributes.valves.to: map({name: .}); the sample [\"text\"] gives [{\"name\":\"text\"}]","decision":"71299db5fc92"}
    - {"row":"attribute id","text":"string, computed","decision":"b8a2b517995e","schema":"dde56d4f5f22","model":{"plan":"keeps_prior_value","presence":"computed"}}
    - {"row":"attribute label","text":"string, optional","decision":"64e1ca23cf09","schema":"819f7ab281ce","model":{"jq.to":"gsub ( \"\\\\W\" ; \"-\" )","reset":"empty"}}
    - {"row":"attribute level","text":"string, optional; kept when removed; switched by POST /tanks/{id}/fill and POST /tanks/{id}/drain; one of full, empty; may change with each update; in neither body","decision":"1ccab543e471","schema":"c25aca4a03d1","model":{"plan":"changes_on_update","presence":"optional_computed","sent":"never","validators":[{"one_of":["empty","full"]}]}}
    - {"row":"attribute name","text":"string, required","decision":"b27f07d7fa67","schema":"11f5708c613b","model":{"presence":"required"}}
    - {"row":"attribute rest","text":"integer, optional; removal resets it","decision":"99416b8d0051","schema":"7b9abf92fda0","model":{"jq.from":". / 60 | floor","jq.to":". * 60","kind":"integer","plan":"keeps_prior_value","presence":"optional_computed","reset":"server"}}
    - {"row":"attribute valves","text":"list(string), optional","decision":"3ca456ae89fb","schema":"9a78c4086cd3","model":{"jq.from":"map ( .name | select ( . != \"safety\" ) )","jq.to":"map ( { name : . } )","kind":"list(string)","reset":"empty"}}
    - {"row":"data.tank","model":{"attributes":"as in the resource","lookup":"one","read.body":"none","read.method":"GET","read.path":"/tanks/{id}"}}
    - {"row":"data.tank argument id","model":{"presence":"required","sent":"never"}}
    - {"row":"settings","model":{"import":["id"],"mapping.sets.0.sets.level.to":"full","mapping.sets.0.then":0,"mapping.sets.1.sets.level.to":"empty","mapping.sets.1.then":1,"on_destroy":"delete","schema_version":0}}
    - {"row":"then","model":{"0.call.body":"none","0.call.method":"POST","0.call.path":"/tanks/{id}/fill","0.when":"either","1.call.body":"none","1.call.method":"POST","1.call.path":"/tanks/{id}/drain","1.when":"either"}}
