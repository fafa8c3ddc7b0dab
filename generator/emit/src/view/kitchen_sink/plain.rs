//! An attribute and a call without anything special.

use crate::model::*;
use std::collections::BTreeMap;

pub fn attribute(kind: Kind, presence: Presence) -> Attribute {
    Attribute {
        kind,
        presence,
        ..Attribute::default()
    }
}

pub fn operation(method: Method, path: &str) -> Operation {
    Operation {
        method,
        path: path.to_owned(),
        path_parameters: BTreeMap::new(),
        query: BTreeMap::new(),
        headers: BTreeMap::new(),
        body: Body::ByMethod,
        wraps: String::new(),
        unwraps: String::new(),
        media_type: String::new(),
        scim: false,
        brackets: false,
        cookies: BTreeMap::new(),
        parts: BTreeMap::new(),
        content: None,
        answers: None,
        among: BTreeMap::new(),
        entries: None,
        told: None,
        paging: None,
        server: String::new(),
        anonymous: false,
        signing: Vec::new(),
        gone: Vec::new(),
        mask: None,
        if_match: None,
        idempotency_key: String::new(),
        always: Vec::new(),
    }
}

/// Several import formats, an identity, a former name and every migration.
pub fn state(text: &str) -> State {
    let steps: [fn(String) -> Migration; 9] = [
        |to| Migration::Move {
            from: "old".to_owned(),
            to,
        },
        Migration::Drop,
        Migration::Wrap,
        Migration::Unwrap,
        Migration::ToString,
        Migration::ToInteger,
        Migration::ToNumber,
        Migration::ToBoolean,
        |path| Migration::Translate {
            path,
            values: [("1".to_owned(), "slow".to_owned())].into(),
        },
    ];
    State {
        blocks: Default::default(),
        derived: [("path".to_owned(), "things/{string}".to_owned())].into(),
        takes_over: Some(crate::model::Predecessor::SdkV2),
        import_formats: vec!["{string}:{integer}".to_owned(), "{integer}".to_owned()],
        identity: vec!["string".to_owned(), "integer".to_owned()],
        upgrades: vec![Upgrade {
            version: 2,
            stated: steps.map(|step| step("string".to_owned())).into(),
            derived: Vec::new(),
        }],
        moved_from: vec![text.to_owned()],
    }
}

pub fn resetting(default: Option<bool>) -> Attribute {
    use crate::model::{Literal, Reset};
    let reset = default.map_or(Reset::Server, |value| {
        Reset::To(Box::new(Literal::Boolean(value)))
    });
    Attribute {
        reset: Some(reset),
        ..attribute(Kind::Boolean, Presence::Optional)
    }
}

pub fn removable_secret() -> Attribute {
    Attribute {
        sensitive: true,
        sent: Sent::Always,
        plan: PlanRule::KeepsPriorValue,
        ..attribute(Kind::String, Presence::OptionalComputed)
    }
}

pub fn constraints(text: &str) -> Vec<crate::model::Constraint> {
    vec![crate::model::Constraint {
        of: "object".to_owned(),
        jq: ".email != null".to_owned(),
        message: text.to_owned(),
        at: "email".to_owned(),
    }]
}

/// All that the runtime gets together.
pub(super) fn handling() -> Handling {
    Handling {
        identifies: true,
        maybe_returned: true,
        sent_back: true,
        survives_renames: true,
        keeps_imported: true,
        keeps_unconfigured: true,
        lock_version: true,
        may_default_to_true: true,
        never_read: true,
        starts_null: true,
        strictness: Strictness::Similar,
        kept_by: Some(KeptBy::Omission),
        ..Handling::default()
    }
}

pub(super) fn canonical_form() -> Box<Conversions> {
    Box::new(Conversions {
        equal: Some("ltrimstr(\"v\")".to_owned()),
        ..Conversions::default()
    })
}
