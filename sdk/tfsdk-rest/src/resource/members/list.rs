//! Describes a list of objects that have requests of their own: its operations, its key, and which changes need a new
//! element. It is derived from the declaration alone, and its methods pair and compare elements by that key. No IO.
//!
//! In `pools = [{name = "web", size = 2, zone = "x"}]`, `name` is the key. If the update of a pool takes `size`, and only
//! its addition takes `zone`, then `zone` is *fixed*: to change it, the pool is removed and added again.

use super::operations;
use crate::convergence::{is_respelled, is_unread};
use crate::declaration::{Attribute, Equality, Kind, Operation, Resource, Sent, Validator};
use crate::resource::write::{DESCEND, SKIP_MEMBERS};
use crate::value::pairing::Pairing;
use crate::value::{collection, declared, elements, identifying, member, put};
use crate::wire::request::{Content, Decision, address};
use tfsdk::Value;
use tfsdk_conventions::placeholder::ElementEdit;

#[derive(Clone, Debug)]
pub(crate) struct List {
    pub attribute: &'static Attribute,
    /// The type of an element.
    pub element: &'static Kind,
    /// The member that identifies an element.
    pub key: &'static Attribute,
    pub add: ElementRequest,
    /// `None` if the API can only add and remove elements.
    pub update: Option<ElementRequest>,
    pub remove: ElementRequest,
}

/// An operation for one element.
#[derive(Clone, Debug)]
pub(crate) struct ElementRequest {
    pub operation: &'static Operation,
    pub edit: ElementEdit,
    /// The members that have a placeholder of their own, as `id` has in `{pools.to-remove.id}`.
    pub named: Vec<&'static Attribute>,
}

/// `None` unless `attribute` is a list or set with a key, and has operations that add and remove an element.
pub(crate) fn object_list(
    declaration: &'static Resource,
    attribute: &'static Attribute,
) -> Option<List> {
    let (Kind::List(element) | Kind::Set(element)) = attribute.kind else {
        return None;
    };
    let (Equality::KeyedBy(key) | Equality::MatchedBy(key)) = attribute.sameness() else {
        return None;
    };
    let request = |edit| element_request(declaration, attribute, edit);
    Some(List {
        attribute,
        element,
        key: declared(element.members(), key)?,
        add: request(ElementEdit::Add)?,
        update: request(ElementEdit::Patch).or_else(|| request(ElementEdit::Put)),
        remove: request(ElementEdit::Remove)?,
    })
}

pub(super) fn object_lists(declaration: &'static Resource) -> Vec<List> {
    let attributes = declaration.attributes.iter();
    attributes
        .filter_map(|attribute| object_list(declaration, attribute))
        .collect()
}

/// `object`, an earlier state, without the elements that `plan` removes. Secrets are copied from that state after a
/// write, and a new element must not get those of the removed one whose position it takes.
pub(crate) fn without_removed_members(
    declaration: &'static Resource,
    plan: &Value,
    object: &Value,
) -> Value {
    let mut rest = object.clone();
    for list in object_lists(declaration) {
        let name = list.attribute.name;
        let planned = elements(member(plan, name));
        let mut staying = elements(member(object, name)).to_vec();
        if !planned.is_empty() && !staying.is_empty() {
            staying.retain(|old| {
                planned.iter().any(|new| {
                    list.key_of(new) == list.key_of(old) || list.have_similar_keys(new, old)
                })
            });
            put(&mut rest, name, collection(&list.attribute.kind, staying));
        }
    }
    rest
}

/// The first request with a placeholder for `edit` of `list`, such as `{pools.to-remove.id}`.
pub(super) fn element_request(
    declaration: &'static Resource,
    list: &Attribute,
    edit: ElementEdit,
) -> Option<ElementRequest> {
    operations::all(declaration).find_map(|operation| {
        let mut addresses = Vec::new();
        for (list_name, placeholder_edit, address) in
            operations::inputs(declaration, operation).filter_map(ElementEdit::parse)
        {
            if list_name == list.name && placeholder_edit == edit {
                addresses.push(address);
            }
        }
        if addresses.is_empty() {
            return None;
        }
        let named = list
            .kind
            .members()
            .iter()
            .filter(|member| addresses.contains(&member.name));
        Some(ElementRequest {
            operation,
            edit,
            named: named.collect(),
        })
    })
}

impl List {
    pub(crate) fn members(&self) -> &'static [Attribute] {
        self.element.members()
    }

    /// The key of `element` in its canonical form.
    pub(crate) fn key_of(&self, element: &Value) -> Value {
        identifying(self.attribute, self.element, element)
    }

    /// Whether a server that normalises keys may take both elements for the same.
    pub(crate) fn have_similar_keys(&self, one: &Value, other: &Value) -> bool {
        is_respelled(&self.key_of(one), &self.key_of(other))
    }

    /// For each of `sought`, the position in `others` of an element with its key. No position occurs twice.
    pub(crate) fn match_by_key(&self, sought: &[Value], others: &[Value]) -> Vec<Option<usize>> {
        let mut pairing = Pairing::new(self.element, self.attribute.sameness(), sought, others);
        let pairs_keyless_by_position = false;
        pairing.by_key(self.key.name, pairs_keyless_by_position);
        pairing.partners
    }

    /// The most elements that the server takes, if that is known.
    pub(crate) fn limit(&self) -> Option<usize> {
        let mut validators = self.attribute.validators.iter();
        validators.find_map(|validator| match validator {
            Validator::SizeAtMost(most) => usize::try_from(*most).ok(),
            _ => None,
        })
    }

    /// Whether the body of the parent's create includes the list.
    pub(crate) fn is_in_create(&self) -> bool {
        matches!(self.attribute.sent, Sent::Always | Sent::OnCreate)
    }

    pub(crate) fn can_update(&self, member: &Attribute) -> bool {
        self.update.is_some() && matches!(member.sent, Sent::Always | Sent::OnUpdate)
    }

    /// Whether the request that adds an element has `member`, and none can change it.
    pub(crate) fn is_fixed(&self, member: &Attribute) -> bool {
        if self.is_key(member) || self.can_update(member) {
            return false;
        }
        // A change of a write-only value shows in no plan, so it cannot replace the element.
        let is_in_state = member.is_argument() && !member.write_only;
        let is_parameter = self
            .add
            .named
            .iter()
            .any(|named| std::ptr::eq(*named, member));
        let is_sent = member.sent != Sent::Never || is_parameter;
        is_in_state && is_sent
    }

    pub(crate) fn is_key(&self, member: &Attribute) -> bool {
        std::ptr::eq(member, self.key)
    }

    /// The update of one element from `before` to `planned`.
    pub(crate) fn changes(&self, planned: &Value, before: &Value) -> Decision {
        let config = planned;
        Decision::of(self.members(), Content::update(config, planned, before))
    }

    /// Whether `planned` has the elements of `prior` unchanged, in any order.
    pub(crate) fn is_reordering(&self, planned: &[Value], prior: &[Value]) -> bool {
        let is_same = |element: &Value, at: usize| {
            let decision = self.changes(element, &prior[at]);
            decision.changes().count() == 0
        };
        let mut pairs = planned.iter().zip(self.match_by_key(planned, prior));
        !prior.is_empty()
            && planned.len() == prior.len()
            && pairs.all(|(element, partner)| partner.is_some_and(|at| is_same(element, at)))
    }

    /// The members in which `planned` differs from `before`, and that the update sends.
    pub(crate) fn updated_members(
        &self,
        planned: &Value,
        before: &Value,
    ) -> Vec<&'static Attribute> {
        let decision = self.changes(planned, before);
        let is_sent = |member: &&Attribute| !self.is_key(member) && self.can_update(member);
        decision.changes().filter(is_sent).collect()
    }

    /// The address of the first fixed member that differs between `before` and `planned`. An imported state lacks the values
    /// that no read shows, and has the server's spelling of the others, so such differences do not count there.
    pub(crate) fn fixed_change(
        &self,
        planned: &Value,
        before: &Value,
        is_imported: bool,
    ) -> Option<String> {
        let mut first_fixed = None;
        // `chain` has the attributes from the element down to `attribute`, and `step` has its old and new value.
        self.changes(planned, before)
            .walk(&mut |attribute, chain, step| {
                let may_be_equal = || {
                    chain.iter().any(|attribute| !attribute.returned)
                        || is_unread(attribute, step.prior, step.wanted)
                        || is_respelled(step.prior, step.wanted)
                };
                if !step.effect(attribute).is_change() {
                    return SKIP_MEMBERS;
                }
                if is_imported && may_be_equal() {
                    return SKIP_MEMBERS;
                }
                if self.is_fixed(attribute) {
                    first_fixed.get_or_insert_with(|| address(chain));
                }
                if first_fixed.is_none() {
                    DESCEND
                } else {
                    SKIP_MEMBERS
                }
            });
        first_fixed
    }

    /// The name of a member whose configured value is not known yet, and whose change would need a new element.
    pub(crate) fn unknown_fixed_member(&self, config: &Value) -> Option<&'static str> {
        let mut members = self.members().iter();
        let unknown = members.find(|attribute| {
            !member(config, attribute.name).is_wholly_known()
                && self.is_or_contains_fixed(attribute)
        });
        unknown.map(|attribute| attribute.name)
    }

    fn is_or_contains_fixed(&self, member: &Attribute) -> bool {
        let mut inner = member.kind.members().iter();
        self.is_fixed(member) || inner.any(|nested| self.is_or_contains_fixed(nested))
    }
}
