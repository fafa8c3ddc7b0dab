version: 7
resources:
  disk:
    attributes:
      size:
        type: string
        validate: {pattern: '^[0-9]+[MG]$'}
        example: 10G
        from: {jq: 'if . % pow(2; 30) == 0 then "\(. / pow(2; 30))G" else "\(. / pow(2; 20))M" end'}
        equal: {jq: '(.[:-1] | tonumber) * {M: 1, G: 1024}[.[-1:]]'}
