//! The keys of attributes, and of the rules that match them.

use super::Value::{Any, Either, Flag, List, Map, Number, Object, Scalar, Text, Whole, Words};
use super::{Block, BlockKey, CHANGE, COUNT, Key, SCALARS, TEXTS, Value};
use crate::model::MappedKey;

impl MappedKey for AttributeKey {
    fn spelling(&self) -> &'static str {
        self.name()
    }
}

impl MappedKey for SettingsKey {
    fn spelling(&self) -> &'static str {
        self.name()
    }
}

blocks! {
    ATTRIBUTE_BLOCKS =>
    ATTRIBUTE as AttributeKey + SETTINGS: "The settings of one attribute, written under `attributes`, as in `attributes: {colour: {rename: color}}`. An entry under `rules` takes these keys too." {
        Rename = "rename": Text => "The attribute's new name in Terraform, as in `colour: {rename: color}`.";
        RenameFrom = "rename_from" [Reads]: Text => "The API property to rename. For example, `kind: {rename_from: \"@type\"}` gives the property `@type` the attribute name `kind`.";
        From = "from" [Replaced, Reads]: Either(&[Text, Object(&WIRE)]) => "Where responses have the attribute's value, as in `from: owner.id`. `*` selects each element of a list, as in `roles.*.id`. To convert the value too, write an object with `as` or `jq`.";
        To = "to" [Replaced, OfArguments]: Either(&[Text, Object(&WIRE)]) => "Where the provider puts the attribute's value in request bodies, as in `to: ownerId`. To convert the value too, write an object with `as` or `jq`.";
        As = "as" [Replaced]: Either(&[Words(&["string", "number", "uppercase", "lowercase"]), Map(&Any)]) => "How requests and responses both represent the value. A table gives an enum its names: with `{slow: 1, fast: 2}`, users write `\"slow\"` or `\"fast\"`, also in a list, and the API gets 1 or 2. The type, the validator and the default follow from the table. For one direction, write `as` under `from` or `to`.";
        Extra = "extra": Flag => "Adds an attribute that the API does not have, for use in your Rust hooks or in a `body` template such as `{reason: \"{reason}\"}`. The attribute is an optional string by default.";
        Undocumented = "undocumented" [OfArguments]: Flag => "Declares that the API has this attribute, although the OpenAPI document omits it from some or all bodies. The provider then sends and reads the attribute. Add `computed: true` if requests lack it, `read: never` if responses lack it, or `replace: true` if updates lack it. A `type` that you give overrides the documented type. If neither exists, the attribute is a string.";
        Inferred = "inferred" [Unchecked]: Words(&["keep", "undo"]) => "With `undo`, `gen` does not apply its conventions, such as making `updated_at` computed, to this attribute. Default: `keep`, so each setting changes only what it names.";
        Version = "version": Value::Name => "For a write-only argument: the name of a number argument to add, such as `password_version`. Users change that number to make the provider send the write-only value again.";
        Own = "own" [Clears]: Words(&["all", "listed"]) => "Which elements of a collection the provider manages. With `listed`, it manages only the elements that users configure, and leaves the others on the server. Default: `all`.";
        KeptBy = "kept_by": Words(&["omission", "mask"]) => "How the server keeps a secret in this attribute when a request replaces the object around it. `omission` states that it keeps a secret that the request omits. `mask` states that it keeps the secret when the request has what reads show in its place, such as `*****`. Without this key, the provider does not send a request that may erase a secret whose value it does not know.";
        Reference = "reference" [Unchecked]: Either(&[Text, Value::False]) => "The resource whose id the attribute holds, as in `reference: shelf`, or another of its attributes, as in `reference: shelf.slug`. `false` denies a reference that `gen` infers. Pages, examples, tests and `gen import` use it, and a cascading delete finds its children by it.";
        Block = "block": Words(&["single", "list", "set"]) => "Makes a resource's object or list of objects a nested block with this nesting mode, so that users write `limits { … }`. If you choose `list` or `set` for a single object, that object is the block's only element.";
        Variants = "variants": Words(&["nested", "flat"]) => "How a `oneOf` appears in Terraform. `nested`, the default, gives each alternative its own nested attribute. `flat` puts the attributes of all alternatives into one object.";
        MaxDepth = "max_depth": Whole(1, 10) => "How many levels of a recursive schema become nested attributes. Anything deeper becomes a string that holds JSON.";
    }
    SETTINGS as SettingsKey: "More settings of an attribute. Write them under `attributes`, as in `attributes: {name: {required: true}}`, or in an entry under `rules`." {
        Ignore = "ignore": Flag => "Leaves the attribute out of the Terraform schema. `false` keeps an attribute that an entry under `rules` would leave out.";
        Required = "required" [Clears]: Flag => "Users must configure the attribute.";
        Optional = "optional" [Clears]: Flag => "Users may configure the attribute or omit it.";
        Computed = "computed" [Clears]: Flag => "The server sets the attribute's value. If you also write `optional: true`, the server sets the value only when users omit it.";
        Default = "default" [Replaced, OfArguments, Clears]: Any => "The value that the attribute gets when users omit it. `default: server` lets the server choose, by making the attribute optional and computed. With `default: null`, requests that send the whole object include the omitted attribute as a JSON null. With `clear: reset`, only a removal gives the attribute this value, and one that users never configured stays.";
        Const = "const" [Replaced, OfArguments, Clears]: Any => "The only value that the attribute can have. The provider includes this value in every request that sends the whole object.";
        Hide = "hide": Flag => "Leaves an attribute with a fixed value (`const`) out of the Terraform schema. The provider still sends the value.";
        Sensitive = "sensitive": Flag => "Terraform hides the value in its output. If users remove a sensitive argument from their configuration, an update clears it. One that they never configured stays. Write `false` to confirm that an attribute is not a secret.";
        WriteOnly = "write_only" [OfArguments, Reads, Clears]: Either(&[Flag, Words(&["twin"])]) => "`true` makes the argument write-only, which keeps its value out of the plan and the state. `twin` keeps the argument, and adds a write-only alternative beside it: `password_wo` and `password_wo_version` for `password`. In a rule with a wildcard, `twin` applies to the sensitive arguments. Users of a write-only argument need Terraform 1.11 or later.";
        Replace = "replace" [Replaced, OfArguments]: Either(&[Flag, Object(&REPLACE)]) => "Whether changing the argument replaces the object. With `false`, the provider sends the new value in an update. There is one exception: the provider ignores the change if only the create operation accepts the argument, the API never returns it, and it is not a secret.";
        Stable = "stable": Flag => "Declares that updates never change this computed attribute, so plans keep its current value.";
        Volatile = "volatile" [Replaced]: Either(&[Flag, Object(&VOLATILE)]) => "Declares that any update may change this computed attribute, so each planned update shows it as known after apply. With `{with: name}`, only an update of `name` does, and other plans keep the current value.";
        Read = "read" [Reads]: Words(&["never", "always"]) => "Whether the provider reads the attribute from responses. With `never`, the state keeps the configured value whatever the server returns. With `always`, the provider reads the attribute even if the documented response lacks it.";
        Clear = "clear" [OfArguments, Clears]: Words(&["send_null", "send_empty", "omit", "reset"]) => "What the provider sends when users remove the argument from their configuration. `send_null` sends null, and `send_empty` an empty value such as `\"\"`; both make the argument optional and not computed, unless it has `default: server`, with which a value that users never configured stays. `omit` sends an update without the argument. `reset` makes the argument optional and computed, and lets the server choose a value again.";
        Equal = "equal" [Replaced]: Either(&[Words(&["exact", "similar", "json", "json_text", "subset", "case_insensitive", "timestamp", "date", "duration", "uuid", "ip", "cidr", "mac_address", "base64", "decimal", "url", "dns_name", "quantity", "float32", "float64"]), Object(&CANONICAL_FORM)]) => "Which differences between the configured and the returned value do not count as drift. For example, `case_insensitive` treats `Shop` and `shop` as equal. With `similar`, there is no diff or warning if the server adds a prefix or suffix, turns the value into a slug, or reorders it. `exact` tolerates none of these changes. With `subset`, the server may add properties to a JSON or dynamic value; for a map attribute, use `own: listed` instead. With `{jq: EXPRESSION}`, two values are equal if the expression gives the same result for both. By default, `gen` chooses by the property's OpenAPI `format`.";
        Order = "order": Either(&[Words(&["keep", "ignore"]), Object(&ORDER)]) => "Whether the order of a list matters. With `keep`, a different order on the server is drift; with `ignore`, it is not. `{key: name}` matches elements by their `name` instead of their position.";
        Type = "type" [Reads]: Text => "Overrides the attribute's type, as in `map(set(string))` or `object({name = string, size = optional(integer)})`. Inside `object(…)`, use the API's property names. A bare `list`, `set` or `map` keeps the documented element type. On a list of objects, `map` gives users a map by the `key` under `order`, and the API still gets the list. `json` is a string that holds JSON, and `dynamic` accepts any value. `reference` replaces an object argument with that object's id, and `reference(slug)` with its `slug`.";
        Validate = "validate" [OfArguments]: Either(&[Value::False, Object(&VALIDATE)]) => "Validators of the configured value, as in `{min: 1, max: 9}`. `validate: false` removes the validators that `gen` derives from the OpenAPI document's constraints, such as `maximum`.";
        Description = "description": Text => "The attribute's description, which replaces the description from the OpenAPI document.";
        Example = "example" [Replaced, Unchecked]: Any => "A valid value for the generated documentation and tests, which replaces the OpenAPI document's example. The value is published, so do not use a real secret.";
        Deprecated = "deprecated": Either(&[Text, Value::False]) => "Marks the attribute as deprecated, with this message. With `false`, the attribute is not deprecated even if the OpenAPI document says so.";
    }
    RULE as RuleKey + ATTRIBUTE + SETTINGS ["match"]: "An entry under `rules`, which applies settings to all attributes that match a pattern. If the pattern has a wildcard, `gen` skips attributes that a setting does not suit: `type: string` skips objects, for example." {
        Match = "match": Text => "A quoted pattern of the form `RESOURCE:ATTRIBUTE`. `*` matches any part of a name, `**` any number of nesting levels, and `{a,b}` either `a` or `b`. For example, `\"*:**.links\"` selects `links` at any depth of any resource.";
        Where = "where" [Replaced]: Map(&Any) => "Limits the rule to properties whose OpenAPI schema has all these keywords or vendor extensions, as in `{format: password}`. The value `false` also matches a schema that lacks the keyword. `{$ref: \"Brief*\"}` selects properties whose schema has a name that begins with `Brief`, and arrays of such a schema.";
    }
    WIRE as WireKey: "The object form of an attribute's `from` (responses) or `to` (requests). It says where the API's JSON has the value, and how to convert it." {
        At = "at": Text => "The path of the value in the JSON body, such as `status.power`.";
        As = "as": Either(&[Words(&["string", "number", "uppercase", "lowercase"]), Map(&Any)]) => "How the API represents the value: with `number`, for example, `true` is 1. You can also give a table from Terraform's values to the API's, as in `{\"true\": Y, \"false\": N}`. The table `{free: null}` means that the property is omitted when the value is `free`.";
        Jq = "jq": Text => "A jq expression that converts the value, such as `split(\",\")`. Give the Terraform type in the attribute's `type` key. The provider skips the expression for a null value, unless the expression begins with `. //`, as `. // 0` does.";
    }
    TRANSFORM as TransformKey ["jq"]: "A conversion of the JSON that the provider sends (`to`) or receives (`from`), for a resource or an operation." {
        Jq = "jq": Text => "A jq expression, which must produce exactly one result and cannot access the environment, files or the clock. `$plan` holds the resource's planned attributes and `$prior` those in the state, as in `$plan.name`. An expression that converts a request can also use `$current`, the object as the server has it now.";
    }
    CANONICAL_FORM as CanonicalFormKey ["jq"]: "Equality by a canonical form, for an attribute or a resource: values with the same form cause no diff in plans, after writes and after an import." {
        Jq = "jq": Text => "A jq expression that turns a value into its canonical form, such as `ascii_downcase`. For an object or a resource, its input has the arguments that it names, and its result has the form of each argument to compare, as in `{readers: (.readers + .writers | unique)}`. It has no variables.";
    }
    VALIDATE as ValidateKey: "Validators of an attribute's value, or of each element of a collection. Each key replaces the matching constraint of the OpenAPI document, as `max` replaces `maximum`." {
        Min = "min": Number => "The minimum value.";
        Max = "max": Number => "The maximum value.";
        MinLength = "min_length": COUNT => "The minimum number of characters.";
        MaxLength = "max_length": COUNT => "The maximum number of characters.";
        MinItems = "min_items": COUNT => "The minimum number of elements.";
        MaxItems = "max_items": COUNT => "The maximum number of elements.";
        Pattern = "pattern": Text => "A regular expression (ECMA-262).";
        OneOf = "one_of": List(&Scalar) => "The allowed values.";
        Jq = "jq" [Unchecked]: Text => "A jq condition that the value must satisfy, or else the plan fails with `message`. `.` is the value, or each element of a collection, and `$plan` has all arguments of the resource, as in `. <= $plan.most`.";
        Message = "message" [Unchecked]: Text => "The error for a value that does not satisfy `jq`.";
        At = "at" [Unchecked]: Text => "In an object, the member at which that error points. Default: the first that `jq` reads.";
    }
    ORDER as OrderKey ["key"]: "A list whose elements are matched by a key." {
        Key = "key": Text => "The attribute that identifies an element.";
    }
    REPLACE as ReplaceKey ["when"]: "Replaces the object only for certain changes of an argument, as in `replace: {when: shrinks}`." {
        When = "when": Either(&[CHANGE, List(&CHANGE)]) => "The changes that replace the object. `shrinks` and `grows` mean that a number or a collection gets smaller or larger. `set` is a change from null to a value, and `unset` the reverse. `{from: paid, to: free}` is a change between those two values.";
    }
    VOLATILE as VolatileKey ["with"]: "Names the arguments that a computed attribute changes with, as in `volatile: {with: name}`. If another update changes it, that apply fails once, and the state gets the new value." {
        With = "with": Either(&[Text, TEXTS]) => "The arguments, by their addresses in Terraform, such as `name` or `rules.port`. For an attribute of an element, an argument of the same element counts only in that element.";
    }
    TRANSITION as TransitionKey: "A change of an argument that replaces the object, as in `replace: {when: {from: paid, to: free}}`. If you omit `from` or `to`, or set it to `any`, it matches every value except null." {
        From = "from": SCALARS => "The argument's value before the change, or a list of such values.";
        To = "to": SCALARS => "The argument's value after the change, or a list of such values.";
    }
    RELATION as RelationKey: "A constraint between optional attributes of one object, as in `relations: [{conflicts: [ice, steam]}]`, or a rule between any arguments, as in `relations: [{jq: '.least <= .most', message: least must not exceed most}]`. If you have renamed an attribute, use its new name." {
        ExactlyOne = "exactly_one": TEXTS => "Users must set exactly one of these attributes.";
        AtLeastOne = "at_least_one": TEXTS => "Users must set at least one of these attributes.";
        Conflicts = "conflicts": TEXTS => "Users may set at most one of these attributes.";
        Requires = "requires": Map(&TEXTS) => "Attributes that need other attributes. With `{certificate: [key]}`, users who set `certificate` must also set `key`.";
        Jq = "jq" [Unchecked]: Text => "A jq condition that the configuration must satisfy, or else the plan fails with `message`. `.` has all arguments, with null for an omitted one. The rule waits while an argument that it reads is unknown, and does not apply if it would compare null by `<` or `>`.";
        Message = "message" [Unchecked]: Text => "The error for a configuration that does not satisfy `jq`.";
        At = "at" [Unchecked]: Text => "The argument at which that error points. Default: the first that `jq` reads.";
    }
}
