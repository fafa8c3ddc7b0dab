//! The mapping language as one table. The reader accepts exactly these keys; the JSON Schema and the
//! reference page are printed from them. Serde is not used: the reader keeps positions and collects
//! all errors.

use Value::{Any, Either, Flag, List, Map, Number, Object, Scalar, Text, Whole, Words};

/// What a key takes.
#[derive(Clone, Copy)]
pub enum Value {
    Any,
    Text,
    Flag,
    False,
    Number,
    /// An integer within inclusive bounds.
    Whole(u32, u32),
    /// A string, a number or a boolean.
    Scalar,
    Duration,
    /// Lower-case letters, digits and underscores.
    Name,
    ProviderName,
    Words(&'static [&'static str]),
    List(&'static Value),
    /// An object whose keys the user chooses.
    Map(&'static Value),
    Object(&'static Block),
    Either(&'static [Value]),
}

/// One key of a block.
pub struct Key {
    pub name: &'static str,
    pub value: Value,
    pub description: &'static str,
}

/// An object with fixed keys.
pub struct Block {
    pub name: &'static str,
    pub description: &'static str,
    pub own: &'static [Key],
    /// Blocks whose keys it takes as well.
    pub bases: &'static [&'static Block],
    pub required: &'static [&'static str],
}

impl Block {
    /// Its own keys, then the inherited ones.
    pub fn keys(&self) -> impl Iterator<Item = &'static Key> {
        self.own
            .iter()
            .chain(self.bases.iter().flat_map(|base| base.own))
    }

    pub fn names(&self) -> Vec<&'static str> {
        self.keys().map(|key| key.name).collect()
    }

    /// Whether the key is one of its own, not an inherited one.
    pub fn owns(&self, name: &str) -> bool {
        self.own.iter().any(|key| key.name == name)
    }
}

macro_rules! blocks {
    ($($block:ident $(+ $base:ident)* $([$($required:literal),*])? : $about:literal {
        $($key:literal : $value:expr => $description:literal;)*
    })*) => {
        $(#[doc = $about]
        pub const $block: Block = Block {
            name: stringify!($block),
            description: $about,
            own: &[$(Key { name: $key, value: $value, description: $description },)*],
            bases: &[$(&$base),*],
            required: &[$($($required),*)?],
        };)*

        /// All blocks, the file itself first.
        pub const BLOCKS: &[&Block] = &[$(&$block),*];
    };
}

/// Vendor extensions that can be understood, by how their names begin.
pub const FAMILIES: &[&str] = &[
    "x-enum",
    "x-google",
    "x-kubernetes",
    "x-ms",
    "x-speakeasy",
    "x-terraform",
    "x-xgen",
];

const TEXTS: Value = List(&Text);
const CONSTANTS: Value = Map(&Either(&[Text, Number]));
const COUNT: Value = Whole(0, u32::MAX);
const EXTENT: Value = Words(&["auto", "listed", "none"]);
const LEVEL: Value = Words(&["allow", "warn", "error"]);
const COLLECTION: Value = Words(&["list", "set", "ignore"]);
const OPERATION: Value = Either(&[Text, Object(&CALL)]);
const STATUSES: Value = List(&Either(&[Whole(200, 599), Object(&GONE)]));
const WAITS: Value = Either(&[Words(&["none"]), Object(&WAIT), List(&Object(&WAIT))]);
const ATTRIBUTES: Value = Map(&Object(&ATTRIBUTE));
const CHANGE: Value = Either(&[
    Words(&["shrinks", "grows", "set", "unset"]),
    Object(&TRANSITION),
]);
const SCALARS: Value = Either(&[Scalar, List(&Scalar)]);

blocks! {
    MAPPING: "The mapping file of `gen`. Every key is optional." {
        "$schema": Text => "The address of this schema, for editors. `gen` does not fetch it.";
        "version": Whole(1, 2) => "Which inference rules apply. Default: the version of the existing crate, or 2 for a new provider.";
        "include": TEXTS => "More mapping files, relative to this one, with `*`, `**` and `{a,b}`. They must be inside the main mapping's folder.";
        "provider": Object(&PROVIDER) => "The provider's name, documents, server and authentication.";
        "generate": Object(&GENERATE) => "What is generated.";
        "defaults": Object(&DEFAULTS) => "Settings for all resources that have none of their own.";
        "rules": List(&Object(&RULE)) => "Attribute settings by pattern. A later rule overrides an earlier one; an attribute's own entry overrides both.";
        "resources": Map(&Either(&[Text, Object(&RESOURCE)])) => "Resources by name, without the provider's prefix. A string is short for `at`.";
        "data_sources": Map(&Either(&[Text, Object(&DATA_SOURCE)])) => "Data sources that belong to no resource, by name. A string is short for `call`.";
        "actions": Map(&Either(&[Text, Object(&ACTION)])) => "Actions by name. A string is short for `call`.";
        "ephemeral": Map(&Either(&[Text, Object(&EPHEMERAL)])) => "Ephemeral resources by name. A string is short for `open`.";
        "custom": Object(&CUSTOM) => "Resources, data sources and functions that you write by hand.";
        "parameters": TEXTS => "Optional query, header and cookie parameters that become attributes of every resource that has them.";
        "ignore": TEXTS => "What to leave out: a resource name, `/path`, `METHOD /path` or `tag:NAME`. `*` matches within a name or segment, `**` any number of segments.";
        "overlays": TEXTS => "The same as `provider.overlays`.";
        "extensions": List(&Words(FAMILIES)) => "The families of vendor extensions to interpret. Default: none.";
        "lint": Object(&LINT) => "Findings that should warn or fail the run.";
    }
    PROVIDER: "The provider as a whole." {
        "name": Value::ProviderName => "The prefix of all type names. Default: derived from the document's title.";
        "registry": Text => "The source address, such as `acme/kiosk`.";
        "specs": List(&Either(&[Text, Object(&SPEC)])) => "OpenAPI documents, relative to this file. They are added to those of `--spec`, which becomes optional.";
        "overlays": TEXTS => "OpenAPI Overlays 1.0, relative to this file, applied to the documents first.";
        "endpoint": Text => "Short for `server.url`.";
        "server": Object(&SERVER) => "The API's address. Default: the first server of the document that has a host.";
        "parameters": Map(&Either(&[Text, Object(&PARAMETER)])) => "Path parameters that the provider block can set for all resources. A string is short for `default_env`.";
        "headers": CONSTANTS => "Headers of every request. `{version}` and `{terraform_version}` are filled in.";
        "auth": Map(&Object(&AUTH)) => "Authentication methods, by attribute name. Default: the document's security schemes.";
        "tls": List(&Words(&["ca_certificate", "client_certificate", "insecure"])) => "TLS attributes to add to the provider block.";
        "http": Object(&HTTP) => "Retries and limits of requests.";
        "extra_headers": Flag => "Adds the attribute `headers`, a map that is sent with every request.";
    }
    SPEC ["file"]: "One OpenAPI document." {
        "file": Text => "Its path or address.";
        "prefix": Text => "Put before each of its paths, in requests and in this mapping: `/admin`.";
    }
    SERVER: "The API's address." {
        "url": Text => "The default of `endpoint`, with variables in braces.";
        "env": Text => "The environment variable for `endpoint`.";
        "variables": Map(&Either(&[Text, Number, Object(&VARIABLE)])) => "Variables of the address. A plain value is short for `default`.";
    }
    VARIABLE: "A variable of the server's address." {
        "default": Either(&[Text, Number]) => "Its value when none is configured.";
        "env": Text => "Its environment variable.";
    }
    PARAMETER: "A path parameter that the provider block can set." {
        "default_env": Text => "Its environment variable. Default: `PROVIDER_PARAMETER`.";
    }
    AUTH: "One authentication method." {
        "scheme": Text => "The security scheme that this entry replaces. Without it, the entry is one more way to get a bearer token.";
        "flow": Words(&["client_credentials", "password", "refresh_token"]) => "The OAuth 2 flow. Default: the one whose variables `env` names, else all of the scheme; a plain bearer token if the entry is named `token` or `env` is one name.";
        "env": Either(&[Text, Map(&Text)]) => "The environment variable, or one each for `client_id`, `client_secret`, `username`, `password`, `refresh_token` and `token_url`.";
        "scopes": TEXTS => "Scopes to request; `[]` leaves them to the server. Default for `client_credentials` and `password`: those of the operations used, except scopes that only other flows list.";
        "token_url": Text => "The token endpoint: an address, or a path on the API's host. Default: the flow's `tokenUrl`; for `refresh_token`, the `refreshUrl` or `tokenUrl` of `authorizationCode` or `password`.";
        "fields": CONSTANTS => "More fields of the token request, such as `audience`.";
        "client_in": Words(&["header", "body"]) => "Where the client's id and secret are sent. Default: `header`.";
        "prefix": Text => "Text before the key in its header: `Token token=`.";
        "call": Text => "A login: a `POST` that takes a user name and a password and returns a token.";
        "undocumented": Flag => "The document does not have the login's path.";
        "token": Text => "Where the login response has the token: a property, a JSON pointer or `header:NAME`. Default: the only property with a name like `token` or `jwt`.";
        "names": Object(&LOGIN) => "The properties of the login request. Default: found by names like `email`, `login` and `pass`.";
        "from": List(&Words(&["command", "file"])) => "Adds the attributes `NAME_command` and `NAME_file` as sources of the token.";
        "ignore": Flag => "Leaves the scheme out.";
    }
    LOGIN: "The properties of a login request." {
        "username": Text => "The property for the user name.";
        "password": Text => "The property for the password.";
    }
    HTTP: "Retries and limits of requests." {
        "retry": Object(&RETRY) => "When to repeat a request.";
        "timeout": Value::Duration => "How long one request may take. Default: `60s`.";
        "rate_limit": Text => "The highest rate of requests: `10/s`, `300/m` or `5000/h`.";
        "concurrency": Whole(1, 1000) => "The most requests at a time.";
    }
    RETRY: "When to repeat a request." {
        "codes": List(&Whole(400, 599)) => "The statuses to retry. A `POST` is repeated only if the server turned it away.";
        "max": Whole(0, 20) => "The number of retries. Default: 3.";
    }
    GENERATE: "What is generated: all that is inferred (`auto`), what the mapping names (`listed`), or nothing (`none`)." {
        "resources": EXTENT => "Resources. Default: `auto`.";
        "data_sources": EXTENT => "Data sources. With `listed`, an entry of `resources` may name a read-only path. Default: `auto`.";
        "list": EXTENT => "List resources, for `terraform query`. Default: `auto`.";
        "actions": EXTENT => "Actions. Default: `listed`.";
        "ephemeral": EXTENT => "Ephemeral resources. Default: `listed`.";
        "confidence": Words(&["high", "medium", "low"]) => "The least confidence at which an unlisted resource is generated. Default: `medium`.";
        "docs": Flag => "Whether `docs/` and `examples/` are written. Default: `true`.";
        "tests": Words(&["mock", "none"]) => "Whether tests against a mock API are wanted. Default: `mock`.";
    }
    DEFAULTS: "Settings for all resources that have none of their own." {
        "timeouts": Object(&TIMEOUTS) => "Time limits of the steps.";
        "gone": STATUSES => "Responses that mean the object does not exist. Default: 404 and 410.";
        "server_defaults": Words(&["never", "optional_in_response", "all_optional"]) => "Which optional attributes are also computed: only those with a documented default; also those in responses that are not nullable (the default); or all in responses.";
        "unwrap": Text => "The property or JSON pointer around the object in every response that has it. Default: `auto`.";
        "undocumented": Flag => "Every response has the `unwrap` envelope although the document omits it.";
        "order": Object(&COLLECTIONS) => "What arrays become, unless an attribute has its own `order`.";
    }
    COLLECTIONS: "What arrays become. `ignore` is a list whose order does not matter." {
        "arrays": COLLECTION => "Arrays without `uniqueItems`. Default: `list`.";
        "unique": COLLECTION => "Arrays with `uniqueItems`. Default: `set`.";
    }
    RULE + ATTRIBUTE + SETTINGS ["match"]: "Settings for all attributes that match. A setting skips the attributes that it does not fit." {
        "match": Text => "`RESOURCE:ATTRIBUTE`, in quotes. `*` matches within a name, `**` any number of nesting levels, `{a,b}` either.";
        "where": Map(&Any) => "Schema keywords or vendor extensions that the property must all have: `{format: password}`. `false` also matches an absent one.";
    }
    RESOURCE + PAGE: "One resource. State only what differs from what is inferred." {
        "at": Text => "The path of the collection or singleton.";
        "create": OPERATION => "The operation that creates the object: `METHOD /path`, an `operationId`, or an object.";
        "read": OPERATION => "The operation that reads it.";
        "update": OPERATION => "The operation that updates it.";
        "delete": OPERATION => "The operation that deletes it.";
        "list": OPERATION => "The operation that lists all objects.";
        "skip": List(&Words(&["update", "delete"])) => "Operations not to use.";
        "then": List(&Either(&[Text, Object(&THEN)])) => "Follow-up requests, in order.";
        "data_sources": Either(&[Value::False, Words(&["auto"]), Object(&LOOKUPS)]) => "Its data sources; `false` drops both.";
        "on_destroy": Either(&[Words(&["delete", "forget", "error"]), Object(&RESET)]) => "Destroying deletes the object (the default), only removes it from the state, is refused, or resets attributes.";
        "protect": Flag => "Adds `deletion_protection`, which must be applied as `false` before the object is destroyed or replaced.";
        "gone": STATUSES => "Responses to read, update and delete that mean the object does not exist.";
        "soft_delete": Either(&[Text, Object(&SOFT_DELETE)]) => "The attribute that marks a deleted object which can still be read. `none` turns inference off.";
        "id": Either(&[Text, TEXTS]) => "The attributes for the last path parameters, or where the create response has the id: `header:NAME` or a JSON pointer.";
        "import": Either(&[Text, TEXTS]) => "Formats of the import id, such as `{stand}/{id}`.";
        "identity": TEXTS => "The attributes of the resource's identity.";
        "find": OPERATION => "How to find an object whose id is unknown, with `list` and `where`.";
        "on_conflict": Words(&["adopt", "error"]) => "What to do if the object already exists.";
        "element": Object(&ELEMENT) => "The object is an element of another one and has no operations of its own.";
        "unwrap": Text => "The property or JSON pointer around the object in its responses, or `auto`.";
        "undocumented": Flag => "Its responses have the `unwrap` envelope although the document omits it.";
        "etag": Either(&[Words(&["auto", "never", "required"]), Object(&ETAG)]) => "Whether writes send the object's version. Default: `auto`, where the document declares `If-Match`.";
        "lock": Text => "Writes with the same key run one at a time. Attributes go in braces: `stand/{stand}`.";
        "parameters": TEXTS => "Optional query, header and cookie parameters that become attributes.";
        "variants": Either(&[Words(&["nested", "flat", "split"]), Object(&SPLIT)]) => "A `oneOf` becomes an attribute per variant (the default), one flat object, or a resource per variant.";
        "wait": WAITS => "What to wait for after a write. `none` turns inferred waits off.";
        "timeouts": Object(&TIMEOUTS) => "Time limits of the steps.";
        "consistency": Object(&CONSISTENCY) => "For APIs whose reads lag behind writes.";
        "attributes": ATTRIBUTES => "Settings by attribute name (before `rename`); nested ones with dots. They apply to its data sources too.";
        "relations": List(&Object(&RELATION)) => "Which optional attributes go together.";
        "deprecated": Text => "Marks the resource as deprecated, with this message.";
        "hooks": TEXTS => "Where your own Rust runs: `plan`, `before_create`, `after_read`, `encode.ATTRIBUTE` and others.";
        "schema_version": COUNT => "The version of the resource's state.";
        "upgrades": Map(&Object(&UPGRADE)) => "How to upgrade a state, by its old version in quotes.";
        "moved_from": TEXTS => "Earlier names of the resource, for `moved` blocks.";
    }
    ATTRIBUTE + SETTINGS: "One attribute. Rules take these keys too." {
        "rename": Text => "Its new name.";
        "rename_from": Text => "The API property that gets this entry's name.";
        "from": Text => "Its property in responses: API names with dots, or a JSON pointer. `*` is each element of a list: `roles.*.id`.";
        "to": Text => "Its property in requests.";
        "extra": Flag => "Adds an attribute that the API does not have, for hooks and fixed bodies. It is an optional string unless you say otherwise.";
        "version": Value::Name => "Adds a number attribute of this name that tracks changes of a write-only value.";
        "own": Words(&["all", "listed"]) => "With `listed`, elements that are not configured are left alone. Default: `all`.";
        "variants": Words(&["nested", "flat"]) => "A `oneOf` becomes an attribute per variant (the default), or one flat object.";
        "max_depth": Whole(1, 10) => "How often a recursive schema is expanded before it becomes JSON text.";
    }
    SETTINGS: "Further keys of an attribute's entry and of a rule." {
        "ignore": Flag => "Leaves the attribute out. `false` undoes a rule.";
        "required": Flag => "It must be configured.";
        "optional": Flag => "It may be configured.";
        "computed": Flag => "The API sets it; with `optional`, only if it is not configured.";
        "default": Any => "Its default value, or `server` for optional and computed.";
        "const": Any => "Its only value, sent with every full body.";
        "hide": Flag => "Keeps a `const` out of the Terraform schema.";
        "sensitive": Flag => "Terraform hides the value. `false` confirms that it is no secret.";
        "write_only": Flag => "Keeps the value out of plan and state (Terraform 1.11).";
        "replace": Either(&[Flag, Object(&REPLACE)]) => "Whether a change replaces the object.";
        "stable": Flag => "A computed value survives updates, so plans keep it.";
        "volatile": Flag => "A computed value may change with every update.";
        "read": Words(&["never", "always"]) => "With `never`, responses are ignored and the configured value stays.";
        "clear": Words(&["send_null", "send_empty", "omit"]) => "What is sent when it is removed from the configuration. The first two make it plainly optional.";
        "equal": Words(&["exact", "json", "json_text", "subset", "case_insensitive", "timestamp", "date", "duration", "uuid", "ip", "cidr", "mac_address", "base64", "decimal", "url", "dns_name", "quantity", "float32", "float64"]) => "Which spellings count as the same value. Default: by `format`.";
        "order": Either(&[Words(&["keep", "ignore"]), Object(&ORDER)]) => "Whether the order of a list matters.";
        "type": Text => "`json`, `dynamic`, `string`, `number`, `integer` or `bool`; or `list`, `set` or `map`, optionally of one of the last four: `map(string)`.";
        "validate": Either(&[Value::False, Object(&VALIDATE)]) => "Checks of the configured value. `false` drops the document's checks.";
        "description": Text => "Replaces the document's description.";
        "deprecated": Either(&[Text, Value::False]) => "A deprecation message; `false` removes the document's.";
    }
    VALIDATE: "Checks of a value, or of each element. Each replaces the document's check of the same kind." {
        "min": Number => "The smallest number.";
        "max": Number => "The largest number.";
        "min_length": COUNT => "The fewest characters.";
        "max_length": COUNT => "The most characters.";
        "min_items": COUNT => "The fewest elements.";
        "max_items": COUNT => "The most elements.";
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
    CALL: "One operation." {
        "call": Text => "`METHOD /path` or an `operationId`.";
        "list": Text => "For `read` and `find`: the list operation in which to look for the object.";
        "where": CONSTANTS => "For `read` and `find`: properties of the element, each with the attribute that it must equal.";
        "query": CONSTANTS => "Constant query parameters.";
        "headers": CONSTANTS => "Constant headers. `{Idempotency-Key: uuid}` sends a random key that retries keep.";
        "cookies": CONSTANTS => "Constant cookies.";
        "wrap": Text => "The property or JSON pointer around the object in the request. `/0` is a list of one.";
        "unwrap": Text => "The same in the response; an empty string for no envelope.";
        "undocumented": Flag => "The document describes the bodies without `wrap` and `unwrap`.";
        "body": Either(&[Words(&["full", "changed", "json_patch", "echo", "none"]), TEXTS, Map(&Any)]) => "What is sent: a style, a list of attributes, or a fixed object in which `\"{name}\"` is an attribute's value.";
        "pagination": Either(&[Words(&["none", "link_header"]), Object(&PAGINATION)]) => "For lists: how to get the next page.";
        "gone": STATUSES => "Responses to this operation that mean the object does not exist.";
        "mask": Text => "For `update`: the query parameter or property that lists the changed properties.";
    }
    THEN + CALL ["call"]: "A follow-up request." {
        "when": Words(&["create", "update", "before_delete", "delete"]) => "The step that it belongs to. Default: create and update.";
    }
    PAGINATION: "How to get the next page. Parameters are in the query, or `body:PLACE`; places have dots or are JSON pointers." {
        "cursor": Text => "The parameter that takes the cursor.";
        "next": Text => "With `cursor`: its place in the response, or `header:NAME`.";
        "after": Text => "The parameter that takes a property of the last object.";
        "property": Text => "With `after`: that property. Default: `id`.";
        "page": Text => "The parameter that takes the page number.";
        "first": COUNT => "The first page number (default 1) or offset (default 0).";
        "offset": Text => "The parameter that takes the number of objects to skip.";
        "next_url": Text => "The place of the next page's address.";
        "size": Either(&[Text, Map(&COUNT)]) => "The page size parameter, or `{PARAMETER: SIZE}`.";
        "more": Text => "The place that is true while there are more pages.";
        "total": Text => "The place of the total count.";
        "max": Whole(1, 1_000_000_000) => "Stop after this many objects, with a warning if there are more.";
    }
    GONE ["status"]: "A response that means the object does not exist." {
        "status": Whole(200, 599) => "Its status. A success also needs `body`.";
        "body": Any => "Members that its body must have, or a string that is part of its error text. `{}` means an empty object.";
    }
    RESET ["reset"]: "Destroying by an update." {
        "reset": Map(&Any) => "The values to set, by attribute.";
    }
    SOFT_DELETE ["field"]: "How a deleted object is marked." {
        "field": Text => "The attribute; it may be an ignored one.";
        "values": List(&Scalar) => "The values that mean deleted. Default: any but `false` and the empty string.";
    }
    ELEMENT ["of", "write", "at", "key"]: "An object inside a list or map of its parent." {
        "of": Text => "The operation that reads the parent.";
        "write": Text => "The operation that writes the parent.";
        "at": Text => "The parent's property with the elements, or a JSON pointer.";
        "key": Text => "The property that identifies an element; for a map, the attribute for its key.";
    }
    ETAG ["field"]: "A version inside the object." {
        "field": Text => "The attribute whose last value each update sends back.";
    }
    SPLIT ["split"]: "A resource per variant." {
        "split": Map(&Value::Name) => "Resource names by variant. Default: `RESOURCE_VARIANT`.";
    }
    WAIT: "Polling after a write." {
        "after": List(&Words(&["create", "update", "delete"])) => "The steps. Default: create and update for `field`, all for `operation`. `[delete]` alone waits until the object is gone.";
        "field": Text => "The attribute with the object's state.";
        "done": List(&Scalar) => "The states that mean ready.";
        "fail": List(&Scalar) => "The states that mean failed.";
        "message": Text => "The attribute that explains a failure.";
        "every": Value::Duration => "The pause between polls. Default: growing from 1 to 15 seconds.";
        "delay": Value::Duration => "The pause before the first poll.";
        "operation": Object(&JOB) => "Poll a long-running operation instead of the object.";
    }
    JOB ["url"]: "A long-running operation." {
        "url": Text => "Its address: `header:NAME`, a place in the response, or a path such as `/jobs/{job.id}`.";
        "field": Text => "The place of its state. Without it, it is done when the status is no longer 202.";
        "done": List(&Scalar) => "The states that mean done.";
        "fail": List(&Scalar) => "The states that mean failed.";
        "message": Text => "The place that explains a failure.";
        "error": Text => "A place that has a value only after a failure.";
        "result": Text => "The place of the finished object or its address.";
    }
    TIMEOUTS: "Time limits, in whole seconds. Default: `20m` where something is waited for." {
        "create": Value::Duration => "The limit of a create.";
        "read": Value::Duration => "The limit of a read.";
        "update": Value::Duration => "The limit of an update.";
        "delete": Value::Duration => "The limit of a delete.";
    }
    CONSISTENCY: "For APIs whose reads lag behind writes." {
        "read_retry": Value::Duration => "How long a new object may be missing. Default: `30s`.";
        "reads_alike": Whole(1, 20) => "How many reads in a row must agree after a write. Default: 1.";
    }
    LOOKUPS: "The data sources of a resource." {
        "one": Either(&[Value::False, Object(&ONE)]) => "The data source for one object.";
        "many": Either(&[Value::False, Object(&MANY)]) => "The data source for all objects.";
    }
    ONE: "The data source for one object." {
        "by": TEXTS => "The attributes to find it by; exactly one is given. Default: its id or `name`.";
    }
    MANY: "The data source for all objects." {
        "filters": TEXTS => "The optional query parameters to keep. Default: all.";
    }
    PAGE: "What resources and data sources show in the registry." {
        "description": Text => "Replaces the document's description.";
        "docs": Object(&DOCS) => "Additions to its page.";
        "examples": TEXTS => "Terraform files that replace the page's generated example, relative to this file and inside the main mapping's folder.";
    }
    DOCS: "Additions to a registry page." {
        "category": Text => "Its `subcategory` in the registry's navigation.";
        "note": Text => "A note below the description.";
    }
    UPGRADE: "The changes from one version of the state to the next." {
        "rename": Map(&Text) => "New names by old name.";
        "move": Map(&Text) => "New paths by old path.";
        "convert": Map(&Text) => "Conversions by path, such as `string_to_int`.";
        "drop": TEXTS => "Paths to remove.";
        "wrap": TEXTS => "Paths whose value becomes a list of one.";
        "unwrap": TEXTS => "Paths whose list of one becomes its element.";
    }
    DATA_SOURCE + CALL + PAGE ["call"]: "A data source that belongs to no resource." {
        "attributes": ATTRIBUTES => "Settings for the attributes of the response, or of each element of a list.";
    }
    ACTION + CALL ["call"]: "An action." {
        "wait": WAITS => "A long-running `operation` to wait for.";
        "timeout": Value::Duration => "Its time limit. Default: `20m` where something is waited for.";
        "tell": TEXTS => "Values of the response to show; never secrets. Default: `message`, `detail`, `status`, `state`, `result` and `id`.";
        "attributes": ATTRIBUTES => "Settings for its arguments.";
    }
    EPHEMERAL ["open"]: "An ephemeral resource." {
        "open": OPERATION => "The operation that obtains it.";
        "renew": OPERATION => "The operation that extends it. It needs `expires`.";
        "close": OPERATION => "The operation that ends it.";
        "expires": Text => "The attribute with its expiry. Default: found by names like `expires_at`.";
        "attributes": ATTRIBUTES => "Settings for its attributes.";
    }
    CUSTOM: "What you write by hand. A stub for each is written once to `src/custom/`." {
        "resources": List(&Value::Name) => "Names of resources.";
        "data_sources": List(&Value::Name) => "Names of data sources.";
        "functions": List(&Value::Name) => "Names of provider functions.";
    }
    LINT: "Findings that should warn or fail the run." {
        "unused_operations": LEVEL => "Operations that are neither used nor ignored (G206). Default: `allow`.";
        "unmarked_secrets": LEVEL => "Likely secrets without a `sensitive` setting (G307). Default: a note.";
        "low_confidence": LEVEL => "Resources of low confidence, or held back by `generate.confidence` (G206). Default: `allow`.";
    }
}
