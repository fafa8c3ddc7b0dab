//! Turns a result of the wrapped resource into the plan or the state that Terraform gets, and into the new digests. The
//! mark of a withheld secret stays with its holder wherever that moves, and no write-only value gets past here.
//!
//! After a failed write, the wrapped resource's `password` says how far that has come:
//!
//! | It has | The state gets |
//! | --- | --- |
//! | The planned value | The planned version |
//! | The prior value | The prior version |
//! | Neither, or the value is unconfirmed | Version -1, so the next apply sends whichever value is configured |

use super::change::{Change, Stored};
use super::conversion::{Conversion, Secret};
use super::digests::{self, Digests};
use super::holders::{add_unset_twin, continued, edit, holders};
use crate::declaration::Attribute;
use crate::value::member;
use std::collections::{BTreeMap, BTreeSet};
use tfsdk::{AttributePath, Value};
use tfsdk_conventions::collections::IntoMap;

const DOUBTFUL_VERSION: i64 = -1;

/// What the result is of.
#[derive(Clone, Copy)]
pub(super) enum Ending<'a> {
    Planned,
    Applied,
    /// With the addresses of the unconfirmed values.
    Failed(&'a BTreeSet<String>),
    /// A write has begun, and nothing more is known.
    Underway,
    /// With the addresses at which the read has learned that an earlier write has failed.
    Read(&'a BTreeSet<String>),
}

/// Which value the object has in a withheld holder.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Side {
    Planned,
    Prior,
    Doubtful,
}

/// One holder in the result.
struct Presented<'a> {
    stored: Stored,
    digest: Option<String>,
    /// The value of `digest`, if that is known.
    sent: Option<&'a Value>,
}

impl Presented<'_> {
    fn withheld(stored: Stored) -> Self {
        Self {
            stored,
            digest: Some(String::new()),
            sent: None,
        }
    }

    fn doubtful() -> Self {
        Self::withheld(Stored {
            value: Value::Null,
            version: Value::from(DOUBTFUL_VERSION),
        })
    }
}

impl Conversion<'_> {
    pub(super) fn present(&self, mut result: Value, ending: Ending<'_>) -> (Value, Digests) {
        let mut digests = Digests::default();
        for secret in &self.secrets {
            if secret.is_in_use {
                self.present_secret(secret, ending, &mut result, &mut digests);
            } else {
                add_unset_twin(secret.address, &mut result);
            }
        }
        (result, digests)
    }

    fn present_secret(
        &self,
        secret: &Secret,
        ending: Ending<'_>,
        result: &mut Value,
        digests: &mut Digests,
    ) {
        let (address, names) = (secret.address, &secret.names);
        let declared = result.clone();
        let origins = self.origins(secret, &declared);
        let mut all = BTreeMap::new();
        for (path, holder) in holders(&declared, address) {
            let presented = secret.present(holder, origins.get(&path).copied(), ending);
            let Stored { value, version } = presented.stored.clone();
            edit(result, &path, |holder| {
                names.present(holder, value, version)
            });
            all.insert(path, presented);
        }

        let by_path = (all.iter())
            .filter_map(|(path, holder)| Some((path.clone(), holder.digest.clone()?)))
            .into_map();
        digests.add_holders(self.declaration, address, result, &by_path);
        if matches!(ending, Ending::Applied) {
            let sent =
                (all.values()).filter_map(|holder| holder.digest.as_deref().zip(holder.sent));
            digests.add_groups(address, sent.collect());
        } else {
            digests.keep_groups(address, &self.digests);
        }
        if secret.may_lack_holder(ending) && !digests.has_any(address) {
            digests.mark(address);
        }
    }

    /// By the path of each holder in `result` that the plan or the prior state has, its change.
    fn origins<'s>(
        &self,
        secret: &'s Secret,
        result: &Value,
    ) -> BTreeMap<AttributePath, &'s Change> {
        let (mut in_prior, mut in_plan) = (BTreeMap::new(), BTreeMap::new());
        for change in &secret.changes {
            in_prior.extend(change.prior.as_ref().map(|prior| (&prior.path, change)));
            in_plan.extend(
                change
                    .planned
                    .as_ref()
                    .map(|planned| (&planned.path, change)),
            );
        }
        let mut origins = BTreeMap::new();
        // The plan takes precedence.
        for (object, changes) in [(self.prior, in_prior), (self.plan, in_plan)] {
            let twins = self.declaration.binding.twins;
            for (path, own) in continued(&secret.chain, twins, result, object) {
                origins.extend(changes.get(&own).map(|change| (path, *change)));
            }
        }
        origins
    }
}

impl Secret {
    /// `origin` is the change of the holder that `holder` resembles.
    fn present<'c>(
        &'c self,
        holder: &Value,
        origin: Option<&'c Change>,
        ending: Ending<'_>,
    ) -> Presented<'c> {
        let (value, marked) = (member(holder, self.names.stored), self.change_of(holder));
        // A refresh pairs the elements of an ordered list by position, so it may give the mark to another one.
        let withheld = match ending {
            Ending::Read(_) => origin.or(marked).filter(|change| change.was_withheld()),
            _ => marked,
        };
        if let Some(change) = withheld {
            return self.withheld(change, value, ending);
        }
        // The prior value of a twin has come back into a holder that was to store its secret.
        if value.is_unknown() && !matches!(ending, Ending::Planned) {
            return Presented::doubtful();
        }
        let may_store = match origin {
            Some(change) if change.planned.is_some() => !change.will_be_withheld(),
            Some(change) => !change.was_withheld(),
            // It may be one that had a twin, and that someone has renamed.
            None => value.is_null(),
        };
        let mut presented = Presented::withheld(Stored::default());
        if may_store {
            presented.stored.value.clone_from(value);
            presented.digest = None;
        }
        presented
    }

    /// Whether a later read may show a write-only value in a holder that the state lacks.
    fn may_lack_holder(&self, ending: Ending<'_>) -> bool {
        let stores_value = |change: &Change| {
            (change.planned.as_ref()).is_some_and(|planned| !planned.stored.value.is_null())
        };
        let loses_holder = |change: &Change| change.was_withheld() && change.planned.is_none();
        let is_settled = matches!(ending, Ending::Applied)
            && self.changes.iter().any(stores_value)
            && !self.changes.iter().any(loses_holder);
        self.chain.len() > 1 && !is_settled
    }

    /// `value` is the holder's `password` in the result.
    fn withheld<'c>(&self, change: &'c Change, value: &Value, ending: Ending<'_>) -> Presented<'c> {
        match (
            self.side(change, value, ending),
            &change.prior,
            &change.planned,
        ) {
            (Side::Planned, _, Some(planned)) if matches!(ending, Ending::Planned) => {
                Presented::withheld(planned.stored.clone())
            }
            (Side::Planned, _, Some(planned)) => {
                self.applied(change, &planned.stored, &planned.value)
            }
            (Side::Planned | Side::Prior, Some(prior), _) => Presented {
                stored: prior.stored.clone(),
                // Even a refused request may have stored a twin's value.
                digest: Some(prior.digest.clone().unwrap_or_default()),
                sent: None,
            },
            _ => Presented::doubtful(),
        }
    }

    fn side(&self, change: &Change, value: &Value, ending: Ending<'_>) -> Side {
        let is_among = |addresses: &BTreeSet<String>| {
            let is_around = |outer: &String| {
                let rest = self.address.strip_prefix(outer.as_str());
                rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('.'))
            };
            addresses.iter().any(is_around)
        };
        let is_planned = change.planned.is_some() && *value == change.declared_plan().value;
        let side = match ending {
            Ending::Planned | Ending::Applied => Side::Planned,
            Ending::Read(failed) if is_among(failed) => Side::Doubtful,
            Ending::Read(_) => Side::Prior,
            Ending::Underway if change.is_unchanged() => Side::Prior,
            Ending::Underway => Side::Doubtful,
            Ending::Failed(unconfirmed) if is_among(unconfirmed) && !change.is_unchanged() => {
                Side::Doubtful
            }
            Ending::Failed(_) if is_planned => Side::Planned,
            Ending::Failed(_) if *value == change.declared_prior().value => Side::Prior,
            Ending::Failed(_) => Side::Doubtful,
        };
        match side {
            // Only a create sends the value, and another version would replace the object.
            Side::Doubtful if self.replaces() => Side::Planned,
            side => side,
        }
    }

    fn applied<'c>(&self, change: &Change, stored: &Stored, value: &'c Value) -> Presented<'c> {
        let mut presented = Presented::withheld(stored.clone());
        let prior = change.prior.as_ref();
        if !change.will_be_withheld() {
            presented.digest = None;
        } else if let Some(prior) =
            prior.filter(|prior| prior.stored.uses_twin() && change.is_unchanged())
        {
            presented.digest = Some(prior.digest.clone().unwrap_or_default());
            presented.sent = change.matches_digest.then_some(value);
        } else if self.needs_digest() {
            presented.digest = Some(digests::of(value));
            presented.sent = Some(value);
        }
        presented
    }

    fn replaces(&self) -> bool {
        self.chain.iter().any(|attribute| attribute.replaces)
    }

    /// No request needs to repeat a secret that the server keeps.
    fn needs_digest(&self) -> bool {
        self.replaces()
            || !self
                .chain
                .iter()
                .copied()
                .any(Attribute::is_kept_by_omission)
    }
}
