resources:
  ant: {list: {pagination: {cursor: token, next: following.key, size: {amount: 40}, more: /further}}}
  bee: {list: {pagination: {after: from_key, property: key, max: 10}}}
  crow: {list: {pagination: {page: p, first: 0, total: sum}}}
  deer: {list: {pagination: {offset: from, size: amount}}}
  eel: {list: {pagination: {next_url: rest}}}
  fly: {list: {pagination: link_header}}
  gull: {list: {pagination: none}}
  hare: {list: {pagination: {max: 7}}}
