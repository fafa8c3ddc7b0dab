version: 7
extensions: [x-ms, x-speakeasy, x-terraform]
