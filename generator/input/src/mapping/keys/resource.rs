//! The keys of resources, data sources, actions and ephemeral resources.

use super::Value::{Any, Either, Flag, List, Map, Object, Scalar, Text, Whole, Words};
use super::{
    ATTRIBUTES, Block, CALL, CANONICAL_FORM, COUNT, Key, MEMBERS, OPERATION, READS, RELATION,
    SAFEGUARDS, STATUSES, TEXTS, THEN, TRANSFORM, Value, WAITS,
};

blocks! {
    RESOURCE_BLOCKS =>
    RESOURCE as ResourceKey + PAGE: "The settings of one resource. Write only what differs from what `gen` infers from the OpenAPI document." {
        At = "at" [Short, Unchecked]: Text => "The resource's API path: a collection such as `/widgets`, or a single object such as `/settings`.";
        Create = "create" [OfWrites]: OPERATION => "The operation that creates the object: `METHOD /path`, an `operationId`, or an object.";
        Read = "read": READS => "The operation that reads the object. If reading takes several requests, list them with the main request first; the provider merges their responses.";
        Update = "update" [OfWrites]: OPERATION => "The operation that updates the object.";
        Delete = "delete" [OfWrites]: OPERATION => "The operation that deletes the object.";
        List = "list": OPERATION => "The operation that lists all objects.";
        Refresh = "refresh": Words(&["read", "list"]) => "With `list`, a Terraform run refreshes all objects from one list instead of reading each. The list must return the same values as a read. Default: `read`.";
        ExactWrites = "exact_writes": Flag => "Set it to `false` if the server needs every listed property in a `PATCH`, or erases a password that a `PUT` omits: both are then sent also if they do not change. A request before the delete may then fail with a 404, or with an error in a 200. Default: `true`.";
        Safeguards = "safeguards" [Unchecked]: Object(&SAFEGUARDS) => "Turns safeguards on or off for this resource.";
        Skip = "skip" [Appended, Unchecked, OverrulesLock, OfWrites]: List(&Words(&["read", "update", "delete"])) => "Operations that the provider must not use for this resource, although the API has them. With `read`, the state has only what writes return, so the provider detects no drift.";
        Then = "then" [Appended, Group, OverrulesLock, OfWrites]: List(&Either(&[Text, Object(&THEN)])) => "Requests that the provider sends in addition to the main create, update or delete request, in the order listed.";
        Members = "members" [Group, OverrulesLock, OfWrites]: Map(&Object(&MEMBERS)) => "Collection attributes, such as `editors`, whose elements the API adds, changes and removes with one request each. Each key is an attribute's name.";
        DataSources = "data_sources" [OverrulesLock]: Either(&[Value::False, Words(&["auto"]), Object(&LOOKUPS)]) => "Settings for the resource's two data sources, which read one object and list all objects. With `false`, `gen` generates neither.";
        OnDestroy = "on_destroy": Either(&[Words(&["delete", "forget", "error"]), Object(&DESTROY)]) => "What destroying the resource does. `delete`, the default, deletes the object. `forget` only removes it from the state, and `error` refuses the destroy. `{reset: {public: false}}` updates the object to the given values. `{cascades_to: frame}` says that the API deletes the object's frames with it, so that a destroy stops while there are any.";
        Protect = "protect": Flag => "Adds the argument `deletion_protection`. Users must set it to `false` and apply before they can destroy or replace the object.";
        Gone = "gone" [Appended]: STATUSES => "Responses to read, update and delete that mean the object does not exist.";
        SoftDelete = "soft_delete" [OverrulesLock]: Either(&[Text, Object(&SOFT_DELETE)]) => "For an API that still returns objects after their deletion: the attribute that marks a deleted object, such as `deleted_at`. `none` stops `gen` from inferring such an attribute.";
        Id = "id" [OverrulesLock]: Either(&[Text, TEXTS]) => "The attribute or attributes that identify the object, as in `id: name`. You can instead say where the create response has the id, as in `id: /data/id` or `id: header:Location`.";
        Import = "import" [Unchecked]: Either(&[Text, TEXTS]) => "Formats of the import ID, such as `{stand}/{id}`.";
        Identity = "identity" [Unchecked]: TEXTS => "The attributes of the Terraform resource identity, which users can give in an `import` block instead of an import ID.";
        Find = "find" [OverrulesLock, OfWrites]: OPERATION => "How the provider finds an object whose id it does not know, as when the create returns no id. `{list: GET /widgets, where: {title: name}}` selects the listed widget whose `title` equals the attribute `name`.";
        OnConflict = "on_conflict": Words(&["adopt", "error"]) => "What the provider does if the object to be created already exists. `adopt` updates the existing object and stores it in the state. `error` fails instead of overwriting it.";
        Element = "element" [Unchecked, OverrulesLock]: Object(&ELEMENT) => "For a resource without operations of its own, which manages one entry in a parent object's list or map, such as one user in a group's `users`.";
        Unwrap = "unwrap" [OverrulesLock]: Text => "Where the resource's responses have the object, such as `data` for `{\"data\": OBJECT}`. `auto` lets `gen` infer the path.";
        Undocumented = "undocumented" [OverrulesLock]: Flag => "Declares that the resource's responses wrap the object in the property that `unwrap` names, although the OpenAPI document shows no wrapper.";
        To = "to" [Replaced]: Object(&TRANSFORM) => "A jq expression that converts the object before the provider sends it in a create or an update request.";
        From = "from" [Replaced]: Object(&TRANSFORM) => "A jq expression that converts the object in each response, including responses to the resource's data sources.";
        Etag = "etag" [OverrulesLock, OfWrites]: Either(&[Words(&["auto", "never", "required"]), Object(&ETAG)]) => "Whether writes send the object's version, so that the server can detect concurrent changes. With `auto`, the default, the provider sends the last `ETag` if the OpenAPI document declares an `If-Match` header. Use `required` if the server needs that header but the document omits it.";
        Lock = "lock": Text => "The name of a lock that the provider holds during each write. The provider replaces an attribute's name in braces with its value: with `shop/{shop}`, writes to objects in the same shop run one at a time.";
        Parameters = "parameters" [Appended, OverrulesLock]: TEXTS => "Optional query, header and cookie parameters that become attributes.";
        Variants = "variants" [OverrulesLock]: Either(&[Words(&["nested", "flat", "split"]), Object(&SPLIT)]) => "How a resource whose schema is a `oneOf` appears in Terraform. `nested`, the default, gives each alternative its own nested attribute. `flat` puts the attributes of all alternatives side by side. `split` generates a resource type for each alternative.";
        Wait = "wait" [OverrulesLock, OfWrites]: WAITS => "How the provider polls until a create, update or delete has finished. `none` turns off the polling that `gen` has inferred.";
        Timeouts = "timeouts" [OverrulesLock, OfWrites]: Object(&TIMEOUTS) => "Timeouts of create, read, update and delete.";
        Consistency = "consistency": Object(&CONSISTENCY) => "For APIs whose reads lag behind writes.";
        Attributes = "attributes" [Group]: ATTRIBUTES => "Settings for individual attributes, under their names before any `rename`. Write nested attributes with dots, as in `limits.cpu`. The settings also apply to the resource's data sources.";
        Relations = "relations" [Appended, OverrulesLock, OfWrites]: List(&Object(&RELATION)) => "Constraints and rules between arguments, which fail the plan.";
        Equal = "equal" [Replaced, OfWrites]: Object(&CANONICAL_FORM) => "Compares several arguments by one canonical form, as when the server makes every writer a reader too. For a single argument, write `equal` under `attributes`.";
        Deprecated = "deprecated" [Unchecked]: Text => "Marks the resource as deprecated, with this message.";
        Hooks = "hooks" [Appended]: TEXTS => "Hook points at which your own Rust runs: `plan`, `before_create`, `after_read`, `validate.ATTRIBUTE` and others.";
        SchemaVersion = "schema_version" [Unchecked]: COUNT => "The version of the resource's state.";
        Upgrades = "upgrades" [Unchecked]: Map(&Object(&UPGRADE)) => "The steps that upgrade a stored state, under the quoted schema version to upgrade from. The steps under `\"0\"` turn version 0 into version 1.";
        MovedFrom = "moved_from" [Unchecked]: TEXTS => "Earlier names of the resource, for `moved` blocks.";
        Derived = "derived": Map(&Text) => "Adds computed string attributes that are built from other attributes, as in `{id: \"{shop}/{name}\"}`. If you have renamed an attribute, use its new name in the braces.";
        TakesOver = "takes_over" [Unchecked]: Words(&["sdkv2", "framework"]) => "Makes the resource accept state written by an earlier provider that was built with Terraform's Plugin SDK v2 (`sdkv2`) or Plugin Framework (`framework`). Do not remove this key after you have released a provider with it.";
    }
    DESTROY as DestroyKey: "Says which other objects a delete takes, as in `on_destroy: {cascades_to: frame}`, or makes a destroy update the object instead of deleting it, as in `on_destroy: {reset: {public: false}}`." {
        Reset = "reset": Map(&Any) => "The attribute values that the provider sends when users destroy the resource.";
        CascadesTo = "cascades_to" [Appended]: Either(&[Text, TEXTS]) => "The resources whose objects the API deletes together with this one, in addition to those that the OpenAPI document names. The provider lists them before a delete, and stops if it finds any, unless users have set the added argument `force_destroy`. `frame.box` also names the argument by which a frame refers to this object.";
        NoCascadeTo = "no_cascade_to" [Appended]: Either(&[Text, TEXTS]) => "The resources for which the provider does not look before a delete, although the OpenAPI document says that the delete takes them.";
    }
    SOFT_DELETE as SoftDeleteKey ["field"]: "How a deleted object is marked." {
        Field = "field": Text => "The attribute or response property path that marks the object as deleted, such as `state`. You may name an attribute that you have left out with `ignore`.";
        Values = "values": List(&Scalar) => "The values of `field` that mean the object is deleted, such as `[removed]`. By default, any value except `false` and the empty string means deleted.";
    }
    ELEMENT as ElementKey ["of", "write", "at", "key"]: "An object inside a list or map of its parent." {
        Of = "of": Text => "The operation that reads the parent.";
        Write = "write": Text => "The operation that writes the parent.";
        At = "at": Text => "The property path of the elements in the parent.";
        Key = "key": Text => "In a list of objects, the property that identifies an element. For a map, or a list of strings or integers, `key` instead names the argument in which users give the map key or the list value, such as `login`.";
    }
    ETAG as EtagKey ["field"]: "For an API that detects concurrent changes by a version property in the body, as in `etag: {field: revision}`." {
        Field = "field": Text => "The attribute that holds the object's version. Each update sends the last value that the server returned.";
    }
    SPLIT as SplitKey ["split"]: "Generates a separate resource type for each alternative of a `oneOf`." {
        Split = "split": Map(&Value::Name) => "The resource name for each alternative of the `oneOf`, as in `{http: http_monitor}`. The default joins the resource's and the alternative's names, as in `monitor_http`.";
    }
    TIMEOUTS as TimeoutsKey: "The default timeouts of a resource. Each is a duration such as `45m`, with no fraction of a second. A resource with a `wait`, or whose writes may start a task, has `20m` by default." {
        Create = "create": Value::Duration => "The create timeout.";
        Read = "read": Value::Duration => "The read timeout.";
        Update = "update": Value::Duration => "The update timeout.";
        Delete = "delete": Value::Duration => "The delete timeout.";
        Block = "block": Flag => "Users write `timeouts` as a block, not as an attribute.";
    }
    CONSISTENCY as ConsistencyKey: "For APIs whose reads lag behind writes." {
        ReadRetry = "read_retry": Value::Duration => "How long the provider keeps retrying when a read does not find a newly created object. Default: 30 seconds if the resource has a `consistency` key, and 15 seconds otherwise.";
        ReadsAlike = "reads_alike": Whole(1, 20) => "How many consecutive reads must return the same values after a write before the provider accepts them. Default: 1.";
    }
    LOOKUPS as LookupsKey: "The data sources of a resource." {
        One = "one": Either(&[Value::False, Object(&ONE)]) => "The data source for one object.";
        Many = "many": Either(&[Value::False, Object(&MANY)]) => "The data source for all objects.";
    }
    ONE as OneKey: "The data source for one object." {
        By = "by": TEXTS => "The attributes by which the data source can find an object. Each must be a scalar, or a map such as `labels`. Users give either the object's id or any combination of these attributes. By default, users give the id or the `name`.";
    }
    MANY as ManyKey: "The data source for all objects." {
        Filters = "filters": TEXTS => "Which optional query parameters of the list operation become arguments of the data source. Default: all.";
    }
    PAGE as PageKey: "The documentation page of a resource or a data source in the Terraform Registry." {
        Description = "description" [Unchecked]: Text => "The description of the resource or data source, which replaces the description from the OpenAPI document.";
        Docs = "docs" [Unchecked]: Object(&DOCS) => "A category, a note and the values of the example for the documentation page.";
        Examples = "examples" [Unchecked]: TEXTS => "Terraform files that replace the page's generated example, relative to this file and inside the main mapping's folder.";
    }
    DOCS as DocsKey: "Additions to a registry page." {
        Category = "category": Text => "The page's `subcategory` in the Terraform Registry's navigation. Default: the category in the lock, or else the operation's OpenAPI tag.";
        Note = "note": Text => "A note below the description.";
        Example = "example": Map(&Any) => "The arguments of the resource's generated example, with their values. Null stands for a reference to another resource, or else for a variable. A string may contain an attribute of another resource, as in `www.{acme_zone.name}`. The values are published. `gen test --live --fix` writes this key.";
    }
    UPGRADE as UpgradeKey: "The changes from one version of the state to the next." {
        Rename = "rename": Map(&Text) => "Attributes to rename in the state, from old name to new name, as in `{colour: color}`.";
        Move = "move": Map(&Text) => "Values to move in the state, from old path to new path, as in `{size: spec.size}`.";
        Convert = "convert": Map(&Text) => "Type conversions of stored values, by attribute path, as in `{port: string_to_int}`.";
        Drop = "drop": TEXTS => "The paths of attributes to remove from the state.";
        Wrap = "wrap": TEXTS => "The paths of attributes whose stored value becomes a one-element list: `\"a\"` becomes `[\"a\"]`.";
        Unwrap = "unwrap": TEXTS => "The paths of attributes whose stored one-element list becomes a single value: `[\"a\"]` becomes `\"a\"`.";
    }
    DATA_SOURCE as DataSourceKey + CALL + PAGE ["call"]: "A data source that belongs to no resource." {
        Attributes = "attributes" [Group]: ATTRIBUTES => "Settings for the attributes of the response, or of each element of a list.";
    }
    ACTION as ActionKey + CALL ["call"]: "A Terraform action, which calls an API operation such as a reboot and stores no state." {
        Wait = "wait" [OverrulesLock]: WAITS => "How to poll a long-running operation that the action starts, as in `{operation: {url: \"header:Location\"}}`.";
        Timeout = "timeout": Value::Duration => "How long the action may take. Default: `20m` if the action polls for completion (`wait`).";
        Tell = "tell": TEXTS => "The response properties that the action prints in Terraform's output. They must not be secrets. Default: `message`, `detail`, `status`, `state`, `result` and `id`.";
        Attributes = "attributes" [Group]: ATTRIBUTES => "Settings for the action's arguments.";
    }
    EPHEMERAL as EphemeralKey ["open"]: "An ephemeral resource." {
        Open = "open" [Short]: OPERATION => "The operation that opens the ephemeral resource, such as `POST /sessions`.";
        Renew = "renew": OPERATION => "The operation that renews the ephemeral resource. Renewal needs an attribute with the expiry time (`expires`).";
        Close = "close": OPERATION => "The operation that closes the ephemeral resource.";
        Expires = "expires": Text => "The attribute that says when the ephemeral resource expires. By default, `gen` looks for a name like `expires_at`.";
        Attributes = "attributes" [Group]: ATTRIBUTES => "Settings for the ephemeral resource's attributes.";
    }
}
