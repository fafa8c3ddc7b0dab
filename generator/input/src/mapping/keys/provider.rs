//! The keys of the file itself and of the provider as a whole.

use super::Value::{Either, Flag, List, Map, Number, Object, Text, Whole, Words};
use super::{
    ACTION, Block, COLLECTION, CONSTANTS, DATA_SOURCE, EPHEMERAL, EXTENT, FAMILIES, Key, LEVEL,
    ONE, RESOURCE, RULE, STATUSES, TEXTS, TIMEOUTS, Value,
};

blocks! {
    PROVIDER_BLOCKS =>
    MAPPING: "The mapping file of `gen`. Every key is optional." {
        "$schema": Text => "The URL of this schema, for editors. `gen` does not fetch it.";
        "version": Whole(1, 5) => "Which rules apply. Default: the version of the existing crate, or 5 for a new provider.";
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
        "declined": Map(&List(&Either(&[Text, Map(&Text)]))) => "What `gen` should no longer report, by type name: changes that a regeneration has offered, and questions of the review as `{ID: REASON}`. Questions under `\"*\"` are dismissed for all resources. `gen` prints the line to add with each offer and question.";
        "lint": Object(&LINT) => "Findings that should warn or fail the run.";
    }
    PROVIDER: "The provider as a whole." {
        "name": Value::ProviderName => "The prefix of all type names. Default: derived from the document's title.";
        "registry": Text => "The source address, such as `acme/kiosk`.";
        "specs": List(&Either(&[Text, Object(&SPEC)])) => "OpenAPI documents, relative to this file. They are added to those of `--spec`, which becomes optional.";
        "overlays": TEXTS => "OpenAPI Overlays 1.0, relative to this file, applied to the documents first.";
        "endpoint": Text => "Short for `server.url`.";
        "server": Object(&SERVER) => "The API's base URL. Default: the first server of the document that has a host.";
        "parameters": Map(&Either(&[Text, Object(&PARAMETER)])) => "Parameters and properties that the provider block can set for all resources. A string is short for `default_env`.";
        "headers": CONSTANTS => "Headers of every request. `{version}` and `{terraform_version}` are filled in.";
        "auth": Map(&Object(&AUTH)) => "Authentication methods, by attribute name. Default: the document's security schemes.";
        "tls": List(&Words(&["ca_certificate", "client_certificate", "insecure"])) => "TLS attributes to add to the provider block.";
        "http": Object(&HTTP) => "Retries and limits of requests.";
        "extra_headers": Flag => "Adds the attribute `headers`, a map that is sent with every request.";
        "default_values": List(&Either(&[Text, Object(&DEFAULT_VALUES)])) => "Attributes, such as `labels` or `metadata.labels`, to which the provider block's `default_labels` adds entries in every resource. `labels_all` has the result. A string is short for `at`.";
        "hooks": List(&Words(&["before_request"])) => "Writes `src/hooks/before_request.rs` once: a function that can sign or change each attempt of each request.";
        "hook_points": Words(&["basic", "all"]) => "Where `encode`, `decode` and `after_read` hooks run. `basic` leaves out body templates, deletes, elements, further reads and the results of `then` and `wait`, as the releases up to 0.1.4 did. Default: the points of the existing crate, or `all` for new hooks.";
        "arguments": Map(&Object(&ARGUMENT)) => "String attributes of the provider block that the hook reads, by name.";
        "beside": Either(&[Text, Object(&BESIDE)]) => "An old provider that keeps its provider block, and each of its types until that has `takes_over`. A string is short for `executable`.";
    }
    DEFAULT_VALUES ["at"]: "An attribute that takes entries from the provider block." {
        "at": Text => "Its dotted address. It is a map, a list or a set of strings, or a list or a set of objects with a key and a `value`.";
        "lists": Flag => "Whether lists of strings, and objects with a key and a `value`, take the entries too. Default: `true`, unless a resource has a map or a set of strings of this name at its top level.";
    }
    BESIDE: "An old provider that runs beside the generated one. Paths are relative to this file." {
        "executable": Text => "Its executable for this machine, which `gen` runs to read the schema. Default: this machine's entry of `platforms`.";
        "arguments": Map(&Either(&[Text, TEXTS])) => "For arguments of the generated provider, or entries such as `headers.X-Team`, where the value is: an old argument, `env:VARIABLE`, or a string with those in braces. If you give a list, the first that is set is used. Default: the old argument of the same name and type; without one, the argument is added to the block.";
        "takes_over": TEXTS => "The data sources, ephemeral resources and actions that move to the generated provider: `data.acme_pet`, `ephemeral.acme_key`, `action.acme_ring`.";
        "platforms": Map(&Either(&[Text, Object(&PLATFORM)])) => "The old provider's executables to include in a release, by platform such as `linux_amd64`. A string is short for `file`. Default: `executable`, for this machine's platform.";
        "licence": Text => "Its licence file. Default: the files named `LICENSE*`, `LICENCE*`, `COPYING*` or `NOTICE*` beside each executable.";
    }
    PLATFORM ["file"]: "The old provider for one platform." {
        "file": Text => "The path or `https` URL of the executable, or of a release's zip archive.";
        "sha256": Text => "The checksum of that file. A URL needs it. Default: that of the file when the crate is generated.";
    }
    ARGUMENT: "An attribute of the provider block for the `before_request` hook." {
        "env": Text => "Its environment variable. Default: `PROVIDER_ARGUMENT`.";
        "sensitive": Flag => "Whether it is masked in logs and errors. Default: `true`.";
        "description": Text => "Its documentation.";
    }
    SPEC ["file"]: "One OpenAPI document." {
        "file": Text => "Its path or URL.";
        "prefix": Text => "A prefix for each of its paths, in requests and in this mapping: `/admin`.";
    }
    SERVER: "The API's base URL." {
        "url": Text => "The default of `endpoint`, with variables in braces; or `unix:///PATH`.";
        "env": Text => "The environment variable for `endpoint`.";
        "variables": Map(&Either(&[Text, Number, Object(&VARIABLE)])) => "Variables of the URL. A plain value is short for `default`.";
    }
    VARIABLE: "A variable of the server's URL." {
        "default": Either(&[Text, Number]) => "Its value when none is configured.";
        "env": Text => "Its environment variable.";
    }
    PARAMETER: "A parameter or property that the provider block can set." {
        "default_env": Text => "Its environment variable. Default: `PROVIDER_PARAMETER`.";
        "in": List(&Words(&["path", "query", "body", "header"])) => "Where in a request the provider block's value is used. `[]` removes a parameter that `gen` has added to the provider block by itself. Default: `[path]`.";
    }
    AUTH: "One authentication method." {
        "scheme": Text => "The security scheme that this entry replaces. Without it or `to`, the entry is one more way to get a bearer token.";
        "flow": Words(&["client_credentials", "password", "refresh_token", "jwt_bearer", "token_exchange"]) => "The OAuth 2 flow. The last two send `oidc_token` as the grant, and not as a client assertion. The default is the flow whose credentials are listed under `env`, or else all flows of the scheme. An entry that is named `token`, or whose `env` is a single variable, takes a plain bearer token.";
        "env": Either(&[Text, Map(&Text)]) => "The environment variable, or one each for `client_id`, `client_secret`, `username`, `password`, `refresh_token`, `token_url`, `discovery_url`, `oidc_token`, `oidc_token_file`, `private_key` and `private_key_id`.";
        "scopes": TEXTS => "Scopes to request; `[]` leaves them to the server. Default for `client_credentials` and `password`: those of the operations used, except scopes that only other flows list.";
        "token_url": Text => "The token endpoint: a URL, or a path on the API's host. Default: the flow's `tokenUrl`; for `refresh_token`, the `refreshUrl` or `tokenUrl` of `authorizationCode` or `password`.";
        "fields": CONSTANTS => "More fields of the token request, such as `audience`.";
        "client_in": Words(&["header", "body", "private_key_jwt"]) => "Where the client's id and secret are sent. `private_key_jwt` replaces `client_secret` by `private_key` and `private_key_id`. Default: `header`.";
        "discovery_url": Text => "The OpenID Connect issuer or its discovery document, which names the token endpoint. Default: the scheme's `openIdConnectUrl`.";
        "digest": Flag => "Sends a username and password by HTTP digest authentication. Default: for `scheme: digest` in the document.";
        "to": Text => "How the credential is sent, whatever the document says: `header:NAME`, `cookie:NAME`, `query:NAME`, `bearer` or `basic`. Without `scheme`, every request gets it.";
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
        "rate_limit": Text => "The maximum request rate: `10/s`, `300/m` or `5000/h`.";
        "concurrency": Whole(1, 1000) => "The maximum number of concurrent requests.";
    }
    RETRY: "When to repeat a request." {
        "codes": List(&Whole(400, 599)) => "The statuses to retry. A `POST` is repeated only if the server rejected it without processing it.";
        "max": Whole(0, 20) => "The number of retries. Default: 3.";
    }
    GENERATE: "What is generated: all that is inferred (`auto`), what the mapping names (`listed`), or nothing (`none`)." {
        "resources": EXTENT => "Resources. Default: `auto`.";
        "data_sources": EXTENT => "Data sources. With `listed`, an entry of `resources` may name a read-only path. Default: `auto`.";
        "list": EXTENT => "List resources, for `terraform query`. Default: `auto`.";
        "actions": EXTENT => "Actions. Default: `listed`.";
        "ephemeral": EXTENT => "Ephemeral resources. Default: `listed`.";
        "confidence": Words(&["high", "medium", "low"]) => "The minimum confidence at which an unlisted resource is generated. Default: `medium`.";
        "docs": Flag => "Whether `docs/` and `examples/` are written. Default: `true`.";
        "tests": Words(&["mock", "none"]) => "Whether to generate tests against a mock API. Default: `mock`.";
    }
    DEFAULTS: "Settings for all resources that have none of their own." {
        "timeouts": Object(&TIMEOUTS) => "Timeouts of create, read, update and delete.";
        "gone": STATUSES => "Responses that mean the object does not exist. Default: 404 and 410.";
        "server_defaults": Words(&["never", "optional_in_response", "all_optional"]) => "Which optional attributes are also computed: only those with a documented default; also those in responses that are not nullable (the default); or all in responses.";
        "unwrap": Text => "The property or JSON pointer around the object in every response that has it. Default: `auto`.";
        "undocumented": Flag => "Every response has the `unwrap` envelope although the document omits it.";
        "refresh": Words(&["read", "list"]) => "With `list`, every resource that can is refreshed from its list.";
        "data_sources": Object(&DEFAULT_LOOKUPS) => "Attributes by which data sources can search, for every type that has them.";
        "order": Object(&COLLECTIONS) => "What arrays become, unless an attribute has its own `order`.";
        "takes_over": Words(&["sdkv2", "framework"]) => "Accepts the states of a provider that was built with this library. Keep it once it is released.";
    }
    DEFAULT_LOOKUPS: "The data sources of all types." {
        "one": Object(&ONE) => "Further attributes by which every data source for one object can search, unless a resource has its own `by`.";
    }
    COLLECTIONS: "What arrays become. `ignore` is a list whose order does not matter." {
        "arrays": COLLECTION => "Arrays without `uniqueItems`. Default: `list`.";
        "unique": COLLECTION => "Arrays with `uniqueItems`. Default: `set`.";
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
