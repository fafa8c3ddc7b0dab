include: [parts/*.yaml, parts/a.yaml, more/*.yaml, ../other.yaml]
resources:
  lamp: {examples: [/etc/passwd, lamp.tf]}
