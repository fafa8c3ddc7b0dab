provider:
  auth:
    gardener: {call: signIn}
    visitor: {call: openSession, token: "header:X-Subject-Token"}
