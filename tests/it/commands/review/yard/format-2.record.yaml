# Written by `gen review --accept`. Commit it. After a merge conflict, keep either side and run `gen review`.
format: 2

provider:
  - {"row":"server endpoint","text":"endpoint defaults to http://127.0.0.1:8001","decision":"6fb50b0c4139"}
  - {"row":"credential api_key","text":"api_key: sent as the header \"X-Key: {api_key}\"","decision":"f317b9387a72","model":{"attribute":"api_key","environment":"*_API_KEY","location":"header","name":"x-key","scheme":"api_key"}}
  - {"row":"scheme key","text":"key","quotes":["type: apiKey, in: header, name: X-Key"]}
  - {"row":"header X-Yard","text":"every request has X-Yard: north","decision":"37171d544cfb"}
  - {"row":"settings","model":{"authentication":["api_key"],"endpoint.default":"sha256:6fb50b0c4139","endpoint.environment":"*_ENDPOINT","headers.x-yard":"sha256:37171d544cfb"}}

resources:

  "action.ring":
    - {"row":"invoke","text":"POST /bell; sends all arguments; nothing is awaited","decision":"d00eb756c03d","quotes":["Rung"]}
    - {"row":"attribute times","text":"integer, optional","decision":"a32e33f6b4c3","model":{"kind":"integer"}}
    - {"row":"settings","model":{"call.body":"full","call.method":"POST","call.path":"/bell"}}

  "data.door":
    - {"row":"read","text":"GET /door","decision":"21a5bb22ebee","quotes":["OK"]}
    - {"row":"attribute combination","text":"string, computed; sensitive","decision":"4ec5dabcd905","model":{"plan":"keeps_prior_value","presence":"computed","sensitive":true}}
    - {"row":"attribute street","text":"string, computed","decision":"961c7a889408","model":{"plan":"keeps_prior_value","presence":"computed"}}
    - {"row":"settings","model":{"lookup":"one","read.body":"none","read.method":"GET","read.path":"/door"}}

  "ephemeral.pass":
    - {"row":"open","text":"POST /passes; in each plan and each apply","decision":"683e9547d58c","quotes":["OK"]}
    - {"row":"renew","text":"none","decision":"74234e98afe7"}
    - {"row":"close","text":"sends nothing: whatever was opened stays on the server","decision":"74234e98afe7"}
    - {"row":"attribute holder","text":"string, computed","decision":"362fd1a978c7","model":{"presence":"computed"}}
    - {"row":"attribute token","text":"string, computed; sensitive","decision":"d351e0fdf713","model":{"presence":"computed","sensitive":true}}
    - {"row":"settings","model":{"open.body":"none","open.method":"POST","open.path":"/passes"}}

  "hose":
    - {"row":"create","text":"POST /hoses; sends all arguments; nothing is awaited","decision":"047fb89d3232","schema":"38576924f34f","quotes":["OK"],"model":{"body":"full","method":"POST","path":"/hoses"}}
    - {"row":"read","text":"GET /hoses/{id}","decision":"37df23eb10e4","schema":"38576924f34f","quotes":["OK"],"model":{"body":"none","method":"GET","path":"/hoses/{id}"}}
    - {"row":"update","text":"none","decision":"74234e98afe7"}
    - {"row":"destroy","text":"DELETE /hoses/{id}","decision":"6206d7faa3c4","schema":"38576924f34f","quotes":["Removed"],"model":{"body":"none","method":"DELETE","path":"/hoses/{id}"}}
    - {"row":"gone","text":"404, 410; no value of the object means gone","decision":"bb5bb1b3a774"}
    - {"row":"import","text":"{id}","decision":"14a71ba62fdf"}
    - {"row":"attribute id","text":"string, computed","decision":"b8a2b517995e","schema":"cfb22056948e","model":{"plan":"keeps_prior_value","presence":"computed"}}
    - {"row":"attribute length","text":"integer, optional; kept when removed; replaces","decision":"0f81b6a95d5c","schema":"a95049778477","model":{"kind":"integer","plan":"keeps_prior_value","presence":"optional_computed","replaces":true}}
    - {"row":"data.hose","model":{"attributes":"as in the resource","lookup":"one","read.body":"none","read.method":"GET","read.path":"/hoses/{id}"}}
    - {"row":"data.hose argument id","model":{"presence":"required","sent":"never"}}
    - {"row":"settings","model":{"import":["id"],"on_destroy":"delete","schema_version":0}}

  "tray":
    - {"row":"create","text":"POST /trays; sends all arguments","decision":"752d9bc942a6","schema":"38576924f34f","quotes":["OK"],"model":{"body":"full","method":"POST","path":"/trays"}}
    - {"row":"read","text":"GET /trays/{trayId}; by the attributes, at /trays/{id}","decision":"4bd905c9ece4","schema":"38576924f34f","quotes":["OK"],"model":{"body":"none","method":"GET","path":"/trays/{id}"}}
    - {"row":"update","text":"PATCH /trays/{trayId}; sends the changed arguments; always with name; reads first; by the attributes, at /trays/{id}","decision":"18ec66238c1e","schema":"38576924f34f","quotes":["OK"],"model":{"always":["name"],"body":"changed","method":"PATCH","path":"/trays/{id}"}}
    - {"row":"destroy","text":"DELETE /trays/{trayId}; by the attributes, at /trays/{id}","decision":"bd6d80c27d31","schema":"38576924f34f","quotes":["Deleted"],"model":{"body":"none","method":"DELETE","path":"/trays/{id}"}}
    - {"row":"list","text":"GET /trays","decision":"cccc74722737","model":{"body":"none","method":"GET","path":"/trays"}}
    - {"row":"wait create, update","text":"after create, update: polls the object's phase; done: dry, ready","decision":"cfdac09b731c"}
    - {"row":"gone","text":"404, 410; no value of the object means gone","decision":"bb5bb1b3a774"}
    - {"row":"import","text":"{id}","decision":"14a71ba62fdf"}
    - {"row":"settings timeouts","text":"timeouts: create 1200 s, read 1200 s, update 1200 s, delete 1200 s","decision":"7b98fc4eae07"}
    - {"row":"jq attributes.minutes.from","text":"attributes.minutes.from: . / 60; the sample 1 gives 0.01666666666666667","decision":"774f8fa3d3d0"}
    - {"row":"jq attributes.minutes.to","text":"attributes.minutes.to: . * 60; the sample 0.01666666666666667 gives 1.0000000000000002","decision":"c835ddc7523b"}
    - {"row":"jq attributes.note.from","text":"attributes.note.from: ltrimstr(\"# a \"); the sample \"text\" stays as it is","decision":"e990727101e9"}
    - {"row":"jq attributes.note.to","text":"attributes.note.to: \"# a \\(.)\"; the sample \"text\" gives \"# a text\"","decision":"65414c25d3ff"}
    - {"row":"attribute crop","text":"string, optional; removal resets it; one of artichoke_of_spring, beetroot_of_spring, cauliflower_of_spring, dandelion_of_spring, endive_of_spring, fennel_of_spring, garlic_of_spring, horseradish_of_spring, kohlrabi_of_spring, lettuce_of_spring, marjoram_of_spring","decision":"23a7361c3c39","schema":"bd4edf447515","model":{"plan":"keeps_prior_value","presence":"optional_computed","reset":"server","validators":[{"one_of":["artichoke_of_spring","beetroot_of_spring","cauliflower_of_spring","dandelion_of_spring","endive_of_spring","fennel_of_spring","garlic_of_spring","horseradish_of_spring","kohlrabi_of_spring","lettuce_of_spring","marjoram_of_spring"]}]}}
    - {"row":"attribute id","text":"string, computed","decision":"b8a2b517995e","schema":"dde56d4f5f22","model":{"plan":"keeps_prior_value","presence":"computed"}}
    - {"row":"attribute left","text":"object, optional","decision":"4366f5c561bf","schema":"dc6c34dfffac","model":{"kind":"object","reset":"empty"}}
    - {"row":"attribute left.shape","text":"string, optional","decision":"a5b107afc691","schema":"819f7ab281ce","quotes":["As seen from above."],"model":{"reset":"empty"}}
    - {"row":"attribute lit","text":"bool, optional; removal resets it or sends false","decision":"1d4a54b48b53","schema":"cbb05d21edc3","model":{"kind":"boolean","plan":"keeps_prior_value","presence":"optional_computed","reset":"server"}}
    - {"row":"attribute maker","text":"object, computed; has town; may change with each update","decision":"e6c530103ac8","schema":"4c9378bf0e92","model":{"kind":"object","members.town":"sha256:0f01e200785f","plan":"changes_on_update","presence":"computed"}}
    - {"row":"attribute minutes","text":"integer, optional; removal resets it","decision":"2870e54a359d","schema":"7b9abf92fda0","model":{"jq.from":". / 60","jq.to":". * 60","kind":"integer","plan":"keeps_prior_value","presence":"optional_computed","reset":"server"}}
    - {"row":"attribute name","text":"string, required","decision":"b27f07d7fa67","schema":"11f5708c613b","model":{"presence":"required"}}
    - {"row":"attribute note","text":"string, optional","decision":"69b551263d84","schema":"819f7ab281ce","model":{"jq.from":"ltrimstr ( \"# a \" )","jq.to":"\"# a \\( . )\"","reset":"empty"}}
    - {"row":"attribute phase","text":"string, computed; reads have dry, ready, wet; may change with each update","decision":"68d34c27a416","schema":"bb1118032994","model":{"plan":"changes_on_update","presence":"computed"}}
    - {"row":"attribute right","text":"object, optional; members as in left","decision":"abfcc82dc00f","schema":"dc6c34dfffac","model":{"kind":"object","members":"as in left","reset":"empty"}}
    - {"row":"data.tray","model":{"attributes":"as in the resource","lookup":"one","read.body":"none","read.method":"GET","read.path":"/trays/{id}","search.by":["name"],"search.list.body":"none","search.list.method":"GET","search.list.path":"/trays"}}
    - {"row":"data.tray argument id","model":{"sent":"never","validators":[{"exactly_one_of":["name"]}]}}
    - {"row":"data.tray argument name","model":{"sent":"never"}}
    - {"row":"data.trays","model":{"lookup.many":"trays","read.body":"none","read.method":"GET","read.path":"/trays"}}
    - {"row":"data.trays attribute crop","model":{"plan":"keeps_prior_value","presence":"computed"}}
    - {"row":"data.trays attribute id","model":{"plan":"keeps_prior_value","presence":"computed"}}
    - {"row":"data.trays attribute left","model":{"kind":"object","members.shape":"sha256:066ecb0c7485","plan":"keeps_prior_value","presence":"computed"}}
    - {"row":"data.trays attribute lit","model":{"kind":"boolean","plan":"keeps_prior_value","presence":"computed"}}
    - {"row":"data.trays attribute maker","model":{"kind":"object","members.town":"sha256:066ecb0c7485","plan":"keeps_prior_value","presence":"computed"}}
    - {"row":"data.trays attribute minutes","model":{"jq.from":". / 60","kind":"integer","plan":"keeps_prior_value","presence":"computed"}}
    - {"row":"data.trays attribute name","model":{"plan":"keeps_prior_value","presence":"computed"}}
    - {"row":"data.trays attribute note","model":{"jq.from":"ltrimstr ( \"# a \" )","plan":"keeps_prior_value","presence":"computed"}}
    - {"row":"data.trays attribute phase","model":{"plan":"keeps_prior_value","presence":"computed"}}
    - {"row":"data.trays attribute right","model":{"kind":"object","members":"as in left","plan":"keeps_prior_value","presence":"computed"}}
    - {"row":"settings","model":{"import":["id"],"on_destroy":"delete","schema_version":0,"waiting.timeouts.create":1200,"waiting.timeouts.delete":1200,"waiting.timeouts.read":1200,"waiting.timeouts.update":1200,"waiting.waits.0.after":["create","update"],"waiting.waits.0.done":["dry","ready"],"waiting.waits.0.sign.attribute":"phase"}}
