rules:
  - {match: "press:sensors", skip: No read shows their secrets.}
  - {match: "press:valves", skip: No read shows their secrets.}
