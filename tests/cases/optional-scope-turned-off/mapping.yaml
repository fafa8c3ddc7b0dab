provider: {parameters: {team_id: {in: []}}}
