# Written by `gen review --accept`. Commit it. After a merge conflict, keep either side and run `gen review`.
format: 1

provider:
  - {"row":"server endpoint","text":"endpoint defaults to http://127.0.0.1:8001","decision":"6fb50b0c4139"}
  - {"row":"credential api_key","text":"api_key: sent as the header \"X-Key: {api_key}\"","decision":"f317b9387a72"}
  - {"row":"scheme key","text":"key","quotes":["type: apiKey, in: header, name: X-Key"]}
  - {"row":"header X-Yard","text":"every request has X-Yard: north","decision":"37171d544cfb"}

resources:

  "hose":
    - {"row":"create","text":"POST /hoses; sends all arguments; nothing is awaited","decision":"047fb89d3232","schema":"38576924f34f","quotes":["OK"]}
    - {"row":"read","text":"GET /hoses/{id}","decision":"37df23eb10e4","schema":"38576924f34f","quotes":["OK"]}
    - {"row":"update","text":"none","decision":"74234e98afe7"}
    - {"row":"destroy","text":"DELETE /hoses/{id}","decision":"6206d7faa3c4","schema":"38576924f34f","quotes":["Removed"]}
    - {"row":"gone","text":"404, 410; no value of the object means gone","decision":"bb5bb1b3a774"}
    - {"row":"import","text":"{id}","decision":"14a71ba62fdf"}
    - {"row":"attribute id","text":"string, computed","decision":"b8a2b517995e","schema":"cfb22056948e"}
    - {"row":"attribute length","text":"integer, optional; kept when removed; replaces","decision":"0f81b6a95d5c","schema":"a95049778477"}

  "tray":
    - {"row":"create","text":"POST /trays; sends all arguments","decision":"752d9bc942a6","schema":"38576924f34f","quotes":["OK"]}
    - {"row":"read","text":"GET /trays/{trayId}; by the attributes, at /trays/{id}","decision":"4bd905c9ece4","schema":"38576924f34f","quotes":["OK"]}
    - {"row":"update","text":"PATCH /trays/{trayId}; sends the changed arguments; always with name; by the attributes, at /trays/{id}","decision":"18ec66238c1e","schema":"38576924f34f","quotes":["OK"]}
    - {"row":"destroy","text":"DELETE /trays/{trayId}; by the attributes, at /trays/{id}","decision":"bd6d80c27d31","schema":"38576924f34f","quotes":["Deleted"]}
    - {"row":"list","text":"GET /trays","decision":"cccc74722737"}
    - {"row":"wait create, update","text":"after create, update: polls the object's phase; done: dry, ready","decision":"cfdac09b731c"}
    - {"row":"gone","text":"404, 410; no value of the object means gone","decision":"bb5bb1b3a774"}
    - {"row":"import","text":"{id}","decision":"14a71ba62fdf"}
    - {"row":"settings timeouts","text":"timeouts: create 1200 s, read 1200 s, update 1200 s, delete 1200 s","decision":"7b98fc4eae07"}
    - {"row":"jq attributes.minutes.from","text":"attributes.minutes.from: . / 60; the sample 1 gives 0.01666666666666667","decision":"774f8fa3d3d0"}
    - {"row":"jq attributes.minutes.to","text":"attributes.minutes.to: . * 60; the sample 0.01666666666666667 gives 1.0000000000000002","decision":"c835ddc7523b"}
    - {"row":"jq attributes.note.from","text":"attributes.note.from: ltrimstr(\"# a \"); the sample \"text\" gives \"text\"","decision":"e990727101e9"}
    - {"row":"jq attributes.note.to","text":"attributes.note.to: \"# a \\(.)\"; the sample \"text\" gives \"# a text\"","decision":"65414c25d3ff"}
    - {"row":"attribute crop","text":"string, optional; removal resets it; one of artichoke_of_spring, beetroot_of_spring, cauliflower_of_spring, dandelion_of_spring, endive_of_spring, fennel_of_spring, garlic_of_spring, horseradish_of_spring, kohlrabi_of_spring, lettuce_of_spring, marjoram_of_spring","decision":"23a7361c3c39","schema":"bd4edf447515"}
    - {"row":"attribute id","text":"string, computed","decision":"b8a2b517995e","schema":"dde56d4f5f22"}
    - {"row":"attribute left","text":"object, optional","decision":"4366f5c561bf","schema":"dc6c34dfffac"}
    - {"row":"attribute left.shape","text":"string, optional","decision":"a5b107afc691","schema":"819f7ab281ce","quotes":["As seen from above."]}
    - {"row":"attribute lit","text":"bool, optional; false if unset","decision":"1d4a54b48b53","schema":"cbb05d21edc3"}
    - {"row":"attribute maker","text":"object, computed; has town; may change with each update","decision":"e6c530103ac8","schema":"4c9378bf0e92"}
    - {"row":"attribute minutes","text":"integer, optional; removal resets it","decision":"2870e54a359d","schema":"7b9abf92fda0"}
    - {"row":"attribute name","text":"string, required","decision":"b27f07d7fa67","schema":"11f5708c613b"}
    - {"row":"attribute note","text":"string, optional","decision":"69b551263d84","schema":"819f7ab281ce"}
    - {"row":"attribute phase","text":"string, computed; reads have dry, ready, wet; may change with each update","decision":"68d34c27a416","schema":"bb1118032994"}
    - {"row":"attribute right","text":"object, optional; members as in left","decision":"abfcc82dc00f","schema":"dc6c34dfffac"}
