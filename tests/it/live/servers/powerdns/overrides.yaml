resources:
  powerdns_metadata: {create: {kind: "X-{unique}", metadata: [a]}, update: {metadata: [c, b]}}
  powerdns_cryptokey: {create: {keytype: csk, active: false}}
  powerdns_tsig_key: {create: {algorithm: hmac-sha256}}
  powerdns_record_set:
    create: {name: "{unique}.{powerdns_zone.name}", type: A, ttl: 60, changetype: REPLACE, records: [{content: 192.0.2.1}]}
    update: {ttl: 300}
  powerdns_autoprimary: {create: {ip: 192.0.2.53, nameserver: "{unique}.example.com"}}
