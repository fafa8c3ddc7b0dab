extensions: [x-terraform, x-kubernetes, x-google, x-xgen]
