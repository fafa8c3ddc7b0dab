//! Pairs fields that one side has at the top level and the other inside a *section*, an object that only groups fields.
//!
//! | Request | Response | Module |
//! | --- | --- | --- |
//! | `{"spec": {"size": 1}}` | `{"size": 1}` | `in_requests` |
//! | `{"theme": "dark"}` | `{"settings": {"theme": "dark"}}` | `in_responses`, which searches the `members` of sections |
//! | `{"owner": 7}` | `{"_embedded": {"owner": {"id": 7}}}` | `embedded` |

pub mod embedded;
pub mod in_requests;
pub mod in_responses;
mod members;

use crate::lexicon::envelopes;

/// Whether the name alone shows an object to be a section, as `settings` does.
pub fn is_section_name(name: &str) -> bool {
    envelopes::SECTIONS.contains(&name)
}
