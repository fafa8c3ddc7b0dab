//! Summarises an attribute for reports: `string, required, forces replacement`. Defaults and examples are left out,
//! because they may be secrets.

use super::entity::Member;
use crate::model::{Kind, PlanRule, Presence, Returned};
use serde::Serialize;

#[derive(Clone, Debug, Serialize)]
pub struct Summary {
    pub name: String,
    pub r#type: String,
    pub presence: &'static str,
    /// Plan rules and other marks.
    pub marks: Vec<&'static str>,
}

impl Summary {
    pub fn of(member: Member<'_>) -> Self {
        let Member {
            name,
            attribute,
            is_result,
        } = member;
        let managed = [
            (attribute.default.is_some(), "has a default"),
            (
                attribute.plan == PlanRule::KeepsPriorValue,
                "keeps its prior value",
            ),
            (
                attribute.plan == PlanRule::ChangesOnUpdate,
                "changes on update",
            ),
            (attribute.replaces, "forces replacement"),
            (
                !attribute.replaces_when.is_empty(),
                "some changes force replacement",
            ),
            (attribute.write_only, "write-only"),
        ];
        let general = [
            (attribute.returned == Returned::Never, "never returned"),
            (attribute.sensitive, "sensitive"),
            (!attribute.deprecated.is_empty(), "deprecated"),
        ];
        let marks = managed.into_iter().filter(|_| !is_result).chain(general);
        Self {
            name: name.to_owned(),
            r#type: type_of(&attribute.kind),
            presence: match attribute.presence {
                Presence::Constant => "constant",
                _ if is_result => "computed",
                Presence::Required => "required",
                Presence::Optional => "optional",
                Presence::Computed => "computed",
                Presence::OptionalComputed => "optional and computed",
            },
            marks: marks
                .filter_map(|(holds, mark)| holds.then_some(mark))
                .collect(),
        }
    }

    /// `string, required, forces replacement`
    pub fn words(&self) -> String {
        [&[self.r#type.as_str(), self.presence], &self.marks[..]]
            .concat()
            .join(", ")
    }
}

fn type_of(kind: &Kind) -> String {
    match kind {
        Kind::String | Kind::Scalar(_) => "string".to_owned(),
        Kind::Integer | Kind::Number => "number".to_owned(),
        Kind::Boolean => "bool".to_owned(),
        Kind::Json => "json".to_owned(),
        Kind::Dynamic => "dynamic".to_owned(),
        Kind::Object(_) => "object".to_owned(),
        Kind::List(element) => format!("list({})", type_of(element)),
        Kind::Set(element) => format!("set({})", type_of(element)),
        Kind::Map(element) => format!("map({})", type_of(element)),
    }
}
