//! Converts the values of one RPC between the presented and the declared form.
//!
//! | Prior state | Plan | The wrapped resource sees |
//! | --- | --- | --- |
//! | `password = "a"` | The twin with `"a"` and version 1 | Version 1 on both sides, and so no change |
//! | `password = "a"` | The twin with `"b"` and version 1 | A new version, with `"b"` |
//! | Version 1 | Version 1, with the value that was sent | That value, which a request may repeat |
//! | Version 1 | Version 1, with another value | No value, so a request that would erase the secret is stopped |
//! | Version 1 | `password` with the value that was sent | That value on both sides, and so no change |
//! | Version 1 | A create-only `password` with another value | A new version, which replaces the object |
//!
//! A withheld secret is write-only in all elements of a list. One that still uses `password` gets a made-up version that
//! stands for its value, a *token*, so the wrapped resource notices its changes and carries it into the new state.

use super::digests::{self, Digests};
use super::holders::{Names, continued, edit, holders};
use crate::declaration::{Attribute, Resource};
use crate::value::{member, places};
use std::collections::BTreeMap;
use tfsdk::{AttributePath, Value};

/// Tokens count up from here, far from the versions that users choose.
const FIRST_TOKEN: i64 = i64::MIN;

/// The declared values of an RPC, and what it takes to present its result.
pub(super) struct Conversion {
    pub config: Value,
    pub plan: Value,
    pub prior: Value,
    secrets: Vec<Secret>,
}

struct Secret {
    address: &'static str,
    names: Names,
    is_withheld: bool,
    /// Whether a request may leave it out without erasing it.
    is_kept_by_omission: bool,
    /// Whether a new value replaces the object.
    replaces: bool,
    held: BTreeMap<AttributePath, Held>,
    planned: Vec<Planned>,
    /// What each token stands for.
    tokens: Vec<Stored>,
}

/// What a plan or a state has of a secret: `password` and `password_wo_version`.
#[derive(Clone, Debug, Default, PartialEq)]
struct Stored {
    value: Value,
    version: Value,
}

/// A secret in the prior state.
struct Held {
    stored: Stored,
    digest: Option<String>,
}

/// A secret in the plan.
struct Planned {
    path: AttributePath,
    stored: Stored,
    /// The value from either argument.
    value: Value,
    /// The holder in the prior state that this one continues.
    prior_path: Option<AttributePath>,
    /// Whether the object is known to have `value`.
    is_held: bool,
}

impl Stored {
    fn of(holder: &Value, names: &Names) -> Self {
        Self {
            value: member(holder, names.stored).clone(),
            version: member(holder, &names.version).clone(),
        }
    }

    fn uses_twin(&self) -> bool {
        !self.version.is_null()
    }
}

impl Held {
    fn is_withheld(&self) -> bool {
        self.stored.uses_twin() || self.digest.is_some()
    }

    fn has(&self, value: &Value) -> bool {
        match &self.digest {
            Some(digest) if self.stored.value.is_null() => digests::matches(digest, value),
            _ => !value.is_null() && self.stored.value == *value,
        }
    }
}

impl Conversion {
    /// `config` and `plan` are null for a read and a destroy, and `prior` for a create.
    pub(super) fn new(
        declaration: &Resource,
        [config, plan, prior]: [&Value; 3],
        digests: &Digests,
    ) -> Self {
        let mut conversion = Self {
            config: config.clone(),
            plan: plan.clone(),
            prior: prior.clone(),
            secrets: Vec::new(),
        };
        // Terraform plans the new object of a replacement with the private state of the old one.
        let none = Digests::default();
        let digests = if prior.is_null() { &none } else { digests };
        for address in declaration.binding.twins {
            let mut secret = Secret::find(declaration, address, [config, plan, prior], digests);
            match secret.is_withheld {
                true => secret.declare_write_only(&mut conversion),
                false => secret.declare_stored(&mut conversion),
            }
            conversion.secrets.push(secret);
        }
        conversion
    }

    pub(super) fn withheld(&self) -> Vec<&'static str> {
        let withheld = self.secrets.iter().filter(|secret| secret.is_withheld);
        withheld.map(|secret| secret.address).collect()
    }

    /// The presented form of a plan or state.
    pub(super) fn presented(&self, mut declared: Value) -> Value {
        for secret in &self.secrets {
            for (path, holder) in holders(&declared.clone(), secret.address) {
                let stored = secret.presented(Stored::of(holder, &secret.names));
                edit(&mut declared, &path, |holder| {
                    secret.names.present(holder, stored.value, stored.version);
                });
            }
        }
        declared
    }

    /// Gives the twins their versions back where a failed update has not reached `password`.
    pub(super) fn keep_versions(&self, state: &mut Value) {
        for secret in self.secrets.iter().filter(|secret| !secret.is_withheld) {
            for (path, held) in &secret.held {
                edit(state, path, |holder| {
                    if held.stored.uses_twin() && member(holder, secret.names.stored).is_null() {
                        let version = held.stored.version.clone();
                        secret.names.present(holder, Value::Null, version);
                    }
                });
            }
        }
    }

    /// The framework lists each create-only argument that differs, also where a secret only moves. This keeps the real
    /// changes, at the attribute by which the wrapped resource knows them.
    pub(super) fn declare_replacements(&self, paths: &mut Vec<AttributePath>) {
        for secret in &self.secrets {
            for planned in &secret.planned {
                let [stored, version] = secret.paths(planned);
                let count = paths.len();
                paths.retain(|path| *path != stored && *path != version);
                if paths.len() < count && !secret.is_unchanged(planned) {
                    paths.push(if secret.is_withheld { version } else { stored });
                }
            }
        }
    }

    /// Terraform ignores a path whose value stays, so both arguments are listed.
    pub(super) fn present_replacements(&self, paths: &mut Vec<AttributePath>) {
        for secret in &self.secrets {
            for planned in &secret.planned {
                let both = secret.paths(planned);
                if both.iter().any(|path| paths.contains(path)) {
                    paths.extend(both);
                }
            }
        }
    }

    /// The digests while a write is under way, and after it has failed: the server may have any of the new values.
    pub(super) fn digests_in_doubt(&self, mut digests: Digests) -> Digests {
        for secret in &self.secrets {
            for planned in secret.planned.iter().filter(|one| one.stored.uses_twin()) {
                let digest = match secret.is_unchanged(planned) {
                    true => secret.digest_after(planned),
                    false => None,
                };
                if digests.get(secret.address, &planned.path).is_none() {
                    digests.insert(secret.address, &planned.path, digest.unwrap_or_default());
                }
            }
        }
        digests
    }

    /// The digests after a successful write.
    pub(super) fn digests_applied(&self) -> Digests {
        let mut digests = Digests::default();
        for secret in self.secrets.iter().filter(|secret| secret.is_withheld) {
            for planned in &secret.planned {
                if let Some(digest) = secret.digest_after(planned) {
                    digests.insert(secret.address, &planned.path, digest);
                }
            }
            if !digests.has_any(secret.address) {
                digests.insert(secret.address, &AttributePath::root(), String::new());
            }
        }
        digests
    }
}

impl Secret {
    fn find(
        declaration: &Resource,
        address: &'static str,
        [config, plan, prior]: [&Value; 3],
        digests: &Digests,
    ) -> Self {
        let chain = places::chain(declaration.attributes, address);
        let mut secret = Self {
            address,
            names: Names::of(address),
            is_withheld: false,
            is_kept_by_omission: chain.iter().copied().any(Attribute::is_kept_by_omission),
            replaces: chain.iter().any(|one| one.replaces),
            held: BTreeMap::new(),
            planned: Vec::new(),
            tokens: Vec::new(),
        };
        for (path, holder) in holders(prior, address) {
            let held = Held {
                stored: Stored::of(holder, &secret.names),
                digest: digests.get(address, &path).cloned(),
            };
            secret.held.insert(path, held);
        }
        let continued = continued(&chain, declaration.binding.twins, plan, prior);
        let mut prior_paths = BTreeMap::from_iter(continued.into_iter().map(<(_, _)>::from));
        for (path, holder) in holders(plan, address) {
            let configured = config.get(&path).unwrap_or(&Value::Null);
            let prior_path = prior_paths.remove(&path);
            let planned = secret.planned_at(path, [configured, holder], prior_path);
            secret.planned.push(planned);
        }
        secret.is_withheld = secret.must_be_withheld(digests);
        secret
    }

    fn planned_at(
        &self,
        path: AttributePath,
        [configured, holder]: [&Value; 2],
        prior_path: Option<AttributePath>,
    ) -> Planned {
        let mut stored = Stored::of(holder, &self.names);
        // The framework plans a value for an omitted secret that the server may generate.
        let is_omitted = member(configured, self.names.stored).is_null();
        if is_omitted && (stored.uses_twin() || stored.value.is_unknown()) {
            stored.value = Value::Null;
        }
        let value = match stored.uses_twin() {
            true => member(configured, &self.names.twin).clone(),
            false => stored.value.clone(),
        };
        let held = prior_path.as_ref().and_then(|path| self.held.get(path));
        Planned {
            is_held: held.is_some_and(|held| held.has(&value)),
            path,
            stored,
            value,
            prior_path,
        }
    }

    /// Whether the object has or may have a write-only value after the RPC.
    fn must_be_withheld(&self, digests: &Digests) -> bool {
        let stays_withheld = |planned: &Planned| {
            planned.value.is_null() && self.held_by(planned).is_some_and(Held::is_withheld)
        };
        let mut planned = self.planned.iter();
        if planned.any(|one| one.stored.uses_twin() || stays_withheld(one)) {
            return true;
        }
        if self.planned.iter().any(|one| self.replaces_twin(one)) {
            return true;
        }
        let is_stored_again = self.planned.iter().any(|one| !one.value.is_null());
        let was_withheld =
            digests.has_any(self.address) || self.held.values().any(Held::is_withheld);
        was_withheld && !is_stored_again
    }

    /// Whether a create-only `password` follows the twin with another value. Only the version can show that change: the
    /// wrapped resource would take the null `password` of the prior state for a gap, and neither replace nor send it.
    fn replaces_twin(&self, planned: &Planned) -> bool {
        let had_twin = self
            .held_by(planned)
            .is_some_and(|held| held.stored.uses_twin());
        self.replaces && had_twin && !planned.is_held
    }

    fn held_by(&self, planned: &Planned) -> Option<&Held> {
        self.held.get(planned.prior_path.as_ref()?)
    }

    /// Between two versions of the twin, only the version counts. Otherwise the value does.
    fn is_unchanged(&self, planned: &Planned) -> bool {
        match self.held_by(planned) {
            Some(held) if held.stored.uses_twin() && planned.stored.uses_twin() => {
                held.stored.version == planned.stored.version
            }
            _ => planned.is_held,
        }
    }

    fn digest_after(&self, planned: &Planned) -> Option<String> {
        let held = self.held_by(planned).filter(|held| held.is_withheld());
        let earlier = held.map(|held| held.digest.clone().unwrap_or_default());
        if !planned.stored.uses_twin() {
            // The server may keep a value that is no longer configured, or may have lost it.
            return earlier
                .filter(|_| planned.value.is_null())
                .map(|_| String::new());
        }
        match held {
            Some(held) if held.stored.uses_twin() && self.is_unchanged(planned) => earlier,
            // Nothing would depend on a digest, so the state gets none.
            _ if self.is_kept_by_omission && !self.replaces => Some(String::new()),
            _ => Some(digests::of(&planned.value)),
        }
    }

    fn paths(&self, planned: &Planned) -> [AttributePath; 2] {
        [self.names.stored, &self.names.version].map(|name| planned.path.attribute(name))
    }

    /// Declares a secret that the state stores.
    fn declare_stored(&self, conversion: &mut Conversion) {
        let names = &self.names;
        for root in [
            &mut conversion.config,
            &mut conversion.plan,
            &mut conversion.prior,
        ] {
            for (path, holder) in holders(&root.clone(), self.address) {
                let value = member(holder, names.stored).clone();
                edit(root, &path, |one| names.declare(one, value, Value::Null));
            }
        }
        for planned in self.planned.iter().filter(|one| one.is_held) {
            if let Some(path) = &planned.prior_path {
                names.put_stored(&mut conversion.prior, path, planned.value.clone());
            }
        }
    }

    /// Declares a withheld secret, which only the configuration has.
    fn declare_write_only(&mut self, conversion: &mut Conversion) {
        let all = self.held.values().map(|held| &held.stored);
        let all = all.chain(self.planned.iter().map(|planned| &planned.stored));
        self.tokens = all.filter(|one| !one.value.is_null()).cloned().collect();

        let declare = |root: &mut Value, path: &AttributePath, value: &Value, stored: &Stored| {
            let (value, version) = (value.clone(), self.declared_version(stored));
            edit(root, path, |one| self.names.declare(one, value, version));
        };
        for (path, held) in &self.held {
            declare(&mut conversion.prior, path, &Value::Null, &held.stored);
        }
        for planned in &self.planned {
            let Planned { path, stored, .. } = planned;
            declare(&mut conversion.config, path, self.to_send(planned), stored);
            declare(&mut conversion.plan, path, &Value::Null, stored);
            if let Some(prior_path) = &planned.prior_path
                && self.is_unchanged(planned)
            {
                declare(&mut conversion.prior, prior_path, &Value::Null, stored);
            }
        }
    }

    /// The value that requests may have. That of an unchanged twin is repeated only if it was sent, and is needed.
    fn to_send<'p>(&self, planned: &'p Planned) -> &'p Value {
        // An unknown value leaves the decision to the apply.
        let may_be_held = planned.is_held || !planned.value.is_wholly_known();
        let may_repeat = may_be_held && !self.is_kept_by_omission;
        match planned.stored.uses_twin() && self.is_unchanged(planned) && !may_repeat {
            true => &Value::Null,
            false => &planned.value,
        }
    }

    fn declared_version(&self, stored: &Stored) -> Value {
        let mut tokens = (FIRST_TOKEN..).zip(&self.tokens);
        let token = tokens.find(|(_, one)| *one == stored);
        token.map_or_else(|| stored.version.clone(), |(token, _)| Value::from(token))
    }

    fn presented(&self, declared: Stored) -> Stored {
        if !self.is_withheld {
            return declared;
        }
        let mut tokens = (FIRST_TOKEN..).zip(&self.tokens);
        match tokens.find(|(token, _)| declared.version.as_i64() == Some(*token)) {
            Some((_, stored)) => stored.clone(),
            None => Stored {
                value: Value::Null,
                ..declared
            },
        }
    }
}
