resources:
  lamp:
    lock: {name}
    protect: yes
    wait: {on: [delete]}
    attributes: {watts: {clear: null}}
