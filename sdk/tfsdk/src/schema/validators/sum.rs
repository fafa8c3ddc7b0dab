//! Validates a number against the sum or product of other attributes.

use super::{names, report_invalid};
use crate::schema::{Validation, Validator};
use crate::{Diagnostics, Number, PathExpression};
use std::cmp::Ordering;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Operator {
    Sum,
    Product,
}

/// Limits a number by the sum or product of other attributes. Null operands are ignored, and
/// validation is skipped while any is unknown.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Total {
    of: Operator,
    allowed: &'static [Ordering],
    others: Vec<PathExpression>,
}

impl Total {
    /// At least the sum of these attributes. A string names a sibling.
    pub fn at_least_sum_of<E: Into<PathExpression>>(others: impl IntoIterator<Item = E>) -> Self {
        Self::new(Operator::Sum, &[Ordering::Greater, Ordering::Equal], others)
    }

    /// At most the sum of these.
    pub fn at_most_sum_of<E: Into<PathExpression>>(others: impl IntoIterator<Item = E>) -> Self {
        Self::new(Operator::Sum, &[Ordering::Less, Ordering::Equal], others)
    }

    /// Exactly the sum of these.
    pub fn sum_of<E: Into<PathExpression>>(others: impl IntoIterator<Item = E>) -> Self {
        Self::new(Operator::Sum, &[Ordering::Equal], others)
    }

    /// Exactly the product of these.
    pub fn product_of<E: Into<PathExpression>>(others: impl IntoIterator<Item = E>) -> Self {
        Self::new(Operator::Product, &[Ordering::Equal], others)
    }

    fn new<E: Into<PathExpression>>(
        of: Operator,
        allowed: &'static [Ordering],
        others: impl IntoIterator<Item = E>,
    ) -> Self {
        Self {
            of,
            allowed,
            others: others.into_iter().map(Into::into).collect(),
        }
    }
}

impl Validator for Total {
    fn describe(&self) -> String {
        let relation = match self.allowed {
            [Ordering::Greater, _] => "at least ",
            [Ordering::Less, _] => "at most ",
            _ => "",
        };
        let of = match self.of {
            Operator::Sum => "sum",
            Operator::Product => "product",
        };
        format!("{relation}the {of} of {}", names(&self.others))
    }

    fn mentions(&self) -> Vec<PathExpression> {
        self.others.clone()
    }

    fn validate_within(&self, validation: &Validation<'_>, diagnostics: &mut Diagnostics) {
        let Some(number) = validation.value.as_number() else {
            return;
        };
        let mut total: Option<Number> = None;
        for expression in &self.others {
            for found in expression
                .seen_from(validation.path)
                .find(validation.config)
            {
                if found.value.is_unknown() {
                    return;
                }
                let Some(other) = found.value.as_number() else {
                    continue;
                };
                let next = match (total, self.of) {
                    (None, _) => Some(other.clone()),
                    (Some(total), Operator::Sum) => Some(total.plus(other)),
                    (Some(total), Operator::Product) => total.times(other),
                };
                let Some(next) = next else {
                    return;
                };
                total = Some(next);
            }
        }
        if let Some(total) = total
            && !self.allowed.contains(&number.cmp(&total))
        {
            report_invalid(validation.path, &self.describe(), diagnostics);
        }
    }
}
