"""Wrappers, paths, verbs, statuses and encodings that the product has no word or shape for: `styles/run --plugin`."""
import style
from style import NAME, OBJECT

style.REQUESTS.update({
    "two_deep": {"change": {"payload": OBJECT}},
    "batch_beside_option": {"batch": {"rows": [OBJECT]}, "quiet": False},
})
style.RESPONSES.update({
    "list_of_one": [OBJECT],
    "three_deep": {"reply": {"hits": [{"rank": 1, "source": OBJECT}]}, "ok": True},
    "name_below_noun": {"nouns": {NAME: OBJECT}, "count": 1},
})
style.LISTS.update({"two_deep": {"page": {"rows": [OBJECT], "size": 50}}})
style.PATHS.update({
    "key_then_verb": {"create": "POST /nouns/verb", "read": "GET /nouns/{key}/verb path", "update": "POST /nouns/{key}/verb path",
                      "delete": "POST /nouns/{key}/verb path", "list": "GET /nouns/verb"},
    "dotted": {"create": "POST /noun.verb", "read": "GET /noun.verb query", "update": "POST /noun.verb body",
               "delete": "POST /noun.verb body", "list": "GET /noun.verb"},
    "verb_first": {"create": "POST /verb/noun", "read": "POST /verb/noun body", "update": "POST /verb/noun body",
                   "delete": "POST /verb/noun body", "list": "POST /verb/nouns"},
    "post_by_name": {"upsert": "POST /noun/{key} path", "read": "GET /noun/{key} path", "delete": "DELETE /noun/{key} path", "list": "GET /nouns"},
    "query_keys": {"create": "PUT /noun", "read": "GET /noun query", "update": "POST /noun query", "delete": "DELETE /noun query", "list": "GET /nouns"},
})
for step, verbs in {"create": ["mint", "insert"], "upsert": ["ensure"], "read": ["inspect", "fetch"], "update": ["tweak", "amend"],
                    "delete": ["discard", "erase"], "list": ["browse"]}.items():
    style.VERBS[step] += verbs
style.MISSING.update({
    "422": (422, {"errors": [{"kind": "row_vanished", "text": "Eintrag fehlt"}]}),
    "500": (500, {"error": "sql: zero rows in the result"}),
    "409": (409, {"reason": "dangling"}),
})
style.TOMBSTONES.update({"number": ("alive", 1, 0), "time": ("binned_on", "", "2031-05-04T10:00:00Z")})
style.ENCODINGS.update({
    "flags_as_words": lambda role, value: ("yes" if value else "no") if role == "flag" else value,
    "enum_in_capitals": lambda role, value: value.upper() if role == "mode" else value,
    "enum_as_number": lambda role, value: ["basic", "plus", "ultra"].index(value) if role == "mode" else value,
    "flags_as_strings": lambda role, value: str(value).lower() if role == "flag" else value,
    "number_with_unit": lambda role, value: {"amount": value, "unit": "d"} if role == "size" else value,
})
