//! Makes a merged type follow the document where it does not fit, and changes as little as it can.

use super::{Fault, Misfit, Role};
use crate::lower::attribute::construct;
use crate::lower::locked::body::is_sent;
use crate::model::{
    AttributeMap, Fact, Literal, Operation, PlanRule, Presence, Returned, Sent, Topic,
};
use crate::naming;
use std::collections::BTreeSet;
use tfsdk_conventions::PropertyPath;

/// The decisions that the lock has lost to inference.
#[derive(Default)]
pub struct Followed {
    pub attributes: BTreeSet<String>,
    pub calls: BTreeSet<Role>,
    pub key: bool,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Verdict {
    Fits,
    MergeAgain,
    /// Nothing of the lock can stay.
    Unfit,
}

impl Followed {
    /// Mends `kept` and its `update` where that is evident. Otherwise records what the next merge must leave to inference.
    pub fn settle(
        &mut self,
        misfits: &[Misfit],
        kept: &mut AttributeMap,
        mut update: Option<&mut Operation>,
        inferred: &AttributeMap,
    ) -> Verdict {
        let (before, had_key, had_calls) = (self.attributes.clone(), self.key, self.calls.clone());
        let mut unmended = Vec::from_iter(
            misfits
                .iter()
                .filter(|one| mend(one, kept, update.as_deref_mut(), inferred).is_none()),
        );
        // Another request may bring other bodies.
        if unmended.iter().any(|one| one.fault == Fault::Call) {
            unmended.retain(|one| one.fault == Fault::Call);
        }
        let verdicts = unmended.into_iter().map(|one| {
            let is_new = match one.fault {
                Fault::Call => {
                    self.calls.insert(one.role);
                    !had_calls.contains(&one.role)
                }
                Fault::Key => {
                    self.key = true;
                    !had_key
                }
                _ => {
                    let mut outwards = std::iter::successors(Some(one.address.as_str()), |one| {
                        Some(one.rsplit_once('.')?.0)
                    });
                    let next = outwards.find(|one| !one.is_empty() && !before.contains(*one));
                    self.attributes.extend(next.map(str::to_owned));
                    next.is_some()
                }
            };
            if is_new {
                Verdict::MergeAgain
            } else {
                Verdict::Unfit
            }
        });

        // What one merge mends may also mend the rest.
        verdicts.min().unwrap_or(Verdict::Fits)
    }
}

fn mend(
    misfit: &Misfit,
    kept: &mut AttributeMap,
    update: Option<&mut Operation>,
    inferred: &AttributeMap,
) -> Option<()> {
    let address = &misfit.address;
    match (&misfit.fault, misfit.role) {
        (Fault::Lacks(property, Some(value)), role) => {
            let object = match address.as_str() {
                "" => kept,
                address => &mut **kept.find_mut(address)?.kind.object_mut()?,
            };
            let name = add_constant(object, property, value, role)?;
            if let Some(update) = update.filter(|one| {
                role == Role::Update && address.is_empty() && !one.sends_full_object()
            }) {
                update.always.push(name);
            }
        }
        (Fault::Optional, Role::Update) if PropertyPath::new(&misfit.place).is_pointer() => {
            update?.always.push(address.clone())
        }
        (Fault::Optional, _) => {
            let attribute = kept.find_mut(address)?;
            (attribute.presence, attribute.plan, attribute.reset) =
                (Presence::Required, PlanRule::AsConfigured, None);
            Topic::retract(&[Topic::PRESENCE, Topic::REMOVAL], &mut attribute.reasons);
            attribute.reasons.retain(|one| !one.is(Fact::Kept));
            attribute
                .reasons
                .push(Fact::Kept.because("the request that the lock keeps requires it"));
        }
        (Fault::Absent | Fault::Refused, Role::Read)
            if inferred.find(address).is_none()
                && kept.find(address)?.presence == Presence::Computed =>
        {
            let (outer, name) = address.rsplit_once('.')?;
            let object = kept
                .find_mut(outer)?
                .kind
                .object_mut()
                .filter(|members| members.len() > 1)?;
            object.remove(name);
        }
        (Fault::Absent, Role::Read)
            if inferred.find(address).is_none_or(|one| !one.is_readable()) =>
        {
            kept.find_mut(address).filter(|one| is_sent(one))?.returned = Returned::Never;
        }
        _ => return None,
    }
    Some(())
}

/// Returns its name. `None` if an argument or another constant has the property.
fn add_constant(
    object: &mut AttributeMap,
    property: &str,
    value: &Literal,
    role: Role,
) -> Option<String> {
    if let Some((name, known)) = object
        .into_iter()
        .find(|(_, one)| is_sent(one) && one.request_property() == property)
    {
        (known.presence == Presence::Constant && known.default.as_ref() == Some(value))
            .then_some(())?;
        known.sent = Sent::Always;
        return Some(name.clone());
    }
    let mut name = naming::property(property).ok()?;
    while object.contains_key(&name) {
        name.insert_str(0, "sent_");
    }
    let reason = Fact::Kept.because("requests now require it of the variant that the lock has");
    let mut constant = construct::constant(property, value.clone(), reason);
    (constant.sent, constant.returned) = (role.sent(), Returned::Never);
    object.insert(name.clone(), constant);
    Some(name)
}
