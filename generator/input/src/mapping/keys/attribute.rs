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
        "default": Any => "Its default value, or `server` for optional and computed.";
        "const": Any => "Its only value, sent with every full body.";
        "hide": Flag => "Keeps a `const` out of the Terraform schema.";
        "sensitive": Flag => "Terraform hides the value. `false` confirms that it is not a secret.";
        "write_only": Flag => "Keeps the value out of plan and state (Terraform 1.11).";
        "replace": Either(&[Flag, Object(&REPLACE)]) => "Whether a change replaces the object.";
        "stable": Flag => "A computed value survives updates, so plans keep it.";
        "volatile": Flag => "A computed value may change with every update.";
        "read": Words(&["never", "always"]) => "With `never`, responses are ignored and the configured value stays. With `always`, they are read although the document lacks the property.";
        "clear": Words(&["send_null", "send_empty", "omit", "reset"]) => "What is sent when it is removed from the configuration. The first two make it optional and not computed. With `reset` it is optional and computed, and the server chooses again.";
        "equal": Words(&["exact", "similar", "json", "json_text", "subset", "case_insensitive", "timestamp", "date", "duration", "uuid", "ip", "cidr", "mac_address", "base64", "decimal", "url", "dns_name", "quantity", "float32", "float64"]) => "Semantic equality: which representations count as the same value. `similar` accepts without a warning what a write returns with a qualifier, as a slug or in another order. Default: by `format`.";
        "order": Either(&[Words(&["keep", "ignore"]), Object(&ORDER)]) => "Whether the order of a list matters.";
        "type": Text => "`json`, `dynamic`, `string`, `number`, `integer` or `bool`; or `list`, `set` or `map`, optionally of one of the last four: `map(string)`.";
        "validate": Either(&[Value::False, Object(&VALIDATE)]) => "Validators of the configured value. `false` drops those from the document.";
        "description": Text => "Replaces the document's description.";
        "deprecated": Either(&[Text, Value::False]) => "A deprecation message; `false` removes the document's.";
    }
    RULE + ATTRIBUTE + SETTINGS ["match"]: "Settings for all attributes that match. A setting skips the attributes that it does not fit." {
        "match": Text => "`RESOURCE:ATTRIBUTE`, in quotes. `*` matches within a name, `**` any number of nesting levels, `{a,b}` either.";
        "where": Map(&Any) => "Schema keywords or vendor extensions that the property must all have: `{format: password}`. `false` also matches an absent one.";
    }
    WIRE: "Where the API has a value, and how it spells it." {
        "at": Text => "The property path.";
        "as": Either(&[Words(&["string", "number", "uppercase", "lowercase"]), Map(&Any)]) => "The API's spelling, or its values by Terraform's: `{\"true\": Y, \"false\": N}`. `null` is an omitted property.";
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
