//! The one object of a list that a request adds, updates or removes, for which placeholders such as `{pools.to-add}` and
//! `{pools.to-remove.id}` stand.

use super::exclusive::without_rivals;
use super::kept::Kept;
use super::rewrite::{self, Rewrite, StoredValues};
use super::{Decision, Others, View, body, encode, stated};
use crate::declaration::{Attribute, Equality, Operation};
use crate::failure::Failure;
use crate::value::{declared, pointer};
use tfsdk::value::json::Json;
use tfsdk_conventions::collections::IntoMap;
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
        let conversions = outer.rewrite.map(|parent| Conversions {
            parent,
            list,
            decision: &self.decision,
        });
        let others = Others {
            rewrite: conversions.as_ref().map(|own| own as &dyn Rewrite),
            kept: &self.kept,
            ..Others::default()
        };
        if address.is_empty() {
            let json = body::unwrapped(&self.style, &self.decision, others)?;
            let mut json = without_rivals(json, &self.decision);
            rewrite::object(&self.style, &self.decision, others, &mut json)?;
            for member in &self.named {
                pointer::remove(&mut json, &pointer::in_request(member));
            }
            return Ok(Some(json));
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
        json.map(|json| others.converted(json, &place)).transpose()
    }
}

/// The parent's conversions of the members of `list`, for the one element of `decision`.
#[derive(Debug)]
struct Conversions<'a> {
    parent: &'a dyn Rewrite,
    list: &'a Attribute,
    decision: &'a Decision,
}

impl Conversions<'_> {
    fn in_element(&self, address: &'static str) -> Option<&'static str> {
        address.strip_prefix(self.list.name)?.strip_prefix('.')
    }

    /// `object` with the element's key, which its body may lack.
    fn identified(&self, mut object: Json) -> Json {
        if let Equality::KeyedBy(name) | Equality::MatchedBy(name) = self.list.sameness()
            && let Some(key) = declared(self.attributes(), name)
            && let Ok(Some(json)) = encode::member(key, self.decision.root().of(name), View::Whole)
        {
            object.insert(&pointer::of_attribute(key), json);
        }
        object
    }
}

impl Rewrite for Conversions<'_> {
    fn attributes(&self) -> &'static [Attribute] {
        self.decision.attributes
    }

    fn addresses(&self) -> Vec<&'static str> {
        let all = self.parent.addresses().into_iter();
        all.filter_map(|address| self.in_element(address)).collect()
    }

    fn attribute(
        &self,
        address: &'static str,
        value: Option<Json>,
    ) -> Result<Option<Json>, Failure> {
        let mut all = self.parent.addresses().into_iter();
        match all.find(|outer| self.in_element(outer) == Some(address)) {
            Some(outer) => self.parent.attribute(outer, value),
            None => Ok(value),
        }
    }

    fn stored(&self, object: &Json) -> StoredValues {
        let list = pointer::in_request(self.list);
        let elements = Json::Array(vec![self.identified(object.clone())]);
        let all = self.parent.stored(&pointer::wrap(&list, elements));
        let element = format!("{list}/0");
        let own = all
            .into_iter()
            .filter_map(|(place, value)| Some((place.strip_prefix(&element)?.to_owned(), value)));
        own.into_map()
    }

    fn is_beyond_attributes(&self) -> bool {
        false
    }

    fn object(&self, object: Json) -> Result<Json, Failure> {
        Ok(object)
    }

    fn body(&self, body: Json) -> Result<Json, Failure> {
        Ok(body)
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
