//! Follows a property path through a stored value.
//! `generator/tests/it/walkers.rs` compares it with the other walkers.

use serde_json::Value;
use tfsdk_conventions::placeholder;
use tfsdk_conventions::property_path::EACH;

/// A greater number is a member's name, so that no pointer makes a huge array.
const LAST_INDEX: usize = 100;

pub fn index(step: &str) -> Option<usize> {
    step.parse().ok().filter(|index| *index <= LAST_INDEX)
}

pub fn select(value: &Value, steps: &[String]) -> Option<Value> {
    let [step, rest @ ..] = steps else {
        return Some(value.clone());
    };
    match value {
        Value::Null => Some(Value::Null),
        Value::Array(all) if step == EACH => all.iter().map(|one| select(one, rest)).collect(),
        Value::Array(all) => select(all.get(index(step)?)?, rest),
        Value::Object(all) if step == EACH => {
            let entries = all.iter().map(|(key, one)| Some((key, select(one, rest)?)));
            entries.collect()
        }
        Value::Object(all) if placeholder::address(step).is_some() => {
            select(all.values().next().filter(|_| all.len() == 1)?, rest)
        }
        _ => select(value.get(step)?, rest),
    }
}
