extensions: [x-speakeasy]
