# Written by `gen review --accept`. Commit it. After a merge conflict, keep either side and run `gen review`.
format: 1

provider:
  - {"row":"server endpoint","text":"endpoint defaults to https://bakery.invalid","decision":"bdfd328a639c"}
  - {"row":"scope team_id","text":"team_id: set once in the provider block, for each resource that has it","decision":"9f0160c4a8e1"}

resources:

  "loaf":
    - {"row":"create","text":"POST /loaves; query teamId={team_id}; sends all arguments; nothing is awaited","decision":"8c4833189a15","schema":"38576924f34f","quotes":["One."]}
    - {"row":"read","text":"GET /loaves/{id}; query teamId={team_id}","decision":"d549177080c7","schema":"38576924f34f","quotes":["One."]}
    - {"row":"update","text":"PATCH /loaves/{id}; query teamId={team_id}; sends the changed arguments; always with name","decision":"6c0fc7757d23","schema":"38576924f34f","quotes":["One."]}
    - {"row":"destroy","text":"DELETE /loaves/{id}; query teamId={team_id}","decision":"68ac40045997","schema":"38576924f34f","quotes":["Deleted."]}
    - {"row":"gone","text":"404, 410; no value of the object means gone","decision":"bb5bb1b3a774"}
    - {"row":"import","text":"{id}, {team_id}/{id}","decision":"9b06cf117df8"}
    - {"row":"jq attributes.dough.weight.from","text":"attributes.dough.weight.from: . / 1000; the sample 1 gives 0.001","decision":"6500f95daff1"}
    - {"row":"jq attributes.dough.weight.to","text":"attributes.dough.weight.to: . * 1000; the sample 0.001 gives 1","decision":"ea1d2d5dd34a"}
    - {"row":"jq attributes.grains.from","text":"attributes.grains.from: split(\",\"); the sample \"text\" gives [\"text\"]","decision":"eddd4e40c4be"}
    - {"row":"jq attributes.grains.to","text":"attributes.grains.to: join(\",\"); the sample [\"text\"] gives \"text\"","decision":"13734eabcd61"}
    - {"row":"jq update.to","text":"update.to: .reason = \"terraform\"; the sample {\"dough\":{\"weight\":1},\"fresh\":true,\"grains\":\"text\",\"id\":\"text\",\"name\":\"text\"} gives {\"dough\":{\"weight\":1},\"fresh\":true,\"grains\":\"text\",\"id\":\"text\",\"name\":\"text\",\"reason\":\"terraform\"}","decision":"20c3f1870730"}
    - {"row":"attribute announce","text":"bool, optional; only the create sends it; never read back; not in the update's body; reads do not set it","decision":"b78a88d8f70b","schema":"2662af7d5312"}
    - {"row":"attribute dough","text":"object, optional; removal resets it","decision":"2da3483fb480","schema":"dc6c34dfffac"}
    - {"row":"attribute dough.weight","text":"integer, optional; removal resets it","decision":"53c416aa98e2","schema":"7b9abf92fda0"}
    - {"row":"attribute fresh","text":"bool, optional; false if unset","decision":"22b437674a49","schema":"cbb05d21edc3"}
    - {"row":"attribute grains","text":"list(string), optional","decision":"70b30120d127","schema":"819f7ab281ce"}
    - {"row":"attribute id","text":"string, computed","decision":"b8a2b517995e","schema":"dde56d4f5f22"}
    - {"row":"attribute name","text":"string, required","decision":"b27f07d7fa67","schema":"11f5708c613b"}
    - {"row":"attribute team_id","text":"string, optional; defaults to the provider's team_id; replaces; never read back; in neither body; reads do not set it","decision":"994ca7b817dd","schema":"4f53cda18c2b"}

  "oven":
    - {"row":"create","text":"POST /ovens; query teamId={team_id}; sends all arguments; nothing is awaited","decision":"5341136eee52","schema":"38576924f34f","quotes":["One."]}
    - {"row":"read","text":"GET /ovens/{id}; query teamId={team_id}","decision":"fa4c814ebc1a","schema":"38576924f34f","quotes":["One."]}
    - {"row":"update","text":"none","decision":"74234e98afe7"}
    - {"row":"destroy","text":"DELETE /ovens/{id}; query teamId={team_id}","decision":"e06f7c48f741","schema":"38576924f34f","quotes":["Deleted."]}
    - {"row":"then POST /ovens/{id}/trays","text":"POST /ovens/{id}/trays; adds an element to trays; sends \"{trays.to-add}\"","decision":"96404bde53dc","schema":"38576924f34f","quotes":["One."]}
    - {"row":"then PATCH /ovens/{id}/trays/{trays.to-patch.id}","text":"PATCH /ovens/{id}/trays/{tray_id}; updates an element of trays, with its changed members; {tray_id} is trays.to-patch.id; sends {\"...\":\"{trays.to-patch}\",\"label\":\"{trays.to-patch.label}\"}; by the attributes, at /ovens/{id}/trays/{trays.to-patch.id}","decision":"bbd368133775","schema":"38576924f34f","quotes":["One."]}
    - {"row":"then DELETE /ovens/{id}/trays/{trays.to-remove.id}","text":"DELETE /ovens/{id}/trays/{tray_id}; removes an element from trays; {tray_id} is trays.to-remove.id; by the attributes, at /ovens/{id}/trays/{trays.to-remove.id}","decision":"2a1ad89b5154","schema":"38576924f34f","quotes":["Deleted."]}
    - {"row":"gone","text":"404, 410; no value of the object means gone","decision":"bb5bb1b3a774"}
    - {"row":"import","text":"{id}, {team_id}/{id}","decision":"9b06cf117df8"}
    - {"row":"attribute id","text":"string, computed","decision":"b8a2b517995e","schema":"cfb22056948e"}
    - {"row":"attribute name","text":"string, required; replaces","decision":"b01e0234f3a6","schema":"cd5306e82950"}
    - {"row":"attribute team_id","text":"string, optional; defaults to the provider's team_id; replaces; never read back; in neither body; reads do not set it","decision":"994ca7b817dd","schema":"4f53cda18c2b"}
    - {"row":"attribute trays","text":"list(object), optional; kept when removed; sent by POST /ovens/{id}/trays; elements matched by label; not in the update's body","decision":"3bfc52b01019","schema":"e8ab713a4398"}
    - {"row":"attribute trays.id","text":"string, computed","decision":"b8a2b517995e","schema":"34aef39c27b6"}
    - {"row":"attribute trays.label","text":"string, required; identifies the element","decision":"8f727f815922","schema":"df9ad208ca4e"}
    - {"row":"attribute trays.level","text":"integer, optional; removal resets it","decision":"fa6286e41059","schema":"0ed742012b9e"}
