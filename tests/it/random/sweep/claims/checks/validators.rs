//! The phrases of validators. A configuration is refused exactly if it breaks one that its sheet states.

use super::{Claim, Meaning, Verdict, each};
use crate::random::sweep::claims::sheet::{Row, matched};
use crate::random::sweep::claims::values::text;
use serde_json::Value as Json;
use std::collections::BTreeSet;

pub(super) const VALIDATOR: &[Meaning] = &[
    ("must %", refuses),
    ("each element must %", refuses),
    ("each key must %", refuses),
    ("allowed only if % is %", refuses),
    ("required if % is %", refuses),
    ("if it is set, % must be set too", refuses),
    ("conflicts with %", refuses),
    ("% one of it and % must be set", refuses),
    ("the plan fails unless .% != .%", refuses),
];

/// Whether a value passes, given what each `%` of the pattern stands for.
type Test = (&'static str, fn(&Json, &str) -> bool);

const OF_VALUE: &[Test] = &[
    ("must have at least % character%", |value, bound| {
        length(value) >= number(bound)
    }),
    ("must have at most % character%", |value, bound| {
        length(value) <= number(bound)
    }),
    ("must have at least % element%", |value, bound| {
        length(value) >= number(bound)
    }),
    ("must have at most % element%", |value, bound| {
        length(value) <= number(bound)
    }),
    ("must have no duplicate%", |value, _| {
        let elements = value.as_array().unwrap();
        BTreeSet::from_iter(elements.iter().map(text)).len() == elements.len()
    }),
    ("must match \"^%\"", |value, prefix| {
        text(value).starts_with(prefix)
    }),
    ("must be one of %", |value, all| {
        all.split(", ").any(|one| one == text(value))
    }),
    ("must be at least %", |value, bound| {
        number(&text(value)) >= number(bound)
    }),
    ("must be at most %", |value, bound| {
        number(&text(value)) <= number(bound)
    }),
    ("must be greater than %", |value, bound| {
        number(&text(value)) > number(bound)
    }),
    ("must be less than %", |value, bound| {
        number(&text(value)) < number(bound)
    }),
    ("must be a multiple of %", |value, divisor| {
        number(&text(value)) % number(divisor) == 0.0
    }),
    ("must be a UUI%", |value, _| {
        text(value).split('-').map(str::len).eq([8, 4, 4, 4, 12])
    }),
    ("must be an IPv4 %", |value, _| {
        text(value).parse::<std::net::Ipv4Addr>().is_ok()
    }),
    ("must be a 32-bit %", |value, _| {
        text(value).parse::<i32>().is_ok()
    }),
];

fn number(text: &str) -> f64 {
    text.parse().unwrap()
}

fn length(value: &Json) -> f64 {
    let length = match value {
        Json::Array(elements) => elements.len(),
        Json::Object(members) => members.len(),
        scalar => text(scalar).chars().count(),
    };
    length as f64
}

fn passes(statement: &str, value: &Json) -> bool {
    if let Some(rest) = statement.strip_prefix("each element ") {
        return value
            .as_array()
            .into_iter()
            .flatten()
            .all(|element| passes(rest, element));
    }
    if let Some(rest) = statement.strip_prefix("each key ") {
        let mut keys = value.as_object().into_iter().flatten();
        return keys.all(|(key, _)| passes(rest, &Json::from(key.as_str())));
    }
    let mut tests = OF_VALUE.iter();
    let result =
        tests.find_map(|(pattern, test)| Some(test(value, matched(pattern, statement)?[0])));
    result.unwrap_or_else(|| panic!("`{statement}` has no test"))
}

/// Whether `config` breaks one statement of an attribute's row. Those of no validator cannot be broken.
fn breaks(row: &Row, statement: &str, config: &Json) -> bool {
    let (outer, name) = row.subject.rsplit_once('.').unwrap_or(("", &row.subject));
    let object = outer
        .split_terminator('.')
        .fold(config, |object, step| &object[step]);
    let value = &object[name];
    let is_set = |name: &str| !object[name].is_null();
    let count = |others: &str| {
        others
            .split(", ")
            .chain([name])
            .filter(|one| is_set(one))
            .count()
    };
    let has_any = |parts: &[&str]| parts[1].split(" or ").any(|one| object[parts[0]] == one);
    let parts = |pattern: &str| matched(pattern, statement);
    if let Some(parts) = parts("allowed only if % is %") {
        is_set(name) && is_set(parts[0]) && !has_any(&parts)
    } else if let Some(parts) = parts("required if % is %") {
        !is_set(name) && has_any(&parts)
    } else if let Some(parts) = parts("if it is set, % must be set too") {
        is_set(name) && !is_set(parts[0])
    } else if let Some(parts) = parts("conflicts with %") {
        is_set(name) && count(parts[0]) > 1
    } else if let Some(parts) = parts("at least one of it and % must be set") {
        !object.is_null() && count(parts[0]) == 0
    } else if let Some(parts) = parts("exactly one of it and % must be set") {
        !object.is_null() && count(parts[0]) != 1
    } else if let Some(parts) = parts("the plan fails unless .% != .%") {
        config[parts[0]] == config[parts[1]]
    } else {
        let is_of_value = statement.starts_with("must ") || statement.starts_with("each ");
        is_of_value && !value.is_null() && !passes(statement, value)
    }
}

fn refuses(claim: &Claim<'_>) -> Verdict {
    let trials = claim.history.trials.iter();
    let breaking = trials.filter(|trial| breaks(claim.row, claim.statement, &trial.config));
    each(breaking, |trial| trial.is_refused)
}

pub(super) fn names_all(claim: &Claim<'_>) -> Verdict {
    let refused = claim.history.trials.iter().filter(|trial| trial.is_refused);
    each(refused, |trial| {
        let mut rows = claim.sheet.labelled("attribute");
        rows.any(|row| {
            row.statements()
                .any(|statement| breaks(row, statement, &trial.config))
        })
    })
}
