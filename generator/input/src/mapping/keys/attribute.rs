//! The keys of attributes, and of the rules that match them.

use super::Value::{Any, Either, Flag, List, Map, Number, Object, Scalar, Text, Whole, Words};
use super::{Block, CHANGE, COUNT, Key, SCALARS, TEXTS, Value};

blocks! {
    ATTRIBUTE_BLOCKS =>
    ATTRIBUTE + SETTINGS: "One attribute. Rules take these keys too." {
        "rename": Text => "Its new name.";
        "rename_from": Text => "The API property that gets this entry's name.";
        "from": Either(&[Text, Object(&WIRE)]) => "Its property path in responses, and its spelling there. `*` is each element of a list: `roles.*.id`.";
        "to": Either(&[Text, Object(&WIRE)]) => "Its property path in requests, and its spelling there.";
        "extra": Flag => "Adds an attribute that the API does not have, for hooks and fixed bodies. It is an optional string by default.";
        "undocumented": Flag => "The API has the attribute, although the document omits it in some or all bodies. It is in requests and responses, unless `computed`, `read: never` or `replace: true` leaves some out, and its `type` holds whatever the document says. Default type: the document's, else `string`.";
        "inferred": Words(&["keep", "undo"]) => "With `keep`, the other keys change only what they name. With `undo`, any entry for the attribute also turns off what `gen` infers by convention, such as that `updated_at` is computed. Default: `undo`, with a warning where that matters.";
        "version": Value::Name => "Adds a number attribute of this name that tracks changes of a write-only value.";
        "own": Words(&["all", "listed"]) => "With `listed`, elements that are not configured are left alone. Default: `all`.";
        "block": Words(&["single", "list", "set"]) => "In a resource, makes an object or a list of objects a nested block. An object in a `list` or `set` is its only element.";
        "variants": Words(&["nested", "flat"]) => "A `oneOf` becomes an attribute per variant (the default), or one flat object.";
        "max_depth": Whole(1, 10) => "How many levels of a recursive schema are expanded before it becomes a JSON string.";
    }
    SETTINGS: "Further keys of an attribute's entry and of a rule." {
        "ignore": Flag => "Leaves the attribute out. `false` undoes a rule.";
        "required": Flag => "It must be configured.";
        "optional": Flag => "It may be configured.";
        "computed": Flag => "The API sets it; with `optional`, only if it is not configured.";
        "default": Any => "Its default value, or `server` for optional and computed. With `null`, full bodies have the property as null while it is unset.";
        "const": Any => "Its only value, sent with every full body.";
        "hide": Flag => "Keeps a `const` out of the Terraform schema.";
        "sensitive": Flag => "Terraform hides the value. Removing it then keeps it on the server, unless `clear` is set. `false` confirms that it is not a secret.";
        "write_only": Flag => "Keeps the value out of plan and state (Terraform 1.11).";
        "replace": Either(&[Flag, Object(&REPLACE)]) => "Whether a change replaces the object. With `false`, updates send it. In mapping version 5, a change is ignored instead if only the create accepts the argument, no read returns it, and it is not a secret.";
        "stable": Flag => "A computed value survives updates, so plans keep it.";
        "volatile": Flag => "A computed value may change with every update.";
        "read": Words(&["never", "always"]) => "With `never`, responses are ignored and the configured value stays. With `always`, they are read although the document lacks the property.";
        "clear": Words(&["send_null", "send_empty", "omit", "reset"]) => "What is sent when it is removed from the configuration. The first two make it optional and not computed. With `reset` it is optional and computed, and the server chooses again.";
        "equal": Words(&["exact", "similar", "json", "json_text", "subset", "case_insensitive", "timestamp", "date", "duration", "uuid", "ip", "cidr", "mac_address", "base64", "decimal", "url", "dns_name", "quantity", "float32", "float64"]) => "Semantic equality: which representations count as the same value. With `similar`, there is no diff or warning if the server adds a prefix or suffix, makes a slug, or changes the order. `exact` accepts none of that. With `subset`, a JSON or dynamic value may have further members on the server; for a map, use `own`. Default: by `format`.";
        "order": Either(&[Words(&["keep", "ignore"]), Object(&ORDER)]) => "Whether the order of a list matters.";
        "type": Text => "A Terraform type such as `map(set(string))` or `object({name = string, size = optional(integer)})`, whose members are the API's properties. `list`, `set` and `map` alone keep the elements; `json` is a JSON string, and `dynamic` any value. `reference` sends the id of an object, and `reference(slug)` another of its properties.";
        "validate": Either(&[Value::False, Object(&VALIDATE)]) => "Validators of the configured value. `false` drops those from the document.";
        "description": Text => "Replaces the document's description.";
        "example": Any => "A valid value that is fit to publish. It replaces the document's example in pages and tests.";
        "deprecated": Either(&[Text, Value::False]) => "A deprecation message; `false` removes the document's.";
    }
    RULE + ATTRIBUTE + SETTINGS ["match"]: "Settings for all attributes that match. A setting skips the attributes that it does not fit." {
        "match": Text => "`RESOURCE:ATTRIBUTE`, in quotes. `*` matches within a name, `**` any number of nesting levels, `{a,b}` either.";
        "where": Map(&Any) => "Schema keywords or vendor extensions that the property must all have: `{format: password}`. `false` also matches an absent one. `$ref` may be a pattern for the name of its schema, or of its elements' schema: `\"{Brief,Nested}*\"`.";
    }
    WIRE: "Where the API has a value, and how it spells it." {
        "at": Text => "The property path.";
        "as": Either(&[Words(&["string", "number", "uppercase", "lowercase"]), Map(&Any)]) => "How the API spells the value, or a table from Terraform's values to the API's: `{\"true\": Y, \"false\": N}`. `null` is an omitted property.";
        "jq": Text => "A jq expression that converts the value; `type` is then Terraform's type. It is skipped for a null value, unless it begins with `. //`.";
    }
    TRANSFORM ["jq"]: "A change of the API's JSON." {
        "jq": Text => "A jq expression with exactly one result, and without access to the environment, files or the clock. `$plan` and `$prior` are the resource's values by attribute name. In a request, `$current` is the object as a fresh read returns it.";
    }
    VALIDATE: "Validators of a value, or of each element. Each replaces the document's validator of the same kind." {
        "min": Number => "The minimum value.";
        "max": Number => "The maximum value.";
        "min_length": COUNT => "The minimum number of characters.";
        "max_length": COUNT => "The maximum number of characters.";
        "min_items": COUNT => "The minimum number of elements.";
        "max_items": COUNT => "The maximum number of elements.";
        "pattern": Text => "A regular expression (ECMA-262).";
        "one_of": List(&Scalar) => "The allowed values.";
    }
    ORDER ["key"]: "A list whose elements are matched by a key." {
        "key": Text => "The attribute that identifies an element.";
    }
    REPLACE ["when"]: "Replacement on some changes only." {
        "when": Either(&[CHANGE, List(&CHANGE)]) => "A number or collection `shrinks` or `grows`, null is `set`, a value is `unset`, or it changes between given values.";
    }
    TRANSITION: "A change between values. A missing side, or `any`, is any value but null." {
        "from": SCALARS => "The old values.";
        "to": SCALARS => "The new values.";
    }
    RELATION: "A constraint on optional attributes of one object, by their final names." {
        "exactly_one": TEXTS => "Exactly one must be set.";
        "at_least_one": TEXTS => "At least one must be set.";
        "conflicts": TEXTS => "At most one may be set.";
        "requires": Map(&TEXTS) => "If the key is set, the listed ones must be set too.";
    }
}
