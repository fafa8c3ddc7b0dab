//! A drawn API for the pools of a cluster, and the steps that its provider takes.

use crate::random::sweep::draw::Dice;
use serde_json::{Value as Json, json};

/// The most pools of a server that has a limit.
pub const LIMIT: usize = 3;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Update {
    #[default]
    Patch,
    Put,
    None,
}

/// How an update and a removal say which pool they mean.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Address {
    /// `/clusters/{id}/pools/{poolId}`
    #[default]
    IdInPath,
    /// `/clusters/{id}/pools/{poolName}`
    NameInPath,
    /// `/pools/{id}`
    OwnUrl,
    Query,
    Body,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Limit {
    #[default]
    None,
    Documented,
    InMapping,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Feature {
    /// Bodies have the pool in an envelope.
    Wrapped,
    /// A further read lists the pools.
    Listed,
    /// The create of the cluster takes the first pools.
    InCreate,
    /// A pool has a password that no read returns, and a token that only its addition does.
    Secrets,
    /// The server refuses to remove the last pool.
    NeedsOne,
    /// Each request gives all pools new ids.
    NewIds,
    /// The request after each write gets a 409.
    Busy,
    /// `own: listed`
    Shared,
    /// `type: map`. It is not drawn, because every draw is also run this way.
    Map,
}

#[derive(Clone, Debug, Default)]
pub struct Draw {
    pub version: u64,
    pub update: Update,
    pub address: Address,
    pub limit: Limit,
    pub features: Vec<Feature>,
}

/// What goes wrong with a request for a pool, after so many have succeeded.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Trouble {
    /// It and all later ones are refused.
    Refusal(u64),
    /// It is applied, and gets a 500.
    Crash(u64),
}

/// What another client does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Intrusion {
    Add,
    Remove,
    /// Gives the first pool a new id and another size.
    Recreate,
}

#[derive(Clone, Debug, Default)]
pub struct Step {
    /// The configured pools; `None` omits the argument.
    pub pools: Option<Vec<Json>>,
    pub trouble: Option<Trouble>,
    pub before_plan: Option<Intrusion>,
    pub before_apply: Option<Intrusion>,
    pub imports: bool,
}

impl Draw {
    pub fn new(dice: &mut Dice) -> Self {
        use Address::{Body, IdInPath, NameInPath, OwnUrl, Query};
        use Feature::{Busy, InCreate, Listed, NeedsOne, NewIds, Secrets, Shared, Wrapped};
        let mut features = vec![
            Wrapped, Listed, InCreate, Secrets, NeedsOne, NewIds, Busy, Shared,
        ];
        features.retain(|_| dice.chance(35));
        Self {
            version: 1 + dice.below(5),
            update: dice.pick(&[Update::Patch, Update::Put, Update::None]),
            address: dice.pick(&[IdInPath, NameInPath, OwnUrl, Query, Body]),
            limit: dice.pick(&[
                Limit::None,
                Limit::None,
                Limit::Documented,
                Limit::InMapping,
            ]),
            features,
        }
    }

    pub fn has(&self, feature: Feature) -> bool {
        self.features.contains(&feature)
    }

    /// The first step creates the cluster.
    pub fn steps(&self, dice: &mut Dice) -> Vec<Step> {
        let mut steps: Vec<Step> = Vec::new();
        for _ in 0..5 {
            let last = steps.last().map(|step| step.pools.clone());
            let step = match last {
                Some(pools) if dice.chance(12) => Step {
                    pools,
                    imports: true,
                    ..Step::default()
                },
                Some(_) if !self.has(Feature::Shared) && dice.chance(10) => Step {
                    before_plan: self.intrusion(dice),
                    ..Step::default()
                },
                _ => self.change(dice, last.is_some()),
            };
            steps.push(step);
        }
        steps
    }

    fn change(&self, dice: &mut Dice, exists: bool) -> Step {
        let after = dice.below(3);
        let trouble = dice.pick(&[Trouble::Refusal(after), Trouble::Crash(after)]);
        Step {
            pools: Some(self.pools(dice)),
            trouble: dice.chance(40).then_some(trouble),
            before_plan: self.intrusion(dice).filter(|_| exists),
            before_apply: self.intrusion(dice).filter(|_| exists),
            imports: false,
        }
    }

    /// None that would make the configuration impossible.
    fn intrusion(&self, dice: &mut Dice) -> Option<Intrusion> {
        let intrusion = dice.pick(&[Intrusion::Add, Intrusion::Remove, Intrusion::Recreate]);
        let is_possible = intrusion != Intrusion::Add || self.limit == Limit::None;
        (dice.chance(25) && is_possible).then_some(intrusion)
    }

    fn pools(&self, dice: &mut Dice) -> Vec<Json> {
        let mut names = vec!["a", "b", "c", "d"];
        // The only pool of such a server cannot be replaced.
        let fewest = if self.has(Feature::NeedsOne) { 2 } else { 0 };
        let count = fewest + dice.below(LIMIT as u64 + 1 - fewest);
        let pool = |_| {
            let name = names.remove(dice.below(names.len() as u64) as usize);
            let zone = dice.weighted(&[("north", 5), ("south", 1)]);
            let mut pool = json!({"name": name, "size": 1 + dice.below(2), "zone": zone});
            if dice.chance(40) {
                pool["note"] = json!(dice.pick(&["one", "two"]));
            }
            if self.has(Feature::Secrets) {
                pool["password"] = json!(format!("hunter-{name}-{}", dice.below(2)));
            }
            pool
        };
        (0..count).map(pool).collect()
    }
}
