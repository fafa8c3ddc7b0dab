//! The keys of operations: requests, pagination and polling.

use super::Value::{Any, Either, Flag, List, Map, Object, Scalar, Text, Whole, Words};
use super::{Block, CONSTANTS, COUNT, Key, OPERATION, STATUSES, TRANSFORM, Value};

pub(super) const READS: Value = Either(&[
    Text,
    Object(&CALL),
    List(&Either(&[Text, Object(&FURTHER_READ)])),
]);

blocks! {
    OPERATION_BLOCKS =>
    CALL as CallKey: "The settings of one API request, such as a resource's `create` or `read`." {
        Call = "call" [Short, Unchecked]: Text => "The operation, as `METHOD /path` or an `operationId`. To fill the documented `/widgets/{ref}` from the attribute `name`, write `GET /widgets/{name}`. You can also replace a path parameter with a constant. At the end of the path, that must be a number, a UUID or a value of its `enum`.";
        List = "list" [Unchecked]: Text => "For `read` and `find`: the list operation in which to look for the object.";
        Where = "where" [Replaced]: CONSTANTS => "For `read` and `find`: how to recognise the object in a list response. `{title: name}` selects the element whose property `title` equals the attribute `name`. In a path such as `holders.*.login`, `*` matches any element of a nested list. If you compare several properties with the same attribute, only one of them must match.";
        Query = "query" [OverrulesLock]: CONSTANTS => "Query parameters to send. Each value is a constant or an attribute's name in braces, as in `{view: full, widget: \"{id}\"}`. To send a name in braces as text, put a backslash before it: `'\\{edges}'`.";
        Headers = "headers" [OverrulesLock]: CONSTANTS => "Headers to send. Each value is a constant or an attribute's name in braces, as in `{X-Tenant: \"{tenant}\"}`. `{Idempotency-Key: uuid}` sends a random key, which stays the same when the request is retried.";
        Cookies = "cookies" [OverrulesLock]: CONSTANTS => "Cookies to send. Each value is a constant or an attribute's name in braces, as in `{tenant: \"{tenant}\"}`.";
        Wrap = "wrap" [OverrulesLock]: Text => "Where the object goes in the request body. `wrap: widget` sends `{\"widget\": OBJECT}`, and `wrap: items.0` sends `{\"items\": [OBJECT]}`.";
        Unwrap = "unwrap" [OverrulesLock]: Text => "Where the response has the object, such as `data` for `{\"data\": OBJECT}`. An empty string means that the whole response is the object. In `data.{name}`, the provider replaces `{name}` with that attribute's value. The segment `*` selects the only object at its position, or, in a list operation, every element.";
        Undocumented = "undocumented" [OverrulesLock]: Flag => "Set this to `true` if the OpenAPI document lacks this operation. Also set it if the documented bodies lack a property that you name in `wrap`, `unwrap`, `error`, or the resource's `id` or `soft_delete`.";
        Body = "body" [Replaced, OverrulesLock]: Either(&[Words(&["full", "changed", "json_patch", "echo", "none"]), Value::Placeholder, List(&Any), Map(&Any)]) => "What the request body contains. `full` sends all planned values, `changed` only the changed values, `json_patch` a JSON Patch, and `none` no body. `echo` reads the object and sends it back with the changes applied. A list such as `[size, note]` sends only those attributes. In a JSON template such as `{key: \"{id}\", spec: \"{*}\"}`, `\"{id}\"` is that attribute's value and `\"{*}\"` is an object of all other arguments. `{key: \"{id}\", ...: \"{*}\"}` sends the other arguments at the same level as `key`.";
        To = "to" [Replaced]: Object(&TRANSFORM) => "A jq expression that converts the whole request body, including any wrapper that `wrap` has added.";
        From = "from" [Replaced]: Object(&TRANSFORM) => "A jq expression that converts the whole response body. It runs before the provider extracts the object (`unwrap`) or other values, such as the next page's cursor.";
        Pagination = "pagination" [Replaced, OverrulesLock]: Either(&[Words(&["none", "link_header"]), Object(&PAGINATION)]) => "For lists: how to get the next page.";
        Gone = "gone" [Appended]: STATUSES => "Responses to this operation that mean the object does not exist.";
        Error = "error" [Replaced]: Either(&[Text, Object(&ERROR)]) => "How a 2xx response reports that the request has failed. `error: fault` names a property that has a value only after a failure. The provider treats such a response like an error status.";
        Mask = "mask": Text => "For `update`: the query parameter or body property, such as `update_mask`, in which the provider sends the names of the changed properties.";
    }
    THEN as ThenKey + CALL ["call"]: "A follow-up request, which the provider sends in addition to a resource's main create, update or delete request." {
        When = "when": Words(&["create", "update", "before_delete", "delete"]) => "The step of the resource's lifecycle in which the provider sends this request. Default: both create and update.";
        Sets = "sets": Map(&Any) => "The attribute values that this request produces on the server. With `{status: running}`, `status` becomes an argument, and the provider sends the request only if users configure `running` and the server has another value. `{size: \"{size}\"}` means that the request sets whichever size users configure. `{server: null}` means that the request clears `server`.";
        Requires = "requires": Either(&[Words(&["none"]), Map(&Any)]) => "For a request with `sets`: the values that the object must have beforehand, such as `{state: stopped}` for a resize. A list allows any of its values. The provider first sends the other `then` requests that produce the required values, such as a stop. By default, if one request sets an attribute (attach) and another sets it to null (detach), the provider detaches before it attaches elsewhere. `requires: none` turns that default off.";
    }
    FURTHER_READ as FurtherReadKey + CALL: "One of several requests that together read an object, as in `read: [\"GET /sites/{id}\", \"GET /sites/{id}/usage\"]`. Each request after the first must be a `GET` or a `POST`." {
        Into = "into" [Unchecked]: Text => "For the second or a later request under `read`: the property, such as `usage`, under which the provider adds the whole response to the object. By default, a response that is a JSON object is merged into the first response. Any other response, such as an array, becomes a property named after the request's path.";
    }
    MEMBERS as MembersKey ["add", "remove"]: "A collection, such as a site's editors, whose elements the API adds, changes and removes with one request each. The attribute is a list of objects if you write `update` or `id`, or if the `add` operation needs more than an element's identifying value (`key`). Otherwise it is a set of the identifying values, such as logins." {
        List = "list": OPERATION => "The operation that lists the collection's elements. By default, the provider takes them from the resource's read response, in the property named like the attribute.";
        Key = "key": Text => "If the elements are objects: the path of the property that identifies an element, such as `name`. This must be a property whose value users choose.";
        Id = "id": Text => "If the elements are objects: the path of the property, such as `uid`, that identifies an element in `update` and `remove` requests. The provider reads its value from the server first. Default: the property that matches those operations' parameter, such as `id` for `{pool_id}`.";
        Add = "add": OPERATION => "The operation that adds one element. For a collection named `pools`, write `\"{pools}\"` in `body` or `query` to send the element, or `\"{pools.name}\"` to send its `name`. By default, the provider sends an object element as the body. It sends a string or a number as the last path parameter, or as the body's only property.";
        Update = "update": OPERATION => "If the elements are objects: the operation that changes one element. It takes the same placeholders as `add`. If users change an attribute that this operation does not accept, the provider removes the element and adds it again.";
        Remove = "remove": OPERATION => "The operation that removes one element, such as `DELETE /widgets/{id}/parts/{part}`. It takes the same placeholders as `add`.";
    }
    PAGINATION as PaginationKey: "How the provider gets the next page of a list. Name a query parameter directly, or a property of the request body as `body:PATH`. Name a response property with dots (`meta.next`) or a JSON pointer (`/meta/next`)." {
        Cursor = "cursor": Text => "The parameter that takes the cursor.";
        Next = "next": Text => "With `cursor`: where the response has the next page's cursor, as a property path such as `meta.next`, or as `header:NAME`.";
        After = "after": Text => "The parameter, such as `since`, in which the provider sends the id (or another `property`) of the previous page's last object.";
        Property = "property": Text => "Which property of the previous page's last object the provider sends in the parameter that `after` names. Default: `id`.";
        Page = "page": Text => "The parameter that takes the page number.";
        First = "first": COUNT => "The first page number (default 1) or offset (default 0).";
        Offset = "offset": Text => "The parameter that takes the number of objects to skip.";
        NextUrl = "next_url": Text => "The response property with the next page's URL.";
        Size = "size": Either(&[Text, Map(&COUNT)]) => "The name of the page size parameter. To choose the size too, write for example `{limit: 100}`.";
        More = "more": Text => "The response property that is true while there are more pages.";
        Total = "total": Text => "The response property with the total count.";
        Max = "max": Whole(1, 1_000_000_000) => "Stop after this many objects, with a warning if there are more.";
    }
    GONE as GoneKey ["status"]: "A response that means the object does not exist." {
        Status = "status": Whole(200, 599) => "The response's HTTP status code. For a 2xx code, you must also give `body`.";
        Body = "body" [Replaced]: Any => "What the response must contain to mean that the object is missing: properties such as `{code: NOT_FOUND}`, or a string that is part of the error text. `{}` matches an empty JSON object.";
    }
    ERROR as ErrorKey ["field"]: "An error inside a 2xx response, as in `{field: results.*.status, except: [ok]}`. Write these keys under a request's `error`." {
        Field = "field": Text => "The property that shows the error, as a path from the root of the response. `*` matches any element of a list. By default, any value means an error, except null, `false`, 0 and empty ones.";
        Values = "values": List(&Scalar) => "The values that mean an error.";
        Except = "except": List(&Scalar) => "The values that mean success. Any other value means an error.";
        Message = "message": Text => "The property that explains the error. Default: the value of `field`.";
    }
    WAIT as WaitKey: "How the provider polls until a create, update or delete has finished." {
        After = "after": List(&Words(&["create", "update", "delete"])) => "The lifecycle steps after which the provider waits. By default, it polls a status attribute (`field`) after create and update, and a long-running operation (`operation`) after all three steps. `wait: {after: [delete]}`, with no other keys, waits until the object no longer exists.";
        Field = "field": Text => "The attribute that holds the object's status, such as `phase`.";
        Done = "done": List(&Any) => "The status values that mean the object is ready. List `null` to accept an absent or empty status.";
        Fail = "fail": List(&Scalar) => "The status values that mean the create, update or delete has failed.";
        Message = "message": Text => "The attribute that explains a failure.";
        Every = "every": Value::Duration => "The interval between polls. Default: growing from 1 to 15 seconds.";
        Delay = "delay": Value::Duration => "The delay before the first poll.";
        Operation = "operation": Object(&JOB) => "Poll a long-running operation instead of the object.";
    }
    JOB as JobKey ["url"]: "A job (long-running operation) that a request starts on the server, and that the provider polls. Write these keys under `wait.operation`." {
        Url = "url": Text => "Where the provider gets the URL to poll: a response header (`header:Location`), a response property, or a path filled from the response, such as `/jobs/{job.id}`.";
        Field = "field": Text => "The property that holds the job's status. If you omit `field`, the provider looks for a usual status, and without one the job is done when polling no longer returns HTTP 202.";
        Done = "done": List(&Any) => "The status values that mean the job is done. List `null` to accept an absent or empty status.";
        Fail = "fail": List(&Scalar) => "The status values that mean the job has failed.";
        Outcome = "outcome": Text => "A second property, which says whether a job that is `done` has succeeded, such as `exitstatus`.";
        Success = "success": List(&Any) => "The values of `outcome` that mean success. Any other means that the job has failed. List `null` to accept an absent or empty value.";
        Message = "message": Text => "The property that explains a failure.";
        Error = "error": Text => "A property that has a value only after a failure.";
        Result = "result": Text => "The property with the finished object, its URL or its id.";
    }
}
