//! Builds the schema of a block whose value the server may choose. Terraform has no computed blocks, but accepts block
//! syntax for an attribute whose type is a list or set of objects ("attributes as blocks").
//!
//! ```text
//! configuration: disk { size = 1 }
//! schema:        disk = list(object({size = number, id = string})), optional and computed
//! ```
//!
//! The members of such a type cannot be optional or computed, and its length has no limit. [`ContainsConfigured`] and
//! [`AtMostOne`] make up for that.

use super::blocks::Node;
use crate::declaration::Nesting;
use crate::value::{elements, member};
use std::borrow::Cow;
use std::collections::BTreeMap;
use std::sync::Arc;
use tfsdk::schema::{
    Attribute, AttributeKind, Block, Equality, NestingMode, Presence, Validator, implied_type,
};
use tfsdk::{AttributePath, Diagnostics, Type, Value};

/// Changes `attribute`, and the blocks inside it, from nested attributes to the plain type that Terraform sees.
/// `node` says whether the attribute is a block, and which of its members are.
pub(super) fn retype(attribute: &mut Attribute, node: &Node) {
    let AttributeKind::Nested(mode, members) = &mut attribute.kind else {
        return;
    };
    for (name, inner) in node.inside.iter() {
        if let Some(member) = members.get_mut(name) {
            retype(member, inner);
        }
    }
    // An attribute that only contains blocks keeps its kind.
    let Some(nesting) = node.nesting else {
        return;
    };
    let (mode, members) = (*mode, std::mem::take(members));
    let sensitive = attribute.sensitive || has_sensitive(&members);
    let object = implied_type(&Block {
        attributes: members,
        ..Block::default()
    });
    // `mode` is that of the nested attribute, and `nesting` that of the block. A single block stays one object.
    let plain = match (mode, nesting) {
        (NestingMode::Map, _) => Type::Map(Box::new(object)),
        (_, Nesting::Single) => object,
        (_, Nesting::List) => Type::list(object),
        (_, Nesting::Set) => Type::set(object),
    };
    // The attribute is rebuilt to drop its `keyed_by`, which only a nested attribute may have.
    let mut retyped = Attribute::new(AttributeKind::Type(plain), attribute.presence);
    retyped.sensitive = sensitive;
    retyped.description = std::mem::take(&mut attribute.description);
    retyped.deprecation = std::mem::take(&mut attribute.deprecation);
    retyped.plan_rules = std::mem::take(&mut attribute.plan_rules);
    retyped.validators = std::mem::take(&mut attribute.validators);
    if attribute.presence != Presence::Computed {
        retyped.equality = Some(Arc::new(ContainsConfigured));
        // The resource has one object here, which Terraform sees as a list or set.
        if node.wraps_one_object {
            retyped.validators.push(Arc::new(AtMostOne));
        }
    }
    *attribute = retyped;
}

fn has_sensitive(attributes: &BTreeMap<Cow<'static, str>, Attribute>) -> bool {
    attributes.values().any(|attribute| {
        attribute.sensitive
            || matches!(&attribute.kind, AttributeKind::Nested(_, inner) if has_sensitive(inner))
    })
}

/// Terraform lets the provider fill in no member of a plain type. So the plan keeps the whole prior value if that
/// contains everything configured: `{size = 1, id = "a"}` for `{size = 1}`.
#[derive(Debug)]
struct ContainsConfigured;

impl Equality for ContainsConfigured {
    fn equal(&self, prior: &Value, configured: &Value) -> bool {
        match (prior, configured) {
            (_, Value::Null) => true,
            (Value::Object(_), Value::Object(members)) => {
                members.iter().all(|(name, configured)| {
                    // Terraform passes an omitted nested block as an empty collection. Blocks hold only objects.
                    let prior = member(prior, name);
                    let is_omitted_block =
                        configured.as_elements().is_some_and(<[Value]>::is_empty)
                            && elements(prior)
                                .iter()
                                .all(|element| element.as_object().is_some());
                    is_omitted_block || self.equal(prior, configured)
                })
            }
            (Value::List(priors), Value::List(configs)) => {
                let mut pairs = priors.iter().zip(configs);
                priors.len() == configs.len()
                    && pairs.all(|(prior, config)| self.equal(prior, config))
            }
            (Value::Set(priors), Value::Set(configs)) => {
                let is_covered = |config| priors.iter().any(|prior| self.equal(prior, config));
                priors.len() == configs.len() && configs.iter().all(is_covered)
            }
            _ => prior == configured,
        }
    }
}

#[derive(Debug)]
struct AtMostOne;

impl Validator for AtMostOne {
    fn describe(&self) -> String {
        "at most one block".to_owned()
    }

    fn validate(&self, path: &AttributePath, value: &Value, diagnostics: &mut Diagnostics) {
        let count = value.as_elements().unwrap_or_default().len();
        if count > 1 {
            let detail = format!(
                "At most one block is allowed, but there are {count}. Remove the extra blocks."
            );
            diagnostics.attribute_error(path.clone(), "Too many blocks", detail);
        }
    }
}
