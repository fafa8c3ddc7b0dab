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
    CALL: "One operation." {
        "call": Text => "`METHOD /path` or an `operationId`. A path parameter may be replaced by `{ATTRIBUTE}` or, unless it ends the path, by a constant.";
        "list": Text => "For `read` and `find`: the list operation in which to look for the object.";
        "where": CONSTANTS => "For `read` and `find`: how to recognise the object in the list. `{title: name}` selects the element whose property `title` equals the attribute `name`. `*` is any element of a list. If several properties name the same attribute, one match is enough.";
        "query": CONSTANTS => "Query parameters: constants, or `\"{ATTRIBUTE}\"`.";
        "headers": CONSTANTS => "Headers: constants, or `\"{ATTRIBUTE}\"`. `{Idempotency-Key: uuid}` sends a random key that retries keep.";
        "cookies": CONSTANTS => "Cookies: constants, or `\"{ATTRIBUTE}\"`.";
        "wrap": Text => "The property path of the object in the request. `items.0` sends it as the only element of the list `items`.";
        "unwrap": Text => "The property path of the object in the response; an empty string for no envelope. The step `{ATTRIBUTE}` is the member of that name, and `*` the only object, or for a list operation each element.";
        "undocumented": Flag => "The document lacks the operation, or describes its bodies without `wrap` and `unwrap`, or without the property that `id` or `soft_delete` names.";
        "body": Either(&[Words(&["full", "changed", "json_patch", "echo", "none"]), Value::Placeholder, List(&Any), Map(&Any)]) => "What is sent: a style, a list of attribute names, or a template in which `\"{ATTRIBUTE}\"` is a value and `\"{*}\"` the object of all other arguments. In a template, the key `...` inserts the members of an object beside the other keys.";
        "to": Object(&TRANSFORM) => "Changes the whole body, after `wrap`.";
        "from": Object(&TRANSFORM) => "Changes the whole response, before `unwrap` and all else that reads it.";
        "pagination": Either(&[Words(&["none", "link_header"]), Object(&PAGINATION)]) => "For lists: how to get the next page.";
        "gone": STATUSES => "Responses to this operation that mean the object does not exist.";
        "mask": Text => "For `update`: the query parameter or property that lists the changed properties.";
    }
    THEN + CALL ["call"]: "A follow-up request." {
        "when": Words(&["create", "update", "before_delete", "delete"]) => "The lifecycle step that sends it. Default: create and update.";
        "sets": Map(&Any) => "Its effect: attributes, each with a constant, `null`, or `\"{ATTRIBUTE}\"` for the configured value that it sends. With `{status: running}`, `status` becomes an argument, and the request is sent only if users configure `running` and the server has another value.";
        "requires": Either(&[Words(&["none"]), Map(&Any)]) => "With `sets`: attributes, each with the value or the list of values that it must have before the request. The provider first sends the other requests that set those values, as when it stops a machine to resize it. Default: if another request sets the attribute to null, it must be null, so that a move detaches first.";
    }
    FURTHER_READ + CALL: "An entry of a list under `read`. Those after the first must be `GET`s or `POST`s." {
        "into": Text => "For a read after the first: the name of the property under which its whole response is added to the object. Default: an object is merged, and anything else is named after the path.";
    }
    MEMBERS ["add", "remove"]: "A collection with one request for each added, changed or removed element. It is a list of objects with `update` or `id`, or if `add` needs more than the key; otherwise a set of keys." {
        "list": OPERATION => "The operation that lists the elements. Default: the read returns them under the attribute's name.";
        "key": Text => "The property path of the value that identifies an element, if the elements are objects. Users choose it.";
        "id": Text => "For objects: the property path of the value that `update` and `remove` take, from a fresh read. Default: the property that their parameter is named after.";
        "add": OPERATION => "The operation that adds one. `\"{NAME}\"` in `body` or `query` is the element, and `\"{NAME.MEMBER}\"` a member of an object. By default, an element that is an object is sent as the body. A plain value is sent as the last path parameter, or as the only property of the body.";
        "update": OPERATION => "For objects: the operation that changes one, in the same way. Any change that it does not take removes the element and adds it again.";
        "remove": OPERATION => "The operation that removes one, in the same way.";
    }
    PAGINATION: "How to get the next page. Parameters are in the query, or `body:PATH`; property paths use dots or are JSON pointers." {
        "cursor": Text => "The parameter that takes the cursor.";
        "next": Text => "With `cursor`: its property path in the response, or `header:NAME`.";
        "after": Text => "The parameter that takes a property of the last object.";
        "property": Text => "With `after`: that property. Default: `id`.";
        "page": Text => "The parameter that takes the page number.";
        "first": COUNT => "The first page number (default 1) or offset (default 0).";
        "offset": Text => "The parameter that takes the number of objects to skip.";
        "next_url": Text => "The response property with the next page's URL.";
        "size": Either(&[Text, Map(&COUNT)]) => "The page size parameter, or `{PARAMETER: SIZE}`.";
        "more": Text => "The response property that is true while there are more pages.";
        "total": Text => "The response property with the total count.";
        "max": Whole(1, 1_000_000_000) => "Stop after this many objects, with a warning if there are more.";
    }
    GONE ["status"]: "A response that means the object does not exist." {
        "status": Whole(200, 599) => "Its HTTP status. A 2xx status also needs `body`.";
        "body": Any => "Properties that its body must have, or a string that is part of its error text. `{}` means an empty object.";
    }
    WAIT: "Polling after a write." {
        "after": List(&Words(&["create", "update", "delete"])) => "The lifecycle steps to wait after. Default: create and update for `field`, all for `operation`. `[delete]` alone waits until the object is gone.";
        "field": Text => "The attribute with the object's state.";
        "done": List(&Any) => "The states that mean ready. `null` is an absent or empty value.";
        "fail": List(&Scalar) => "The states that mean failed.";
        "message": Text => "The attribute that explains a failure.";
        "every": Value::Duration => "The interval between polls. Default: growing from 1 to 15 seconds.";
        "delay": Value::Duration => "The delay before the first poll.";
        "operation": Object(&JOB) => "Poll a long-running operation instead of the object.";
    }
    JOB ["url"]: "A long-running operation." {
        "url": Text => "Its URL: `header:NAME`, a response property, or a path such as `/jobs/{job.id}`.";
        "field": Text => "The property with its state. Without it, the operation is done when the HTTP status is no longer 202.";
        "done": List(&Any) => "The states that mean done. `null` is an absent or empty value.";
        "fail": List(&Scalar) => "The states that mean failed.";
        "message": Text => "The property that explains a failure.";
        "error": Text => "A property that has a value only after a failure.";
        "result": Text => "The property with the finished object or its URL.";
    }
}
