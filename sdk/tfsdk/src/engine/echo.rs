//! Checks that the result of an ephemeral resource repeats its configured values, as Terraform requires. There is no
//! plan to compare the result with.

use super::faults::{Faults, Shown, shown};
use super::trail::Trail;
use super::tree;
use crate::Value;
use crate::schema::members::{Member, Members, Nesting};

/// Reports each configured value that the result changes, and each value that the result sets although the attribute is
/// neither configured nor computed.
pub(super) fn check(members: Members<'_>, config: &Value, result: &Value, faults: &mut Faults<'_>) {
    object(members, &Trail::Root, [config, result], Shown::Yes, faults);
}

fn object(
    members: Members<'_>,
    trail: &Trail<'_>,
    values: [&Value; 2],
    hidden: Shown,
    faults: &mut Faults<'_>,
) {
    for (name, member) in members.iter() {
        let trail = Trail::Attribute(trail, name);
        let values = values.map(|value| tree::member(value, name));
        self::member(member, &trail, values, hidden.within(member), faults);
    }
}

fn member(
    member: Member<'_>,
    trail: &Trail<'_>,
    [config, result]: [&Value; 2],
    hidden: Shown,
    faults: &mut Faults<'_>,
) {
    if config == result || (config.is_null() && member.is_computed()) {
        return;
    }
    let given = tree::is_given(config) && tree::is_given(result);
    if let (true, Some((nesting, inside))) = (given, member.nested()) {
        let pairs: Option<Vec<_>> = match nesting {
            Nesting::Single | Nesting::Group => Some(vec![(config, result)]),
            Nesting::List => {
                let (config, result) = (tree::elements(config), tree::elements(result));
                let same = config.len() == result.len();
                same.then(|| config.iter().zip(result).collect())
            }
            Nesting::Map => match (tree::entries(config), tree::entries(result)) {
                (Some(config), Some(result)) if config.keys().eq(result.keys()) => {
                    Some(config.values().zip(result.values()).collect())
                }
                _ => None,
            },
            // Set elements have no path, so only their number is compared. Terraform does not compare them either.
            Nesting::Set => {
                let same = tree::elements(config).len() == tree::elements(result).len();
                same.then(Vec::new)
            }
        };
        if let Some(pairs) = pairs {
            for (config, result) in pairs {
                object(inside, trail, [config, result], hidden, faults);
            }
            return;
        }
    }
    let hidden = hidden.whole(member);
    let what = if config.is_null() {
        format!(
            "the provider returned {}, but the attribute is neither configured nor computed.",
            shown(result, hidden)
        )
    } else {
        format!(
            "the configured value is {}, but the provider returned {}.",
            shown(config, hidden),
            shown(result, hidden)
        )
    };
    faults.at(trail, what);
}
