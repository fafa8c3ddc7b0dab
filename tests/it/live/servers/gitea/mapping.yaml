version: 2
provider: {auth: {token: {scheme: AuthorizationHeaderToken, prefix: "token "}}}
