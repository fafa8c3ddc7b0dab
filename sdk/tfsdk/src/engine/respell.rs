//! Keeps the spelling of a planned value from depending on which elements correspond, since an unknown value may change that.
//!
//! | Prior state | Configuration | Planned `name` |
//! | --- | --- | --- |
//! | The list `[{name = "a", port = 1}]` | `[{name = "A", port = (unknown)}, …]` | `"a"`, as at that position |
//! | The set `[{name = "a", port = 1}]` | `[{name = "A", port = (unknown)}]` | Unknown: `"a"` if the port is 1, or else `"A"` |

use super::{canonical, pairing, rebuild, tree};
use crate::Value;
use crate::schema::members::{Member, Members, Nesting};

/// `config` with each value that has another spelling in `prior` changed as in the table above.
pub(super) fn config(members: Members<'_>, config: Value, prior: &Value) -> Value {
    if prior.is_null() || !canonical::has_equality(members) {
        return config;
    }
    let config = by_position(members, config, prior);
    hide_uncertain(members, config, prior, Inside::NoSet)
}

fn is_respelling(member: Member<'_>, config: &Value, prior: &Value) -> bool {
    config != prior
        && member
            .attribute()
            .is_some_and(|own| canonical::are_equal(own, prior, config))
}

/// Takes the prior spelling from the same path. An object is left alone, because it may have another element's ids.
fn by_position(members: Members<'_>, config: Value, prior: &Value) -> Value {
    rebuild::each_member(members, config, &|name, member, config| {
        let prior = tree::member(prior, name);
        match (member.nested(), config) {
            (None, config) if is_respelling(member, &config, prior) && !has_object(prior) => {
                prior.clone()
            }
            (Some((_, inside)), object @ Value::Object(_)) => by_position(inside, object, prior),
            (Some((_, inside)), Value::List(elements)) => {
                let priors = tree::elements(prior).iter();
                let priors = priors.chain(std::iter::repeat(&tree::NULL));
                let pairs = elements.into_iter().zip(priors);
                Value::list(pairs.map(|(element, prior)| by_position(inside, element, prior)))
            }
            (Some((_, inside)), Value::Map(entries)) => {
                map_entries(entries, prior, |entry, prior| {
                    by_position(inside, entry, prior)
                })
            }
            (_, config) => config,
        }
    })
}

fn has_object(value: &Value) -> bool {
    matches!(value.undynamic(), Value::Object(_))
        || tree::objects(value.undynamic()).any(has_object)
}

fn map_entries(
    entries: impl IntoIterator<Item = (String, Value)>,
    prior: &Value,
    change: impl Fn(Value, &Value) -> Value,
) -> Value {
    Value::map(entries.into_iter().map(|(key, entry)| {
        let entry = change(entry, tree::entry(prior, &key));
        (key, entry)
    }))
}

/// Only inside a set does Terraform accept an unknown value in place of a configured one.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Inside {
    Set,
    NoSet,
}

impl Inside {
    fn and(self, nesting: Nesting) -> Self {
        if nesting == Nesting::Set {
            Self::Set
        } else {
            self
        }
    }
}

/// Finds the elements whose prior element depends on an unknown value, and hides their spellings.
fn hide_uncertain(members: Members<'_>, config: Value, prior: &Value, outer: Inside) -> Value {
    rebuild::each_member(members, config, &|name, member, config| {
        let Some((nesting, inside)) = member.nested() else {
            return config;
        };
        if config.is_wholly_known() {
            return config;
        }
        let (prior, within) = (tree::member(prior, name), outer.and(nesting));
        let follow = |config: Value, prior: &Value| hide_uncertain(inside, config, prior, within);
        match config {
            Value::Object(_) => follow(config, prior),
            Value::Map(entries) => map_entries(entries, prior, follow),
            Value::List(elements) => Value::list(in_elements(member, elements, prior, within)),
            Value::Set(elements) => Value::set(in_elements(member, elements, prior, within)),
            unknown => unknown,
        }
    })
}

fn in_elements(
    member: Member<'_>,
    config: Vec<Value>,
    prior: &Value,
    within: Inside,
) -> Vec<Value> {
    let Some((nesting, inside)) = member.nested() else {
        return config;
    };
    let prior = tree::elements(prior);
    let pairs = match nesting {
        Nesting::Set => pairing::of_set(inside, member.keys(), &config, prior),
        _ => pairing::of_list(inside, member.keys(), &config, prior),
    };
    let free = pairing::unpaired(&pairs, prior);
    let hidden = config
        .into_iter()
        .zip(pairs)
        .map(|(element, pair)| match pair {
            Some(position) => hide_uncertain(inside, element, &prior[position], within),
            None => hide(inside, element, &free, within),
        });
    hidden.collect()
}

/// Makes each value unknown that one of the `priors` spells differently.
fn hide(members: Members<'_>, config: Value, priors: &[&Value], within: Inside) -> Value {
    rebuild::each_member(members, config, &|name, member, config| {
        let priors = priors.iter().map(|prior| tree::member(prior, name));
        let mut spellings = priors.clone();
        if within == Inside::Set && spellings.any(|prior| is_respelling(member, &config, prior)) {
            return Value::unknown_not_null();
        }
        let Some((nesting, inside)) = member.nested() else {
            return config;
        };
        let priors: Vec<_> = priors.flat_map(tree::objects).collect();
        let hidden = |object| hide(inside, object, &priors, within.and(nesting));
        rebuild::objects(nesting, config, &hidden)
    })
}
