//! The keys of the file itself and of the provider as a whole.

use super::Value::{Either, Flag, List, Map, Number, Object, Text, Whole, Words};
use super::{
    ACTION, Block, COLLECTION, CONSTANTS, DATA_SOURCE, EPHEMERAL, EXTENT, FAMILIES, Key, LEVEL,
    ONE, RESOURCE, RULE, STATUSES, TEXTS, TIMEOUTS, Value, WAIT,
};

const OUTPUT: Value = Either(&[Text, Object(&LOGIN_OUTPUT)]);
const LOGIN_BODY: Value = Either(&[Text, Map(&Value::Any), List(&Value::Any)]);

blocks! {
    PROVIDER_BLOCKS =>
    MAPPING as MappingKey: "The mapping file of `gen`. Every key is optional." {
        Schema = "$schema": Text => "The URL of the mapping file's JSON Schema, for editors. `gen` does not fetch it.";
        Version = "version": Whole(1, 7) => "The version of this file's syntax. `gen` reads every version, and gives each the same inference and safeguards. Default: 7.";
        Include = "include" [Appended]: TEXTS => "More mapping files to load, as paths relative to this file. Paths may have the wildcards `*`, `**` and `{a,b}`, as in `mapping/*.yaml`. The files must be inside the main mapping file's folder.";
        Provider = "provider": Object(&PROVIDER) => "The provider's name, documents, server and authentication.";
        Generate = "generate": Object(&GENERATE) => "Which resources, data sources, other types, documentation and tests `gen` generates.";
        Defaults = "defaults": Object(&DEFAULTS) => "Default settings for all resources. A resource's own settings override them.";
        Rules = "rules" [Appended]: List(&Object(&RULE)) => "Settings for all attributes whose names match a pattern. A later rule overrides an earlier rule, and settings under a resource's `attributes` override all rules.";
        Resources = "resources": Map(&Either(&[Text, Object(&RESOURCE)])) => "Resources by name, without the provider's prefix. `widget: /widgets` is short for `widget: {at: /widgets}`.";
        DataSources = "data_sources": Map(&Either(&[Text, Object(&DATA_SOURCE)])) => "Data sources that have no matching resource, by name. `weather: GET /weather` is short for `weather: {call: GET /weather}`.";
        Actions = "actions": Map(&Either(&[Text, Object(&ACTION)])) => "Terraform actions by name. `reboot: POST /reboot` is short for `reboot: {call: POST /reboot}`.";
        Ephemeral = "ephemeral": Map(&Either(&[Text, Object(&EPHEMERAL)])) => "Ephemeral resources by name. `session: POST /sessions` is short for `session: {open: POST /sessions}`.";
        Custom = "custom": Object(&CUSTOM) => "Resources, data sources and functions that you write by hand.";
        Parameters = "parameters" [Appended]: TEXTS => "Optional query, header and cookie parameters that become attributes of every resource that has them.";
        Ignore = "ignore" [Appended]: TEXTS => "What to leave out: a resource name, `/path`, `METHOD /path` or `tag:NAME`. `*` matches within a name or segment, `**` any number of segments.";
        Overlays = "overlays" [Appended]: TEXTS => "The same as `provider.overlays`.";
        Extensions = "extensions": List(&Words(FAMILIES)) => "The OpenAPI vendor extensions that `gen` interprets, by prefix: `x-ms` stands for the `x-ms-…` extensions. Default: none.";
        Declined = "declined" [Appended]: Map(&List(&Either(&[Text, Map(&Text)]))) => "Suggestions that `gen` should stop reporting, by resource or other type name. An entry is the id of a change that `gen` offered when regenerating, or `{ID: REASON}` for a question from `gen review`. To dismiss a question for all resources, use `\"*\"` as the type name. `gen` prints the line to copy here with each suggestion.";
        Lint = "lint": Object(&LINT) => "Whether problems such as unused API operations make `gen` warn or fail.";
    }
    PROVIDER as ProviderKey: "The provider as a whole." {
        Name = "name": Value::ProviderName => "The prefix of all type names. Default: derived from the document's title.";
        Registry = "registry": Text => "The source address, such as `acme/kiosk`.";
        Specs = "specs": List(&Either(&[Text, Object(&SPEC)])) => "The OpenAPI documents to read, relative to this file. With `specs`, you can omit the `--spec` flag; if you give both, `gen` reads all the documents.";
        Overlays = "overlays" [Appended]: TEXTS => "OpenAPI Overlay 1.0 files, relative to this file. `gen` applies them to the OpenAPI documents before it infers anything.";
        Endpoint = "endpoint": Text => "The API's base URL. `endpoint: URL` is short for `server: {url: URL}`.";
        Server = "server": Object(&SERVER) => "The API's base URL. Default: the document's production server, or else its first that is neither a mock nor for tests.";
        Parameters = "parameters": Map(&Either(&[Text, Object(&PARAMETER)])) => "API parameters and body properties that users can set once in the provider block for all resources. `shop: ACME_SHOP` is short for `shop: {default_env: ACME_SHOP}`, which names the environment variable.";
        Headers = "headers": CONSTANTS => "Headers to send with every request. In a value, `{version}` becomes the provider's version and `{terraform_version}` Terraform's.";
        Auth = "auth": Map(&Object(&AUTH)) => "Authentication methods, each under the name of its attribute in the provider block, such as `api_key`. Default: the OpenAPI document's security schemes.";
        RequireCredentials = "require_credentials": Flag => "Makes a provider without credentials fail before its first request. Use it for an API that shows anonymous clients an empty list or a 404. Default: `false`.";
        Tls = "tls": List(&Words(&["ca_certificate", "client_certificate", "insecure"])) => "TLS attributes to add to the provider block. A new provider has `ca_certificate` without it.";
        Http = "http": Object(&HTTP) => "Retries and limits of requests.";
        ExtraHeaders = "extra_headers": Flag => "Adds the map `headers` to the provider block, in which users can set headers for every request.";
        DefaultValues = "default_values": List(&Either(&[Text, Object(&DEFAULT_VALUES)])) => "Attributes, such as `labels` or `metadata.labels`, that get default entries from the provider block. With `[labels]`, the provider block gains `default_labels`, which the provider merges into each resource's labels. The computed attribute `labels_all` holds the merged result. `labels` is short for `{at: labels}`.";
        Hooks = "hooks" [Appended]: List(&Words(&["before_request"])) => "Makes `gen` create `src/hooks/before_request.rs` once, for you to edit. Its Rust function can sign or change each HTTP request, including retries.";
        HookPoints = "hook_points": Words(&["basic", "all"]) => "`all` confirms that your Rust hooks make no conversion twice, now that `encode`, `decode` and `after_read` run on every request and response. `gen` asks for it once if an earlier release generated the crate. `basic` is retired, and stops a regeneration.";
        BehavesAs = "behaves_as": Words(&["0.1.5", "0.1.6"]) => "Retired. `0.1.6` has no effect, and `0.1.5` stops a regeneration until you remove it.";
        Arguments = "arguments": Map(&Object(&ARGUMENT)) => "String arguments to add to the provider block, by name. Your Rust hook `before_request` can read them, for example to get a signing key, and a token request can have them in braces.";
        Beside = "beside": Either(&[Text, Object(&BESIDE)]) => "An existing provider that runs beside the generated provider while you migrate. Users keep their provider block, and the old provider serves each type until you move that type with `takes_over`. `beside: PATH` is short for `beside: {executable: PATH}`.";
    }
    DEFAULT_VALUES as DefaultValuesKey ["at"]: "A resource attribute, such as `labels`, that gets default entries from the provider block." {
        At = "at": Text => "The attribute that gets the default entries, such as `labels` or `metadata.labels`. It must be a map, a list or set of strings, or a list or set of objects with a key and a `value`.";
        Lists = "lists": Flag => "Whether the default entries also apply to resources in which the attribute is a list of strings or holds key-value objects. Default: `true`, unless some resource has a top-level attribute of the same name that is a map or a set of strings.";
    }
    BESIDE as BesideKey: "An old provider that runs beside the generated one. Paths are relative to this file." {
        Executable = "executable": Text => "The old provider's executable, which `gen` runs to read its schema. Default: the entry under `platforms` for the machine that runs `gen`.";
        Arguments = "arguments": Map(&Either(&[Text, TEXTS])) => "Where each argument of the generated provider, or a map entry such as `headers.X-Team`, gets its value. Give an argument of the old provider, `env:VARIABLE`, or a template with either in braces, as in `endpoint: \"{address}/v1\"`. If you list several sources, the first that is set wins. By default, the value comes from the old provider's argument of the same name and type. If there is no such argument, `gen` adds the new argument to the provider block.";
        TakesOver = "takes_over": TEXTS => "The data sources, ephemeral resources and actions that move to the generated provider: `data.acme_pet`, `ephemeral.acme_key`, `action.acme_ring`.";
        Platforms = "platforms": Map(&Either(&[Text, Object(&PLATFORM)])) => "The old provider's executables to include in a release, by platform. `linux_amd64: PATH` is short for `linux_amd64: {file: PATH}`. Default: only the file under `executable`, for the platform on which `gen` runs.";
        Licence = "licence": Text => "The old provider's licence file. Default: the files named `LICENSE*`, `LICENCE*`, `COPYING*` or `NOTICE*` beside each executable.";
    }
    PLATFORM as PlatformKey ["file"]: "The old provider for one platform." {
        File = "file": Text => "The path or `https` URL of the executable, or of a release's zip archive.";
        Sha256 = "sha256": Text => "The SHA-256 checksum of the executable or archive under `file`. It is required if `file` is a URL. For a local file, `gen` by default computes the checksum when it generates the provider.";
    }
    ARGUMENT as ArgumentKey: "An attribute of the provider block for the `before_request` hook or a token request." {
        Env = "env": Text => "The environment variable that can set the argument. Default: the provider's and the argument's names in capitals, such as `ACME_SIGNING_KEY`.";
        Sensitive = "sensitive": Flag => "Whether the argument's value is masked in logs and errors. Default: `true`.";
        Description = "description": Text => "The argument's description in the provider's documentation.";
    }
    SPEC as SpecKey ["file"]: "One OpenAPI document." {
        File = "file": Text => "The path or URL of the OpenAPI document.";
        Prefix = "prefix": Text => "A prefix for every path of this OpenAPI document. With `/admin`, the documented `/users` becomes `/admin/users`, both in requests and in this mapping.";
    }
    SERVER as ServerKey: "The API's base URL." {
        Url = "url": Text => "The default value of the provider block's `endpoint` argument. It may have variables, as in `https://{region}.acme.example`, or name a Unix socket as `unix:///PATH`.";
        Env = "env": Text => "The environment variable that can set the provider block's `endpoint` argument.";
        Variables = "variables": Map(&Either(&[Text, Number, Object(&VARIABLE)])) => "Settings for the variables in the base URL, such as `{region}`. `region: eu` is short for `region: {default: eu}`.";
    }
    VARIABLE as VariableKey: "A variable of the server's URL." {
        Default = "default": Either(&[Text, Number]) => "The value of the URL variable when users do not configure it.";
        Env = "env": Text => "The environment variable that can set the URL variable.";
    }
    PARAMETER as ParameterKey: "A parameter or property that the provider block can set." {
        DefaultEnv = "default_env": Text => "The environment variable that can set the parameter. Default: the provider's and the parameter's names in capitals, such as `ACME_SHOP`.";
        In = "in": List(&Words(&["path", "query", "body", "header"])) => "Where in a request the provider block's value is used. `[]` removes a parameter that `gen` has added to the provider block by itself. Default: `[path]`.";
    }
    AUTH as AuthKey + LOGIN_SEND: "One authentication method." {
        Scheme = "scheme": Text => "The name of the OpenAPI security scheme whose inferred settings this entry replaces. Without it, an entry with `to`, `send` or a cookie replaces all schemes, and any other entry adds a way to get a bearer token. That way replaces the document's for the same `flow`.";
        Flow = "flow": Words(&["client_credentials", "password", "refresh_token", "jwt_bearer", "token_exchange"]) => "The OAuth 2 flow. `jwt_bearer` and `token_exchange` send the provider's `oidc_token` argument as the grant, and not as a client assertion. The default is the flow whose credentials you list under `env`, or else all flows of the security scheme. If the `auth` entry is named `token`, or its `env` is a single variable, users supply a ready bearer token instead.";
        Env = "env": Either(&[Text, Map(&Text)]) => "The environment variable that holds the credential. For a method with several values, give a map to variable names, with keys from `client_id`, `client_secret`, `username`, `password`, `refresh_token`, `token_url`, `discovery_url`, `oidc_token`, `oidc_token_file`, `private_key` and `private_key_id`.";
        Scopes = "scopes": TEXTS => "The OAuth 2 scopes to request; `[]` lets the server choose. By default, the `client_credentials` and `password` flows request the scopes of all operations that the provider uses, except scopes that the OpenAPI document lists only for other flows.";
        TokenUrl = "token_url": Text => "The OAuth 2 token endpoint: a URL, or a path on the API's host. Default: the flow's `tokenUrl` in the OpenAPI document. The `refresh_token` flow defaults to the `refreshUrl` or `tokenUrl` of the document's `authorizationCode` or `password` flow. Beside `call`, it is the path or URL of a login that is not below `endpoint`. Users can change a whole URL with `login_url`.";
        Fields = "fields": CONSTANTS => "More fields of the token request, such as `audience`. Their values may have server variables and `provider.arguments` in braces.";
        ClientIn = "client_in": Words(&["header", "body", "private_key_jwt"]) => "Where the OAuth 2 token request has the client's id and secret. With `private_key_jwt`, users configure `private_key` and `private_key_id` instead of `client_secret`. Default: `header`.";
        DiscoveryUrl = "discovery_url": Text => "The OpenID Connect issuer or its discovery document, which names the token endpoint. Default: the scheme's `openIdConnectUrl`.";
        Digest = "digest": Flag => "Sends a username and password by HTTP digest authentication. Default: `true` if the OpenAPI security scheme has `scheme: digest`.";
        To = "to": Text => "How the credential is sent, whatever the document says: `header:NAME`, `cookie:NAME`, `query:NAME`, `form:NAME` (in the query of requests without a form), `bearer` or `basic`. If this entry names no security scheme (`scheme`), the provider sends the credential with every request.";
        Prefix = "prefix": Text => "Text that the provider puts before the API key in the header's value, such as `Token token=`.";
        Call = "call": Text => "A login: the request that takes credentials and returns a token or a session. Each name in braces in its path, `headers`, `query`, `cookies`, `basic` and `body` becomes an argument of the provider block. Without a secret among those, the body has `username` and `password`.";
        Steps = "steps": List(&Either(&[Text, Object(&LOGIN_STEP)])) => "A login of several requests, in place of `call`. Each sends the cookies of the earlier ones, and may name their outputs in braces.";
        Undocumented = "undocumented": Flag => "Set this to `true` if the OpenAPI document lacks the login operation that you name in `call`.";
        Token = "token": OUTPUT => "Where the login response has the token: a property path, a JSON pointer, `header:NAME`, `cookie:NAME`, or `\"\"` for the whole body. It is the output named `token`, which `to` places. Default: the only property with a name like `token` or `jwt`.";
        Names = "names": Object(&LOGIN) => "Which properties of the login request take the user name and the password. By default, `gen` looks for names like `email`, `login` and `pass`.";
        Body = "body" [Replaced]: LOGIN_BODY => "The whole body of the login request, in place of `names` and `fields`: JSON, or a string of XML or plain text. In its strings, the names in braces get their values. A member with an unset one of `provider.arguments` is left out.";
        Form = "form": Flag => "Sends the body of the login as a form. Default: as the OpenAPI document says, or else JSON.";
        Outputs = "outputs": Map(&OUTPUT) => "Further values of the login response, each under a name for braces in `send` and `logout`. A cookie among them goes back with every request.";
        Send = "send": Object(&LOGIN_SEND) => "What every request has after the login, with outputs and inputs in braces.";
        Expires = "expires": Text => "Where the login response has the session's lifetime in seconds, or the time at which it ends. Default: `expires_in` or `expires_at`, a cookie's `Max-Age`, or a JWT's `exp`.";
        Expired = "expired": STATUSES => "The responses besides a 401 by which the API rejects an expired session, written like `gone`: `[302, {status: 200, body: {code: 119}}]`. The provider then logs in again, and repeats the request once. Default: `[403]`.";
        Logout = "logout": Either(&[Text, Object(&LOGOUT)]) => "The request that ends a session, such as `DELETE /sessions/{token}`. The provider sends it with the session's credentials when Terraform stops it.";
        From = "from": List(&Words(&["command", "file"])) => "Lets users get the token from a command or a file. For an `auth` entry named `token`, the provider block gains `token_command` or `token_file`.";
        Ignore = "ignore": Flag => "Leaves this entry's security scheme out of the provider.";
    }
    LOGIN as LoginKey: "The properties of a login request." {
        Username = "username": Text => "The property for the user name.";
        Password = "password": Text => "The property for the password.";
    }
    LOGIN_SEND as LoginSendKey: "Parts of a request of a login, or of its session. Their values may have names in braces." {
        Headers = "headers": CONSTANTS => "Headers, such as `{X-Api-Key: \"{api_key}\"}`.";
        Query = "query": CONSTANTS => "Query parameters.";
        Cookies = "cookies": CONSTANTS => "Cookies.";
        Basic = "basic": Text => "The two values for HTTP basic authentication, such as `{username}:{password}`.";
    }
    LOGIN_STEP as LoginStepKey + LOGOUT + LOGIN_SEND ["call"]: "One request under a login's `steps`." {
        Token = "token": OUTPUT => "Where its response has the token.";
        Outputs = "outputs": Map(&OUTPUT) => "Further values of its response, each under a name for braces in later steps, `send` and `logout`.";
    }
    LOGOUT as LogoutKey + LOGIN_SEND ["call"]: "A request of a login, such as its `logout`." {
        Call = "call": Text => "The operation, such as `POST /sessions`. Its path may have names in braces.";
        Undocumented = "undocumented": Flag => "Set this to `true` if the OpenAPI document lacks the operation. Default: as for the login.";
        TokenUrl = "token_url": Text => "Its path on the API's host, or its URL, if it is not below `endpoint`.";
        Body = "body" [Replaced]: LOGIN_BODY => "Its body, as for a login.";
        Form = "form": Flag => "Sends the body as a form. Default: as the OpenAPI document says, or else JSON.";
    }
    LOGIN_OUTPUT as LoginOutputKey: "A value in the response to a login. A string is short for `from`." {
        From = "from": Text => "A property path, a JSON pointer, `header:NAME` or `cookie:NAME`. `cookie:*` stands for all cookies. Default: the whole body.";
        Pattern = "pattern": Text => "A regular expression whose first group is the value, such as `<key>(.*?)</key>` for XML.";
        UrlEncoded = "url_encoded": Flag => "Decodes characters such as `%3D` in the value.";
    }
    HTTP as HttpKey: "Retries and limits of requests." {
        Retry = "retry": Object(&RETRY) => "When to repeat a request.";
        Timeout = "timeout": Value::Duration => "How long one request may take. Default: `60s`.";
        RateLimit = "rate_limit": Text => "The maximum request rate: `10/s`, `300/m` or `5000/h`.";
        Concurrency = "concurrency": Whole(1, 1000) => "The maximum number of concurrent requests.";
    }
    RETRY as RetryKey: "When to repeat a request." {
        Codes = "codes": List(&Whole(400, 599)) => "The statuses to retry. A `POST` is repeated only if the server rejected it without processing it.";
        Max = "max": Whole(0, 20) => "The number of retries. Default: 3.";
    }
    GENERATE as GenerateKey: "What `gen` generates. For resources and each other kind of type, choose everything that `gen` infers (`auto`), only what the mapping names (`listed`), or nothing (`none`)." {
        Resources = "resources": EXTENT => "Which resources to generate. Default: `auto`, all that `gen` infers.";
        DataSources = "data_sources": EXTENT => "Which data sources to generate. With `listed`, you can get the data sources of a read-only API path by naming that path under the top-level `resources`. Default: `auto`, all that `gen` infers.";
        List = "list": EXTENT => "List resources, for `terraform query`. Default: `auto`.";
        Actions = "actions": EXTENT => "Which actions to generate. Default: `listed`, only those that the mapping names.";
        Ephemeral = "ephemeral": EXTENT => "Which ephemeral resources to generate. Default: `listed`, only those that the mapping names.";
        Confidence = "confidence": Words(&["high", "medium", "low"]) => "`gen` rates how sure it is of each resource that it infers. It leaves out resources rated below this level, unless the mapping names them. Default: `medium`.";
        Docs = "docs": Flag => "Whether `docs/` and `examples/` are written. Default: `true`.";
        Tests = "tests": Words(&["mock", "none"]) => "Whether to generate tests against a mock API. Default: `mock`.";
    }
    DEFAULTS as DefaultsKey: "Default settings for all resources. A resource's own settings override them." {
        Timeouts = "timeouts": Object(&TIMEOUTS) => "Timeouts of create, read, update and delete.";
        Wait = "wait": Either(&[Object(&WAIT), List(&Object(&WAIT))]) => "The API's tasks, as a wait with `operation`. It applies to every create, update, follow-up request and delete whose documented response has the task. A resource's own `wait` replaces it only if that is `none` or has an `operation` too.";
        Gone = "gone" [Appended]: STATUSES => "Responses that mean the object does not exist. Default: 404 and 410.";
        Safeguards = "safeguards": Object(&SAFEGUARDS) => "Turns safeguards on or off for all types.";
        ServerDefaults = "server_defaults": Words(&["never", "optional_in_response", "all_optional"]) => "Which optional attributes are also computed, so that the server can choose their values. `never` selects only attributes with a documented default. `optional_in_response`, the default, adds attributes that appear in responses and are not nullable. `all_optional` adds all optional attributes that appear in responses.";
        Unwrap = "unwrap": Text => "The property or JSON pointer at which responses have the object, such as `data` for `{\"data\": OBJECT}`. It applies only to responses with that property. Default: `auto`, which lets `gen` infer the wrapper.";
        Undocumented = "undocumented": Flag => "Declares that every response wraps the object in the property that `defaults.unwrap` names, although the OpenAPI document shows no wrapper.";
        Refresh = "refresh": Words(&["read", "list"]) => "With `list`, the provider refreshes objects from their list operation instead of reading each object, for every resource type where that is possible.";
        DataSources = "data_sources": Object(&DEFAULT_LOOKUPS) => "Attributes by which data sources can search, for every type that has them.";
        Order = "order": Object(&COLLECTIONS) => "Whether the API's arrays become Terraform lists or sets. An attribute's own `order` overrides this setting.";
        TakesOver = "takes_over": Words(&["sdkv2", "framework"]) => "Makes all resources accept state written by an earlier provider that was built with Terraform's Plugin SDK v2 (`sdkv2`) or Plugin Framework (`framework`). Do not remove this key after you have released a provider with it.";
    }
    SAFEGUARDS as SafeguardsKey: "Checks by which the provider stops, where it would otherwise guess and might lose data. Write them under `defaults` or under a resource." {
        EmptyLists = "empty_lists": Flag => "A response that lacks its list means an empty list only if it reports success or counts no results.";
        Duplicates = "duplicates": Flag => "A create is not repeated after a 503 if the API shows an object with its values.";
        RenewedSecrets = "renewed_secrets": Flag => "The state takes a new secret that an update returns, and the apply fails if the returned value may be one. Otherwise the state keeps the old one, and the apply warns.";
        UnmanagedValues = "unmanaged_values": Flag => "A request omits an unmanaged property that a rejection names only with evidence that this erases nothing, and a write fails if it has lost a value that its plan did not show.";
        ExistingObjects = "existing_objects": Flag => "A create fails if it returns an old object, or one that another resource has just created. A write stops if it adds an element to a shared list that has its key with other values.";
        ExistingOn200 = "existing_on_200": Flag => "A create fails if it returns 200. On with `existing_objects` if the document describes a 200 for an existing object beside a 201.";
        Absence = "absence": Flag => "Neither an HTML page nor a response with an unknown flag or word in place of its list shows that an object is gone.";
        KnownOutcomes = "known_outcomes": Flag => "A write fails if the outcome of its task is unknown, and no request inherits the wait of another step.";
    }
    DEFAULT_LOOKUPS as DefaultLookupsKey: "Default settings for all data sources, written under `defaults.data_sources`." {
        One = "one": Object(&ONE) => "More attributes by which every single-object data source can find its object, as in `{by: [slug]}`. A resource's own `data_sources.one.by` overrides this list.";
    }
    COLLECTIONS as CollectionsKey: "The Terraform type of the API's arrays, written under `defaults.order`. The value `ignore` gives a list whose order does not matter." {
        Arrays = "arrays": COLLECTION => "The Terraform type of arrays without `uniqueItems`. Default: `list`.";
        Unique = "unique": COLLECTION => "The Terraform type of arrays with `uniqueItems`. Default: `set`.";
    }
    CUSTOM as CustomKey: "Resources, data sources and functions that you write in Rust yourself. `gen` creates a stub for each in `src/custom/` once, for you to edit." {
        Resources = "resources": List(&Value::Name) => "Names of resources.";
        DataSources = "data_sources": List(&Value::Name) => "Names of data sources.";
        Functions = "functions": List(&Value::Name) => "Names of provider functions.";
    }
    LINT as LintKey: "Checks that can make `gen` print a warning (`warn`) or fail (`error`)." {
        UnusedOperations = "unused_operations": LEVEL => "Reports API operations that the provider does not use and that you have not listed under `ignore` (diagnostic G206). Default: `allow`.";
        UnmarkedSecrets = "unmarked_secrets": LEVEL => "Has no effect: attributes that look like secrets are sensitive.";
        LowConfidence = "low_confidence": LEVEL => "Reports resources that `gen` inferred with low confidence, or left out because their confidence is below `generate.confidence` (diagnostic G206). Default: `allow`.";
    }
}
