resources:
  note:
    at: /notes
    attributes:
      title: {type: string}
      plan: {equal: subset}
      shape: {type: json, equal: subset}
      source: {equal: subset}
      body: {type: dynamic}
      exact: {equal: json}
