//! The one object of a list that a request adds, updates or removes, for which placeholders such as `{pools.to-add}` and
//! `{pools.to-remove.id}` stand.

use super::exclusive::without_rivals;
use super::kept::Kept;
use super::{Decision, Others, View, body, encode, stated};
use crate::declaration::{Attribute, Operation};
use crate::failure::Failure;
use crate::value::{declared, pointer};
use tfsdk::value::json::Json;
use tfsdk_conventions::placeholder::ElementEdit;

/// The write of an element, as if it were an object of its own.
#[derive(Clone, Debug)]
pub(crate) struct Element {
    pub decision: Decision,
    /// The operation with the style of the element's JSON in place of its template.
    pub style: Operation,
    /// The members that the request has in a place of their own.
    pub named: Vec<&'static Attribute>,
    /// The unmanaged properties to send back.
    pub kept: Vec<Kept>,
}

impl Element {
    /// The JSON of the member at the dotted `address`. If that is empty, the object of all members that are not `named`.
    /// `outer` has the conversions of the object that has the `list`.
    pub(super) fn json(
        &self,
        list: &Attribute,
        address: &str,
        outer: Others<'_>,
    ) -> Result<Option<Json>, Failure> {
        let others = Others {
            kept: &self.kept,
            ..Others::default()
        };
        if address.is_empty() {
            let json = body::unwrapped(&self.style, &self.decision, others)?;
            let mut json = without_rivals(json, &self.decision);
            for member in &self.named {
                pointer::remove(&mut json, &pointer::in_request(member));
            }
            return outer.converted_in(list, json, "").map(Some);
        }
        let (members, root) = (self.decision.attributes, self.decision.root());
        let Some((member, part, place)) = stated::named(address, members, root) else {
            return Ok(None);
        };
        let view = match View::of(&self.style) {
            View::Whole => View::Whole,
            View::Top | View::Merge => View::Top,
        };
        let mut json = encode::defaulted(member, part.known(), view)?;
        json.iter_mut().for_each(|json| others.add_to(json, &place));
        json.map(|json| outer.converted_in(list, json, &place))
            .transpose()
    }
}

/// The declaration of the member at an address such as `pools.to-remove.id`.
pub(super) fn declared_member(
    attributes: &'static [Attribute],
    address: &str,
) -> Option<&'static Attribute> {
    let (list, _, member) = ElementEdit::parse(address)?;
    declared(declared(attributes, list)?.kind.members(), member)
}
