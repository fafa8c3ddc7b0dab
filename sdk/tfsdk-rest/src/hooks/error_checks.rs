//! Finds the error in a successful response with the expression of the mapping's `error`, such as `create.error`. No IO.

use super::expression::{Expression, Variables};
use super::transforms::{Expressions, Owner};
use super::{Json, Known};
use crate::declaration::{Action, Ephemeral, Operation};
use crate::failure::Failure;
use tfsdk::Value;

const SUFFIX: &str = ".error";

/// Whether the expression at `key` only looks for an error, and converts nothing.
pub(super) fn is_check(key: &str) -> bool {
    key.ends_with(SUFFIX)
}

/// A type whose requests may have an `error`.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Checked {
    /// A resource or a data source.
    Owner(Owner),
    Action(&'static Action),
    Ephemeral(&'static Ephemeral),
}

impl Checked {
    fn expressions(self) -> Expressions {
        match self {
            Self::Owner(owner) => owner.expressions(),
            Self::Action(one) => one.expressions,
            Self::Ephemeral(one) => one.expressions,
        }
    }

    /// The start of the keys of the expressions of `operation`, such as `create` or `open`.
    fn step(self, operation: &Operation) -> Option<String> {
        let steps = match self {
            Self::Owner(owner) => return Some(owner.role(operation)?.key()),
            Self::Action(one) => vec![("invoke", Some(&one.call))],
            Self::Ephemeral(one) => vec![
                ("open", Some(&one.open)),
                ("renew", one.renew.as_ref()),
                ("close", one.close.as_ref()),
            ],
        };
        let is = |own: &Operation| std::ptr::eq(own, operation);
        let (step, _) = steps.into_iter().find(|(_, own)| own.is_some_and(is))?;
        Some(step.to_owned())
    }
}

/// The `error` expressions of one type.
#[derive(Clone, Copy, Debug)]
pub(crate) struct ErrorChecks {
    checked: Checked,
    expressions: Expressions,
}

impl ErrorChecks {
    /// `None` if the type has none.
    pub(crate) fn new(checked: Checked) -> Option<Self> {
        let expressions = checked.expressions();
        let has_any = expressions.iter().any(|(key, _)| is_check(key));
        has_any.then_some(Self {
            checked,
            expressions,
        })
    }

    /// The message of the error that `response` reports, which may be empty.
    pub(crate) fn error_in(
        self,
        operation: &Operation,
        response: &Json,
    ) -> Result<Option<String>, Failure> {
        let key = self.checked.step(operation).map(|step| step + SUFFIX);
        let mut all = self.expressions.iter();
        let Some(&(key, source)) = all.find(|(own, _)| Some(*own) == key.as_deref()) else {
            return Ok(None);
        };
        let expression = Expression { key, source };
        let variables = Variables {
            attributes: &[],
            known: Known::nothing(),
            arguments: &Value::Null,
            current: None,
        };
        let message = expression.apply(response, variables)?;
        Ok(message.as_str().map(str::to_owned))
    }
}
