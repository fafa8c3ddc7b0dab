//! The keys of resources, data sources, actions and ephemeral resources.

use super::Value::{Any, Either, Flag, List, Map, Object, Scalar, Text, Whole, Words};
use super::{
    ATTRIBUTES, Block, CALL, COUNT, Key, MEMBERS, OPERATION, READS, RELATION, STATUSES, TEXTS,
    THEN, TRANSFORM, Value, WAITS,
};

blocks! {
    RESOURCE_BLOCKS =>
    RESOURCE + PAGE: "One resource. State only what differs from what is inferred." {
        "at": Text => "The path of the collection or singleton.";
        "create": OPERATION => "The operation that creates the object: `METHOD /path`, an `operationId`, or an object.";
        "read": READS => "The operation that reads it, or a list of it and further reads whose responses are merged into the object.";
        "update": OPERATION => "The operation that updates it.";
        "delete": OPERATION => "The operation that deletes it.";
        "list": OPERATION => "The operation that lists all objects.";
        "refresh": Words(&["read", "list"]) => "With `list`, a Terraform run refreshes all objects from one list instead of reading each. The list must return the same values as a read. Default: `read`.";
        "skip": List(&Words(&["update", "delete"])) => "Operations not to use.";
        "then": List(&Either(&[Text, Object(&THEN)])) => "Follow-up requests, in order.";
        "members": Map(&Object(&MEMBERS)) => "Collections whose elements are added, changed and removed by one request each, by attribute name.";
        "data_sources": Either(&[Value::False, Words(&["auto"]), Object(&LOOKUPS)]) => "Its data sources; `false` drops both.";
        "on_destroy": Either(&[Words(&["delete", "forget", "error"]), Object(&RESET)]) => "Destroying deletes the object (the default), only removes it from the state, is refused, or resets attributes.";
        "protect": Flag => "Adds `deletion_protection`, which must be applied as `false` before the object is destroyed or replaced.";
        "gone": STATUSES => "Responses to read, update and delete that mean the object does not exist.";
        "soft_delete": Either(&[Text, Object(&SOFT_DELETE)]) => "The attribute that marks a deleted object which can still be read. `none` turns inference off.";
        "id": Either(&[Text, TEXTS]) => "The attributes that identify the object, or where the create response has the id: `header:NAME` or a property path.";
        "import": Either(&[Text, TEXTS]) => "Formats of the import ID, such as `{stand}/{id}`.";
        "identity": TEXTS => "The attributes of the resource's identity.";
        "find": OPERATION => "How to find an object whose id is unknown, with `list` and `where`.";
        "on_conflict": Words(&["adopt", "error"]) => "What to do if the object already exists.";
        "element": Object(&ELEMENT) => "The object is an element of another one and has no operations of its own.";
        "unwrap": Text => "The property path of the object in its responses, or `auto`.";
        "undocumented": Flag => "Its responses have the `unwrap` envelope although the document omits it.";
        "to": Object(&TRANSFORM) => "Changes the object in the bodies of the create and the update.";
        "from": Object(&TRANSFORM) => "Changes the object in each response, also for its data sources.";
        "etag": Either(&[Words(&["auto", "never", "required"]), Object(&ETAG)]) => "Whether writes send the object's version. Default: `auto`, where the document declares `If-Match`.";
        "lock": Text => "Writes with the same key run one at a time. Attributes go in braces: `stand/{stand}`.";
        "parameters": TEXTS => "Optional query, header and cookie parameters that become attributes.";
        "variants": Either(&[Words(&["nested", "flat", "split"]), Object(&SPLIT)]) => "A `oneOf` becomes an attribute per variant (the default), one flat object, or a resource per variant.";
        "wait": WAITS => "What to wait for after a write. `none` turns inferred waits off.";
        "timeouts": Object(&TIMEOUTS) => "Timeouts of create, read, update and delete.";
        "consistency": Object(&CONSISTENCY) => "For APIs whose reads lag behind writes.";
        "attributes": ATTRIBUTES => "Settings by attribute name (before `rename`); nested ones with dots. They apply to its data sources too.";
        "relations": List(&Object(&RELATION)) => "Constraints between optional attributes.";
        "deprecated": Text => "Marks the resource as deprecated, with this message.";
        "hooks": TEXTS => "Hook points at which your own Rust runs: `plan`, `before_create`, `after_read`, `validate.ATTRIBUTE` and others.";
        "schema_version": COUNT => "The version of the resource's state.";
        "upgrades": Map(&Object(&UPGRADE)) => "How to upgrade a state, by its old version in quotes.";
        "moved_from": TEXTS => "Earlier names of the resource, for `moved` blocks.";
        "derived": Map(&Text) => "Adds computed strings that are joined from other attributes, by their final names: `{id: \"{stand}/{name}\"}`.";
        "takes_over": Words(&["sdkv2", "framework"]) => "Accepts the states of a provider that was built with this library. Keep it once it is released.";
    }
    RESET ["reset"]: "Destroying by an update." {
        "reset": Map(&Any) => "The values to set, by attribute.";
    }
    SOFT_DELETE ["field"]: "How a deleted object is marked." {
        "field": Text => "The attribute, which may be an ignored one, or a property path in the object.";
        "values": List(&Scalar) => "The values that mean deleted. Default: any but `false` and the empty string.";
    }
    ELEMENT ["of", "write", "at", "key"]: "An object inside a list or map of its parent." {
        "of": Text => "The operation that reads the parent.";
        "write": Text => "The operation that writes the parent.";
        "at": Text => "The property path of the elements in the parent.";
        "key": Text => "The property that identifies an element; for a map, or a list of strings or integers, the name of the argument that holds the map key or the value.";
    }
    ETAG ["field"]: "A version inside the object." {
        "field": Text => "The attribute whose last value each update sends back.";
    }
    SPLIT ["split"]: "A resource per variant." {
        "split": Map(&Value::Name) => "Resource names by variant. Default: `RESOURCE_VARIANT`.";
    }
    TIMEOUTS: "Timeouts, in whole seconds. Default: `20m` for operations with a wait." {
        "create": Value::Duration => "The create timeout.";
        "read": Value::Duration => "The read timeout.";
        "update": Value::Duration => "The update timeout.";
        "delete": Value::Duration => "The delete timeout.";
        "block": Flag => "Users write `timeouts` as a block, not as an attribute.";
    }
    CONSISTENCY: "For APIs whose reads lag behind writes." {
        "read_retry": Value::Duration => "How long a new object may be missing. Default: `30s`; without `consistency`, 15 seconds.";
        "reads_alike": Whole(1, 20) => "How many reads in a row must agree after a write. Default: 1.";
    }
    LOOKUPS: "The data sources of a resource." {
        "one": Either(&[Value::False, Object(&ONE)]) => "The data source for one object.";
        "many": Either(&[Value::False, Object(&MANY)]) => "The data source for all objects.";
    }
    ONE: "The data source for one object." {
        "by": TEXTS => "The attributes to search by, each a scalar or a map such as `labels`. Users give its id, or any of these together. Default: its id or `name`.";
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
        "category": Text => "Its `subcategory` in the registry's navigation, in place of the operation's tag.";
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
        "timeout": Value::Duration => "Its timeout. Default: `20m` if it has a wait.";
        "tell": TEXTS => "Values of the response to show; never secrets. Default: `message`, `detail`, `status`, `state`, `result` and `id`.";
        "attributes": ATTRIBUTES => "Settings for its arguments.";
    }
    EPHEMERAL ["open"]: "An ephemeral resource." {
        "open": OPERATION => "The operation that obtains it.";
        "renew": OPERATION => "The operation that renews it. It needs `expires`.";
        "close": OPERATION => "The operation that closes it.";
        "expires": Text => "The attribute with its expiry. Default: found by names like `expires_at`.";
        "attributes": ATTRIBUTES => "Settings for its attributes.";
    }
}
