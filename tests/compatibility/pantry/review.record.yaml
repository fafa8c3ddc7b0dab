# Written by `gen review --accept`. Commit it. After a merge conflict, keep either side and run `gen review`.
format: 1

provider:

resources:

  "box":
    - {"row":"create","text":"POST /boxes; sends all arguments; nothing is awaited","decision":"cdd7fea82392","schema":"38576924f34f","quotes":["One."]}
    - {"row":"read","text":"GET /boxes; reads the response at /items; takes the element whose id is {id}; reads one page","decision":"28f35acf1f06","schema":"38576924f34f","quotes":["All."]}
    - {"row":"update","text":"PUT /boxes/{id}; sends all arguments","decision":"4a2a6a1acc98","schema":"38576924f34f","quotes":["One."]}
    - {"row":"destroy","text":"DELETE /boxes/{id}","decision":"4cc2e99c7063","schema":"38576924f34f","quotes":["Deleted."]}
    - {"row":"list","text":"GET /boxes; reads the response at /items","decision":"686589a62bdb"}
    - {"row":"gone","text":"404, 410, a list without it; no value of the object means gone","decision":"bb5bb1b3a774"}
    - {"row":"import","text":"{id}","decision":"14a71ba62fdf"}
    - {"row":"jq attributes.grace.to","text":"attributes.grace.to: . * 60; the sample 1 gives 60","decision":"c835ddc7523b"}
    - {"row":"jq attributes.rules.from","text":"attributes.rules.from: . - [\"default\"]; the sample [\"text\"] gives [\"text\"]","decision":"60ef924afcbd"}
    - {"row":"jq attributes.rules.to","text":"attributes.rules.to: .; the sample [\"text\"] gives [\"text\"]","decision":"7299b59de0b5"}
    - {"row":"jq attributes.slug.from","text":"attributes.slug.from: .; the sample \"text\" gives \"text\"","decision":"7299b59de0b5"}
    - {"row":"jq attributes.slug.to","text":"attributes.slug.to: gsub(\"\\\\W\"; \"-\"); the sample \"text\" gives \"text\"","decision":"d1ed3a7d0d7d"}
    - {"row":"jq attributes.weight.from","text":"attributes.weight.from: . / 1000; the sample 1 gives 0.001","decision":"6500f95daff1"}
    - {"row":"jq attributes.weight.to","text":"attributes.weight.to: . * 1000; the sample 0.001 gives 1","decision":"ea1d2d5dd34a"}
    - {"row":"jq list.from","text":"list.from: {items}; the sample {\"items\":[{\"grace\":1,\"id\":\"text\",\"name\":\"text\",\"rules\":[\"text\"],\"slug\":\"text\",\"weight\":1}]} gives {\"items\":[{\"grace\":1,\"id\":\"text\",\"name\":\"text\",\"rules\":[\"text\"],\"slug\":\"text\",\"weight\":1}]}","decision":"64e1685767b1"}
    - {"row":"jq read.from","text":"read.from: {items}; the sample {\"items\":[{\"grace\":1,\"id\":\"text\",\"name\":\"text\",\"rules\":[\"text\"],\"slug\":\"text\",\"weight\":1}]} gives {\"items\":[{\"grace\":1,\"id\":\"text\",\"name\":\"text\",\"rules\":[\"text\"],\"slug\":\"text\",\"weight\":1}]}","decision":"64e1685767b1"}
    - {"row":"attribute grace","text":"integer, optional; removal resets it","decision":"25276c5089d3","schema":"7b9abf92fda0"}
    - {"row":"attribute id","text":"string, computed","decision":"b8a2b517995e","schema":"dde56d4f5f22"}
    - {"row":"attribute name","text":"string, required","decision":"b27f07d7fa67","schema":"11f5708c613b"}
    - {"row":"attribute rules","text":"list(string), optional","decision":"37cae5a4cc55","schema":"b194dff288a0"}
    - {"row":"attribute slug","text":"string, optional; kept when removed","decision":"f8628048684b","schema":"819f7ab281ce"}
    - {"row":"attribute weight","text":"integer, optional; removal resets it","decision":"53c416aa98e2","schema":"7b9abf92fda0"}

  "jar":
    - {"row":"create","text":"POST /jars; sends all arguments; nothing is awaited","decision":"3bf4038fa227","schema":"38576924f34f","quotes":["One."]}
    - {"row":"read","text":"GET /jars/{id}","decision":"ede3ed14161b","schema":"38576924f34f","quotes":["One."]}
    - {"row":"update","text":"PATCH /jars/{id}; sends the changed arguments; always with name","decision":"bc3917f4157b","schema":"38576924f34f","quotes":["One."]}
    - {"row":"destroy","text":"DELETE /jars/{id}","decision":"1f0ebe16bba9","schema":"38576924f34f","quotes":["Deleted."]}
    - {"row":"list","text":"GET /jars","decision":"05b59304af98"}
    - {"row":"gone","text":"404, 410; no value of the object means gone","decision":"bb5bb1b3a774"}
    - {"row":"import","text":"{id}","decision":"14a71ba62fdf"}
    - {"row":"attribute id","text":"string, computed","decision":"b8a2b517995e","schema":"7b5b2beeefbf"}
    - {"row":"attribute name","text":"string, required","decision":"b27f07d7fa67","schema":"11f5708c613b"}
    - {"row":"attribute owner_id","text":"string, optional; removal resets it; the read's schema lacks it","decision":"efe3d039f0d8","schema":"29cfc4b6e554"}

  "jar_labels":
    - {"row":"create","text":"PATCH /jars/{id}/labels; sends the changed arguments; nothing is awaited; its response has no schema; by the attributes, at /jars/{jar_id}/labels","decision":"81fb16eb3a4e","schema":"38576924f34f","quotes":["Updated."]}
    - {"row":"read","text":"GET /jars/{id}/labels; by the attributes, at /jars/{jar_id}/labels","decision":"eec6b2e66725","schema":"38576924f34f","quotes":["All."]}
    - {"row":"update","text":"PATCH /jars/{id}/labels; sends the changed arguments; always with labels; by the attributes, at /jars/{jar_id}/labels","decision":"8803ef9b5f5b","schema":"38576924f34f","quotes":["Updated."]}
    - {"row":"destroy","text":"sends nothing: the object stays on the server","decision":"a5ee796e4cc4"}
    - {"row":"gone","text":"404, 410; no value of the object means gone","decision":"bb5bb1b3a774"}
    - {"row":"import","text":"{jar_id}","decision":"8119b80b8586"}
    - {"row":"attribute jar_id","text":"string, required; replaces; in neither body; reads do not set it","decision":"fa3693a302d8","schema":"4f53cda18c2b"}
    - {"row":"attribute labels","text":"set(object), required; sent at /labels, read at /*; array of object in the create, any in the read","decision":"ce2e79fa703f","schema":"eb463bdddcbc"}
    - {"row":"attribute labels.name","text":"string, required","decision":"b27f07d7fa67","schema":"abf450380d43"}
    - {"row":"attribute labels.value","text":"string, required","decision":"89c9ee393f79","schema":"abf450380d43"}

  "stove":
    - {"row":"create","text":"POST /stoves; sends all arguments inside data; reads the response at /data; nothing is awaited","decision":"b873f9de22a1","schema":"38576924f34f","quotes":["One."]}
    - {"row":"read","text":"GET /stoves/{id}; reads the response at /data","decision":"b17cb111f7c3","schema":"38576924f34f","quotes":["One."]}
    - {"row":"update","text":"PATCH /stoves/{id}; sends the changed arguments inside data; always with attributes_fuel, name, type, id; reads the response at /data","decision":"f4c4d011272e","schema":"38576924f34f","quotes":["One."]}
    - {"row":"destroy","text":"DELETE /stoves/{id}","decision":"81894a009e75","schema":"38576924f34f","quotes":["Deleted."]}
    - {"row":"gone","text":"404, 410; no value of the object means gone","decision":"bb5bb1b3a774"}
    - {"row":"import","text":"{id}","decision":"14a71ba62fdf"}
    - {"row":"attribute attributes_fuel","text":"string, optional; never read back; reads do not set it","decision":"cfe6da833fab","schema":"29cfc4b6e554"}
    - {"row":"attribute burner","text":"object, computed; at /attributes/burner; has since; may change with each update","decision":"8b60ed916ff5","schema":"7b78bf07c55a"}
    - {"row":"attribute fuel","text":"string, computed; at /attributes/burner/source; may change with each update","decision":"0e52029aa69b","schema":"7b5b2beeefbf"}
    - {"row":"attribute id","text":"string, computed","decision":"b8a2b517995e","schema":"7b5b2beeefbf"}
    - {"row":"attribute name","text":"string, required; at /attributes/name","decision":"05bb525b8e0a","schema":"11f5708c613b"}
    - {"row":"attribute type","text":"string, constant; is \"stoves\"","decision":"23920c466c81","schema":"b8808ae97094"}

  "tin":
    - {"row":"create","text":"POST /tins; sends all arguments; nothing is awaited","decision":"f346c3f102c5","schema":"38576924f34f","quotes":["One."]}
    - {"row":"unsent create property size","text":"property size; integer","schema":"b469bbf9ab5c"}
    - {"row":"read","text":"GET /tins/{id}","decision":"68996292069e","schema":"38576924f34f","quotes":["One."]}
    - {"row":"update","text":"PATCH /tins/{id}; sends the changed arguments; always with name","decision":"b19c00c4b9a3","schema":"38576924f34f","quotes":["One."]}
    - {"row":"unsent update property size","text":"property size; integer","schema":"b469bbf9ab5c"}
    - {"row":"destroy","text":"DELETE /tins/{id}","decision":"a8f2eda3b357","schema":"38576924f34f","quotes":["Deleted."]}
    - {"row":"gone","text":"404, 410; no value of the object means gone","decision":"bb5bb1b3a774"}
    - {"row":"import","text":"{id}","decision":"14a71ba62fdf"}
    - {"row":"attribute colour","text":"string, optional; sent at /colour, read at /status/colour","decision":"143d52afbcfb","schema":"819f7ab281ce"}
    - {"row":"attribute id","text":"string, computed","decision":"b8a2b517995e","schema":"dde56d4f5f22"}
    - {"row":"attribute name","text":"string, required","decision":"b27f07d7fa67","schema":"11f5708c613b"}
    - {"row":"attribute size","text":"integer, computed; at actual_size; may change with each update","decision":"98ae5cffe4d7","schema":"daac264547b6"}
    - {"row":"attribute status","text":"object, computed; has age; may change with each update","decision":"d68a1ff88ebb","schema":"4c9378bf0e92"}
