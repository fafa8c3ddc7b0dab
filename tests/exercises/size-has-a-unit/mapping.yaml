version: 7
resources:
  disk:
    attributes:
      size:
        type: string
        validate: {pattern: '^[0-9]+[MG]$'}
        example: 10G
        from:
          jq: |
            def bytes: (.[:-1] | tonumber) * {M: pow(2; 20), G: pow(2; 30)}[.[-1:]];
            . as $bytes
            | first(($plan.size, $prior.size) | select(try (bytes == $bytes) catch false))
              // if . % pow(2; 30) == 0 then "\(. / pow(2; 30))G" else "\(. / pow(2; 20))M" end
