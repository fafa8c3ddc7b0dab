provider: {auth: {token: {scheme: AuthorizationHeaderToken, prefix: "token "}}}
