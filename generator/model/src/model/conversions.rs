//! How an attribute's value is converted between Terraform and the API: by an encoding, or by a jq expression.

use super::{Attribute, Direction, Fact, WireForm};
use serde::{Deserialize, Serialize};

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Conversions {
    /// The encoding of its scalars in responses.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub read_as: Option<WireForm>,
    /// The same in requests.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub sent_as: Option<WireForm>,
    /// The expression for responses.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub from: Option<String>,
    /// The expression for requests.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub to: Option<String>,
    /// The expression for its canonical form.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub equal: Option<String>,
    /// The resource's expression for the canonical form of this and other arguments.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub joint_equal: Option<String>,
}

impl Attribute {
    /// The encodings in responses and in requests.
    pub fn encodings(&self) -> [Option<WireForm>; 2] {
        match &self.conversions {
            Some(own) => [own.read_as.clone(), own.sent_as.clone()],
            None => [None, None],
        }
    }

    /// `None` keeps the encoding that it has.
    pub fn set_encodings(&mut self, [read, sent]: [Option<WireForm>; 2]) {
        if let Some(form) = read {
            self.reasons.retain(|one| !one.is(Fact::ReadAs));
            self.reasons.push(Fact::ReadAs.because(form.to_string()));
            self.conversions.get_or_insert_default().read_as = Some(form);
        }
        if let Some(form) = sent {
            self.reasons.retain(|one| !one.is(Fact::SentAs));
            self.reasons.push(Fact::SentAs.because(form.to_string()));
            self.conversions.get_or_insert_default().sent_as = Some(form);
        }
    }

    /// The source of its expression `from` or `to`.
    pub fn expression(&self, direction: Direction) -> Option<&str> {
        let own = self.conversions.as_ref()?;
        match direction {
            Direction::FromResponse => own.from.as_deref(),
            Direction::ToRequest => own.to.as_deref(),
            Direction::Error => None,
        }
    }

    pub fn has_expression(&self) -> bool {
        Direction::BOTH
            .into_iter()
            .any(|one| self.expression(one).is_some())
    }

    /// Only operations have an `error`, so that is ignored.
    pub fn set_expression(&mut self, direction: Direction, source: &str) {
        let source = Some(source.to_owned());
        match direction {
            Direction::FromResponse => self.conversions.get_or_insert_default().from = source,
            Direction::ToRequest => self.conversions.get_or_insert_default().to = source,
            Direction::Error => {}
        }
    }
}
