resources:
  kubernetes_config_map: {create: {data: {a: "1"}}, update: {data: {a: "2"}}}
  kubernetes_secret: {create: {data: {a: MQ==}}, update: {data: {a: Mg==}}}
  kubernetes_service: {create: {spec: {ports: [{port: 80}]}}, update: {spec: {ports: [{port: 81}]}}}
  kubernetes_deployment:
    create:
      spec: {selector: &app {match_labels: {app: a}}, template: {metadata: {labels: {app: a}}, spec: {containers: [{name: a, image: "a:1"}]}}}
    update:
      spec: {selector: *app, template: {metadata: {labels: {app: a}}, spec: {containers: [{name: a, image: "a:2"}]}}}
