# Written by `gen review --accept`. Commit it. After a merge conflict, keep either side and run `gen review`.
format: 1

provider:
  - {"row":"server endpoint","text":"endpoint defaults to https://api.acme.example","decision":"46384e5f15ef"}
  - {"row":"credential api_key","text":"api_key: sent as the header \"X-Key: {api_key}\"","decision":"f317b9387a72"}
  - {"row":"scheme key","text":"key","quotes":["type: apiKey, in: header, name: X-Key","Write the word Depot, a space and then the key."]}

resources:

  "depot":
    - {"row":"create","text":"POST /depots; sends all arguments; nothing is awaited","decision":"13d8f664abf4","schema":"38576924f34f","quotes":["Open a depot","Only the owners of an account may use this operation.","Created","{\"kind\":\"cold\"}"]}
    - {"row":"read","text":"GET /depots/{id}","decision":"5773cf56ab8c","schema":"38576924f34f","quotes":["Get a depot","OK"]}
    - {"row":"update","text":"PUT /depots/{id}; sends all arguments","decision":"7d4703329917","schema":"38576924f34f","quotes":["Edit a depot","Bays that the request omits are removed.","Only the owners of an account may use this operation.","OK"]}
    - {"row":"destroy","text":"DELETE /depots/{id}","decision":"5af1c9935deb","schema":"38576924f34f","quotes":["Close a depot","A closed depot can still be read for 30 days.","Closed"]}
    - {"row":"unsent destroy query purge","text":"query purge; boolean","schema":"20b490d1c598","quotes":["Erases the depot at once."]}
    - {"row":"gone","text":"404, 410; no value of the object means gone","decision":"bb5bb1b3a774"}
    - {"row":"import","text":"{id}","decision":"14a71ba62fdf"}
    - {"row":"unused POST /depots/{}/resize","text":"POST /depots/{id}/resize; takes size","schema":"6c40cfd73c04","quotes":["Change the size"]}
    - {"row":"attribute bays","text":"list(object), optional","decision":"9b1086180831","schema":"9a78c4086cd3"}
    - {"row":"attribute bays.label","text":"string, optional","decision":"64e1ca23cf09","schema":"819f7ab281ce","quotes":["Painted on the floor."]}
    - {"row":"attribute bays.use","text":"string, optional; server's default; one of loading, parking","decision":"e574b9a7190b","schema":"cdb5bc59e03f"}
    - {"row":"attribute gate","text":"string, optional; replaces; never read back","decision":"7dee8f74b73f","schema":"f266996c9831","quotes":["x-audited: true"]}
    - {"row":"attribute id","text":"string, computed","decision":"b8a2b517995e","schema":"7b5b2beeefbf"}
    - {"row":"attribute name","text":"string, required","decision":"b27f07d7fa67","schema":"11f5708c613b","quotes":["The name of the depot."]}
    - {"row":"attribute phase","text":"string, computed; reads have open, shut","decision":"68d34c27a416","schema":"bfa19bc68678"}
    - {"row":"attribute size","text":"string, required; replaces; string in the create, integer in the read","decision":"7c5a7bdaa633","schema":"1e56d70a67b3","quotes":["In square metres, such as \"200m2\"."]}

  "van":
    - {"row":"create","text":"POST /vans; sends all arguments; nothing is awaited","decision":"80d45b904b69","schema":"38576924f34f","quotes":["Register a van","Created"]}
    - {"row":"read","text":"GET /vans/{id}","decision":"11065f4a1f14","schema":"38576924f34f","quotes":["OK"]}
    - {"row":"update","text":"none","decision":"74234e98afe7"}
    - {"row":"destroy","text":"DELETE /vans/{id}","decision":"3f4ec30e68b8","schema":"38576924f34f","quotes":["Scrap a van","Deleted"]}
    - {"row":"gone","text":"404, 410; no value of the object means gone","decision":"bb5bb1b3a774"}
    - {"row":"import","text":"{id}","decision":"14a71ba62fdf"}
    - {"row":"attribute id","text":"string, computed","decision":"b8a2b517995e","schema":"cfb22056948e"}
    - {"row":"attribute plate","text":"string, required; replaces","decision":"f7f48f023091","schema":"cd5306e82950","quotes":["As the authority issued it."]}
