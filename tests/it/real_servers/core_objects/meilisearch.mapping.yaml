rules:
  - {match: "index_settings:{displayed_attributes,searchable_attributes,ranking_rules,faceting,pagination,typo_tolerance}", default: server}
  - {match: "*:**.{enabled,min_word_size_for_typos,one_typo,two_typos}", default: server}
