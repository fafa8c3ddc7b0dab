version: 7
resources:
  lamp:
    at: /lamps
    list: {pagination: {cursor: page_tokn, next: meta.next_tokn, more: more}}
