//! Interprets responses: whether one has the object, what that object is, and whether more pages follow. A status alone
//! does not decide, since many APIs return 200 with an error, a maintenance notice or a deleted object.
//!
//! | Question | Modules |
//! | --- | --- |
//! | What has arrived? | `received` is the HTTP response, and `body` parses it |
//! | Does a successful response report a failure? | `report` for errors; `notice` for other conditions |
//! | Where is the object, and what are its values? | `envelope`, `object` |
//! | Is the object gone? | `gone`, with the mapping's `pattern`s; `empty_collection` for a list that is omitted; `soft_delete` |
//! | How far is its deletion? | `deletion` |
//! | Is there a next page? | `paging` finds the signs in one response, and `walk` follows them through a list |
//! | How long must the next request wait? | `rate_limit` |
//!
//! A *folded* name is in lower case without separators: `requestid` for `request_id` and `requestId`. The `unwraps` of an
//! operation is the pointer to the object or list in its response, such as `/data`. An *envelope* is the JSON around that.
//! An *expression* is a jq program in the mapping that converts a response. A *notice* is a body that only reports a
//! *condition* of the server, such as `{"status": "maintenance"}`.

mod body;
mod deletion;
mod empty_collection;
mod envelope;
mod gone;
mod notice;
mod object;
mod paging;
mod pattern;
pub(crate) mod rate_limit;
mod received;
mod report;
mod soft_delete;
mod walk;

pub(crate) use body::{as_utf_8, parse, parse_quietly};
pub(crate) use deletion::{Deletion, is_own_status, with_own_statuses};
pub(crate) use empty_collection::{
    has_lasting_property, has_unknown_report, omits_collection, parent_omits_collection,
};
pub(crate) use envelope::{undocumented_envelope, unwrap};
pub(crate) use gone::{
    has_nothing, is_empty_for_null, lacks_object, may_lack_object, read_has, says_gone,
};
pub(crate) use notice::{has_condition, is_notice, is_only_error};
pub(crate) use object::{Decoded, decode, is_error_body, is_excluded, lacks_required};
pub(crate) use paging::sign_of_more;
pub(crate) use received::Response;
pub(crate) use report::{reports_error, reports_success};
pub(crate) use soft_delete::{deletion_mark, is_deleted};
pub(crate) use walk::{Next, Page, Walk};

#[cfg(test)]
mod tests;
