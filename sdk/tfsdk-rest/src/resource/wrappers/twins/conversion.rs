//! Converts the presented values of one RPC to those that the wrapped resource sees. `change` decides for each holder.

use super::change::{Change, Declared, Planned, Prior, Stored};
use super::digests::Digests;
use super::holders::{Names, continued, edit, holders};
use crate::declaration::{Attribute, Resource};
use crate::value::{member, places};
use std::collections::BTreeMap;
use tfsdk::{AttributePath, Value};

/// The presented values of an RPC, and what it does to each secret.
pub(super) struct Conversion<'a> {
    pub declaration: &'static Resource,
    pub config: &'a Value,
    pub plan: &'a Value,
    pub prior: &'a Value,
    pub digests: Digests,
    pub secrets: Vec<Secret>,
}

pub(super) struct Secret {
    pub address: &'static str,
    pub names: Names,
    /// The attributes that lead to it, including itself.
    pub chain: Vec<&'static Attribute>,
    /// The position of each is the number that marks its holder.
    pub changes: Vec<Change>,
    /// Whether any holder has or may have a write-only value.
    pub is_in_use: bool,
}

impl<'a> Conversion<'a> {
    /// `config` and `plan` are null for a read and a destroy, and `prior` for a create.
    pub(super) fn new(
        declaration: &'static Resource,
        [config, plan, prior]: [&'a Value; 3],
        digests: Digests,
    ) -> Self {
        let mut conversion = Self {
            declaration,
            config,
            plan,
            prior,
            // Terraform plans the new object of a replacement with the private state of the old one.
            digests: if prior.is_null() {
                Digests::default()
            } else {
                digests
            },
            secrets: Vec::new(),
        };
        let addresses = declaration.binding.twins.iter();
        conversion.secrets = addresses.map(|address| conversion.find(address)).collect();
        conversion
    }

    fn find(&self, address: &'static str) -> Secret {
        let chain = places::chain(self.declaration.attributes, address);
        let names = Names::of(address);
        let sides = self.pair_holders(address, &chain, &names).into_iter();
        let changes: Vec<_> = sides
            .filter_map(|(prior, planned)| {
                Some(Change {
                    secret: chain.last()?,
                    prior,
                    planned,
                    matches_digest: false,
                })
            })
            .collect();
        let is_withheld = |change: &Change| change.was_withheld() || change.will_be_withheld();
        Secret {
            is_in_use: self.digests.has_any(address) || changes.iter().any(is_withheld),
            address,
            names,
            chain,
            changes,
        }
    }

    fn pair_holders(
        &self,
        address: &str,
        chain: &[&Attribute],
        names: &Names,
    ) -> Vec<(Option<Prior>, Option<Planned>)> {
        let mut digests = self
            .digests
            .of_holders(self.declaration, address, self.prior);
        let mut unpaired = BTreeMap::new();
        for (path, holder) in holders(self.prior, address) {
            let prior = Prior {
                stored: Stored::of(holder, names),
                digest: digests.remove(&path),
                path: path.clone(),
            };
            unpaired.insert(path, prior);
        }
        let prior_paths = continued(chain, self.declaration.binding.twins, self.plan, self.prior);
        let mut pairs = Vec::new();
        for (path, holder) in holders(self.plan, address) {
            let prior = prior_paths
                .get(&path)
                .and_then(|path| unpaired.remove(path));
            let configured = self.config.get(&path).unwrap_or(&Value::Null);
            let planned = Planned::new(path, [configured, holder], names, prior.as_ref());
            pairs.push((prior, Some(planned)));
        }
        pairs.extend(unpaired.into_values().map(|prior| (Some(prior), None)));
        pairs
    }

    /// Finds the planned values that were sent before. That is slow by design.
    pub(super) fn check_digests(&mut self) {
        for secret in &mut self.secrets {
            let candidates = secret.changes.iter().filter_map(Change::digest_to_check);
            let matching = self.digests.matching(secret.address, candidates.collect());
            let is_match = |(digest, _): (&str, &Value)| matching.contains(digest);
            let results: Vec<_> = (secret.changes.iter())
                .map(|change| change.digest_to_check().is_some_and(is_match))
                .collect();
            for (change, matches) in secret.changes.iter_mut().zip(results) {
                change.matches_digest = matches;
            }
        }
    }

    /// Takes the planned values to be those that were sent, for a plan that sends nothing.
    pub(super) fn trust_digests(&mut self) {
        for change in self
            .secrets
            .iter_mut()
            .flat_map(|secret| &mut secret.changes)
        {
            change.matches_digest = change.digest_to_check().is_some();
        }
    }

    pub(super) fn in_use(&self) -> Vec<&'static str> {
        let in_use = self.secrets.iter().filter(|secret| secret.is_in_use);
        in_use.map(|secret| secret.address).collect()
    }

    pub(super) fn declared_config(&self) -> Value {
        self.declare(self.config, |change, stored| {
            let planned = change.planned.as_ref()?;
            let holder = self.config.get(&planned.path)?;
            Some((
                &planned.path,
                change.declared_config(member(holder, stored)),
            ))
        })
    }

    pub(super) fn declared_plan(&self) -> Value {
        self.declare(self.plan, |change, _| {
            Some((&change.planned.as_ref()?.path, change.declared_plan()))
        })
    }

    /// The prior state of a plan or an update.
    pub(super) fn declared_prior(&self) -> Value {
        self.declare(self.prior, |change, _| {
            Some((&change.prior.as_ref()?.path, change.declared_prior()))
        })
    }

    /// The prior state of a plan after an import. The wrapped resource may plan that state in place of a configuration
    /// that means the same, so it must see that a twin's version is new.
    pub(super) fn declared_import(&self) -> Value {
        self.declare(self.prior, |change, _| {
            let mut declared = change.declared_prior();
            declared.is_withheld &= change.was_withheld();
            Some((&change.prior.as_ref()?.path, declared))
        })
    }

    /// The state in a read or a delete.
    pub(super) fn declared_state(&self) -> Value {
        self.declare(self.prior, |change, _| {
            Some((&change.prior.as_ref()?.path, change.declared_state()))
        })
    }

    /// `side` gets a change and the name of its secret, and gives the holder in `presented` with its declared form.
    fn declare<'s>(
        &'s self,
        presented: &Value,
        side: impl Fn(&'s Change, &str) -> Option<(&'s AttributePath, Declared)>,
    ) -> Value {
        let mut root = presented.clone();
        for secret in &self.secrets {
            // Under `ignore_changes`, the configuration may have holders that the plan lacks.
            for (path, _) in holders(presented, secret.address) {
                edit(&mut root, &path, |holder| secret.drop_twin(holder));
            }
            if !secret.is_in_use {
                continue;
            }
            for (number, change) in (1..).zip(&secret.changes) {
                if let Some((path, declared)) = side(change, secret.names.stored) {
                    edit(&mut root, path, |holder| {
                        declared.put_into(holder, &secret.names, number);
                    });
                }
            }
        }
        root
    }

    /// The framework lists each create-only argument that differs, also where a secret only moves. This keeps the real
    /// changes, at the attribute by which the wrapped resource knows them.
    pub(super) fn declare_replacements(&self, paths: &mut Vec<AttributePath>) {
        for (change, [stored, version]) in self.planned_paths() {
            let count = paths.len();
            paths.retain(|path| *path != stored && *path != version);
            if paths.len() < count && !change.is_unchanged() {
                paths.push(stored);
            }
        }
    }

    /// Terraform ignores a path whose value stays, so both arguments are listed.
    pub(super) fn present_replacements(&self, paths: &mut Vec<AttributePath>) {
        for (_, [stored, version]) in self.planned_paths() {
            if paths.contains(&stored) {
                paths.push(version);
            }
        }
    }

    /// Each planned holder, with the paths of `password` and `password_wo_version` in it.
    fn planned_paths(&self) -> impl Iterator<Item = (&Change, [AttributePath; 2])> {
        let in_use = self.secrets.iter().filter(|secret| secret.is_in_use);
        in_use.flat_map(|secret| {
            secret.changes.iter().filter_map(move |change| {
                let holder = &change.planned.as_ref()?.path;
                let names = [secret.names.stored, &secret.names.version];
                Some((change, names.map(|name| holder.attribute(name))))
            })
        })
    }
}

impl Secret {
    fn drop_twin(&self, holder: &mut Value) {
        let Some(members) = holder.as_object_mut() else {
            return;
        };
        members.insert(self.names.version.clone(), Value::Null);
        if self.is_in_use {
            members.insert(self.names.twin.clone(), Value::Null);
        } else {
            members.remove(&self.names.twin);
        }
    }

    /// The change whose number marks `holder`, in a result of the wrapped resource.
    pub(super) fn change_of(&self, holder: &Value) -> Option<&Change> {
        let number = member(holder, &self.names.twin).as_i64()?;
        self.changes
            .get(usize::try_from(number).ok()?.checked_sub(1)?)
    }
}
