//! Translates OpenAPI security requirements into the combinations of provider credentials that each request accepts.

use super::{Way, everywhere, mechanism, token_format};
use crate::mapping::Mapping;
use crate::model::{Authentication, SchemeExtension, Source};
use crate::openapi::{Api, Operation, SecurityScheme};
use std::collections::{BTreeMap, BTreeSet};
use tfsdk_conventions::collections::IntoMap;

/// Alternative combinations of credentials. Each method is named by its first attribute.
type Signing = Vec<Vec<String>>;

/// The provider's authentication methods, and the requirements of its operations.
#[derive(Debug)]
pub struct Access {
    pub(super) ways: Vec<Way>,
    /// The documented formats of tokens and keys, by attribute.
    pub formats: BTreeMap<String, String>,
    /// See [`super::example::scheme`].
    pub example_scheme: Option<String>,
    /// The arguments that only the lock has asked for.
    pub kept: BTreeSet<String>,
    /// The schemes of documents with another host.
    elsewhere: BTreeSet<String>,
    /// Schemes that the connection or a hook satisfies.
    implicit: BTreeSet<String>,
    usual: Option<Vec<Vec<String>>>,
}

impl Access {
    pub(super) fn new(api: &Api, mapping: &Mapping, ways: Vec<Way>) -> Self {
        let implicit = api.security_schemes.iter().filter(|(name, scheme)| {
            **scheme == SecurityScheme::Certificate
                || mechanism::is_left_to_hook(api, mapping, name)
        });
        let formats = ways.iter().filter_map(|way| {
            Some((
                way.authentication.name().to_owned(),
                token_format::of(api, way)?,
            ))
        });
        Self {
            kept: BTreeSet::new(),
            formats: formats.into_map(),
            example_scheme: super::example::scheme(api, &ways),
            ways,
            implicit: implicit.map(|(name, _)| name.clone()).collect(),
            elsewhere: api.scheme_origins.keys().cloned().collect(),
            usual: api
                .security
                .clone()
                .or_else(|| most_common_requirement(api)),
        }
    }

    pub fn authentication(&self) -> Vec<Authentication> {
        let ways = self.ways.iter();
        ways.map(|way| way.authentication.clone()).collect()
    }

    /// The arguments that the placeholders of logins add to the provider block.
    pub fn inputs(&self) -> impl Iterator<Item = &Source> {
        self.ways.iter().flat_map(|way| &way.inputs)
    }

    /// The ways that have an extension, by their first attribute.
    pub fn extensions(&self) -> BTreeMap<String, SchemeExtension> {
        let ways = self.ways.iter();
        ways.filter(|way| way.extension != SchemeExtension::default())
            .map(|way| (way.authentication.name().to_owned(), way.extension.clone()))
            .into_map()
    }

    /// The combinations that most requests accept; empty if any single method is enough.
    pub fn usual(&self) -> Signing {
        let signing = self.usual_in_full();
        let each: BTreeSet<Vec<String>> = self
            .ways
            .iter()
            .map(|way| vec![way.authentication.name().to_owned()])
            .collect();
        match signing.iter().cloned().collect::<BTreeSet<_>>() == each {
            true => Vec::new(),
            false => signing,
        }
    }

    /// The combinations that `operation` accepts; empty if they are the usual ones.
    pub fn of(&self, operation: &Operation) -> Signing {
        let Some(own) = operation.security.as_ref().filter(|_| !operation.anonymous) else {
            return Vec::new();
        };
        let own = match self.is_elsewhere(operation) {
            true => self.combinations(own),
            false => everywhere::added(&self.ways, self.combinations(own)),
        };
        match own == self.usual_in_full() {
            true => Vec::new(),
            false => own,
        }
    }

    /// Whether `operation` needs no credentials, or only those of another host that no method supplies.
    pub fn is_anonymous(&self, operation: &Operation) -> bool {
        let own = operation.security.as_deref().unwrap_or_default();
        let is_overruled =
            operation.servers.is_empty() && self.ways.iter().any(|way| way.is_everywhere);
        operation.anonymous && !is_overruled
            || self.is_elsewhere(operation) && self.combinations(own).is_empty()
    }

    fn is_elsewhere(&self, operation: &Operation) -> bool {
        let mut schemes = operation.security.iter().flatten().flatten();
        schemes.any(|scheme| self.elsewhere.contains(scheme))
    }

    /// Whether any request would have the credential of `way`.
    pub(super) fn sends(&self, api: &Api, way: &Way) -> bool {
        let has_it = |signing: &Signing| {
            signing
                .iter()
                .flatten()
                .any(|name| name == way.authentication.name())
        };
        let usual = self.usual();
        let is_usual = usual.is_empty() || has_it(&usual);
        let mut authenticated = api.operations.iter().filter(|one| !self.is_anonymous(one));
        authenticated.any(|one| is_usual || has_it(&self.of(one)))
    }

    fn usual_in_full(&self) -> Signing {
        let others = self.ways.iter().filter(|way| !way.is_everywhere);
        let usual = match &self.usual {
            Some(usual) => self.combinations(usual),
            None if others.clone().count() == self.ways.len() => Vec::new(),
            None => others
                .map(|way| vec![way.authentication.name().to_owned()])
                .collect(),
        };
        everywhere::added(&self.ways, usual)
    }

    /// Translates scheme names into attribute names, in order of preference. Unsatisfiable requirements are dropped.
    fn combinations(&self, requirements: &[Vec<String>]) -> Signing {
        let mut found: BTreeMap<Vec<usize>, Vec<String>> = BTreeMap::new();
        for requirement in requirements {
            // A scheme with several ways makes as many alternatives.
            let mut several: Vec<Vec<usize>> = vec![Vec::new()];
            for scheme in requirement {
                if self.implicit.contains(scheme) {
                    continue;
                }
                let indexes: Vec<usize> = (0..self.ways.len())
                    .filter(|index| self.ways[*index].schemes.contains(scheme))
                    .collect();
                let longer = several.iter().flat_map(|before| {
                    indexes.iter().map(|index| {
                        let mut longer = before.clone();
                        longer.push(*index);
                        longer
                    })
                });
                several = longer.take(MAX_COMBINATIONS).collect();
            }
            for mut indexes in several.into_iter().filter(|indexes| !indexes.is_empty()) {
                indexes.sort_unstable();
                indexes.dedup();
                let names = indexes.iter();
                let names = names.map(|index| self.ways[*index].authentication.name().to_owned());
                found.insert(indexes.clone(), names.collect());
            }
        }
        found.into_values().collect()
    }
}

/// The most combinations for one requirement.
const MAX_COMBINATIONS: usize = 32;

fn most_common_requirement(api: &Api) -> Option<Vec<Vec<String>>> {
    let mut counts: BTreeMap<&Vec<Vec<String>>, usize> = BTreeMap::new();
    for operation in &api.operations {
        if let Some(own) = operation.security.as_ref().filter(|_| !operation.anonymous) {
            *counts.entry(own).or_default() += 1;
        }
    }
    counts.retain(|own, _| {
        !own.iter()
            .flatten()
            .any(|scheme| api.scheme_origins.contains_key(scheme))
    });
    let most_common = counts.into_iter().rev().max_by_key(|(_, count)| *count);
    most_common.map(|(security, _)| security.clone())
}
