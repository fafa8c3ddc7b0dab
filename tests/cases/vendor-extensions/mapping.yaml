extensions: [x-enum, x-ms, x-speakeasy, x-terraform, x-kubernetes]
