version: 7
resources:
  bed:
    attributes:
      id: {replace: {when: set}}
      cover: {replace: {when: grows}}
      size: {default: 1, replace: {when: unset}}
      soil: {replace: {when: {to: rock}}}
