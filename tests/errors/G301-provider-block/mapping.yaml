version: 7
provider:
  extra_headers: true
  auth: {headers: {scheme: gate}}
