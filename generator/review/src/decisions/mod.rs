//! The rows that state what a provider will do. They come from the model alone.
//!
//! `writes`, `follow_ups`, `removal`, `validators`, `gone` and `summaries` word what the runtime makes of the model.
//! The test `sweep::claims` compares the two. `generator/lower/rules.md` leads from each row to the rule that decided it.
//!
//! | Question | Modules |
//! | --- | --- |
//! | Which steps does a resource have, and what do they send? | `lifecycle`, `request`, `writes`, `follow_ups` |
//! | When is its object gone? | `gone` |
//! | What holds for each attribute? | `attributes`, `attribute_text`, `validators`, `removal` |
//! | Which attributes replace the object, or are never read? | `summaries` |
//! | Which servers, credentials and scopes does the provider have? | `provider`, `login`, `safeguards` |
//! | What do the types do that are no resources? | `unmanaged`, `unmanaged_rows` |

mod attribute_text;
mod attributes;
mod follow_ups;
mod gone;
mod lifecycle;
mod login;
mod provider;
mod removal;
mod request;
mod safeguards;
mod summaries;
mod unmanaged;
mod unmanaged_rows;
mod validators;
mod writes;

pub use attributes::Shapes;
pub use provider::rows as provider;
pub use summaries::may_replace;
pub use unmanaged::{Definition, Unmanaged};
pub use unmanaged_rows::{missing_pagination, rows as unmanaged_rows};

use crate::row::{Detail, Row};
use gen_model::model::{Attribute, Literal, Operation, Provider, Resource};

/// A row, and where its evidence is.
pub struct Decided<'a> {
    pub row: Row,
    pub about: About<'a>,
}

pub enum About<'a> {
    Request(&'a Operation),
    /// The path at which a task is polled.
    Task(&'a str),
    /// An attribute after those around it.
    Attribute(Vec<&'a Attribute>),
    /// The same for a computed attribute of a type that manages no object.
    Result(Vec<&'a Attribute>),
    /// The key of an expression.
    Expression(String),
    /// An argument of the provider that fills parameters.
    Scope,
    Nothing,
}

impl From<Row> for Decided<'_> {
    fn from(row: Row) -> Self {
        let about = About::Nothing;
        Self { row, about }
    }
}

/// A resource with its provider.
#[derive(Clone, Copy)]
pub struct Managed<'a> {
    pub model: &'a Provider,
    pub type_name: &'a str,
    pub resource: &'a Resource,
}

impl<'a> Managed<'a> {
    pub fn all(model: &'a Provider) -> impl Iterator<Item = Self> {
        model
            .resources
            .iter()
            .map(move |(type_name, resource)| Self {
                model,
                type_name,
                resource,
            })
    }

    /// Its name without the provider's prefix.
    pub fn name(self) -> &'a str {
        let rest = self.type_name.strip_prefix(&self.model.name);
        rest.and_then(|rest| rest.strip_prefix('_'))
            .unwrap_or(self.type_name)
    }

    /// Every request that it can send, but for the polls of tasks.
    pub fn requests(self) -> impl Iterator<Item = &'a Operation> {
        let operations = &self.resource.operations;
        let steps = operations.steps().into_iter().flatten();
        steps
            .chain(operations.then.iter().map(|then| &then.call))
            .chain(&self.resource.find)
            .chain(&operations.list)
    }
}

pub fn resource<'a>(managed: Managed<'a>, shapes: &Shapes, detail: Detail) -> Vec<Decided<'a>> {
    let attributes = attributes::rows(managed, shapes, detail);
    let mut rows = lifecycle::rows(managed);
    rows.extend(summaries::rows(managed, &attributes));
    rows.extend(attributes);
    rows
}

/// Whether plans hide the value of the attribute with which `chain` ends.
pub(crate) fn is_secret(chain: &[&Attribute]) -> bool {
    chain.iter().any(|attribute| attribute.hides_value())
}

/// A default or a constant as a sheet has it. A name such as `token_count` hides no number.
fn shown_value(value: &Literal, chain: &[&Attribute], has_secret_name: bool) -> String {
    let is_hidden = match value {
        Literal::String(_) | Literal::Json(_) => has_secret_name || is_secret(chain),
        Literal::Number(_) => is_secret(chain),
        Literal::Boolean(_) => false,
    };
    if is_hidden {
        "(hidden)".to_owned()
    } else {
        crate::spelling::literal(value)
    }
}
