version: 7
resources:
  account:
    at: /accounts
    id: sign_in_name
    read: {call: "GET /accounts/{sign_in_name}", unwrap: data}
    attributes:
      sign_in_name: {from: signInName, to: SignInName}
      display_name: {from: displayName, to: DisplayName}
      teams: {from: teams, to: Teams}
