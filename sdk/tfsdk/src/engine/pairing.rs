//! Matches configured elements to prior ones in lists and sets of objects, so that an element keeps its computed values
//! in the plan.
//!
//! Elements match if they are equal, then if they are semantically equal, then if their key attributes (`keyed_by`) are
//! equal. Each configured element becomes a template, in which the computed attributes that it omits match anything.
//! The functions return, for each element, the index of its match.

use super::canonical;
use crate::Value;
use crate::schema::Text;
use crate::schema::members::Members;
use crate::value::correlate::{Order, Pairs};
use std::collections::HashMap;

/// Matches the configured elements of a set to prior ones, as many as possible. If all matches are semantically equal,
/// as after an apply, the plan equals the prior state whichever pairs are chosen.
pub(super) fn of_set(
    members: Members<'_>,
    keys: &[Text],
    config: &[Value],
    prior: &[Value],
) -> Vec<Option<usize>> {
    let mut pairs = Pairs::new(config.len(), prior.len());
    let comparisons = Comparisons::new(members, keys, config, prior);
    for (templates, candidates) in comparisons.all() {
        pairs.by_value(templates, candidates);
    }
    comparisons.unpair_uncertain(members, keys, config, Order::Irrelevant, &mut pairs);
    pairs.into_found()
}

/// Matches the configured elements of a list to prior ones. Prefers an equal element at the same position, then one at
/// any position, then one with the same keys.
pub(super) fn of_list(
    members: Members<'_>,
    keys: &[Text],
    config: &[Value],
    prior: &[Value],
) -> Vec<Option<usize>> {
    let mut pairs = Pairs::new(config.len(), prior.len());
    let comparisons = Comparisons::new(members, keys, config, prior);
    // If `[{size = 0}, {}]` becomes `[{}]`, the first element has gone, although it fits too if `size` is computed.
    if config.len() < prior.len() {
        let known = |element: &Value| element.is_wholly_known().then(|| element.clone());
        let exact = Vec::from_iter(config.iter().map(known));
        pairs.by_position(&exact, prior);
        pairs.by_value(&exact, prior);
    }
    for (templates, candidates) in comparisons.by_equality() {
        pairs.by_position(templates, candidates);
    }
    for (templates, candidates) in comparisons.by_equality() {
        pairs.by_value(templates, candidates);
    }
    if let Some((templates, candidates)) = &comparisons.keys {
        pairs.by_position(templates, candidates);
        pairs.by_value(templates, candidates);
    }
    let order = if keys.is_empty() {
        Order::BreaksTies
    } else {
        Order::Irrelevant
    };
    comparisons.unpair_uncertain(members, keys, config, order, &mut pairs);
    pairs.into_found()
}

/// The pairs of [`of_list`], completed by position: in a list without keys whose length is unchanged, an unmatched
/// element is paired with the unused prior one at its position. Such a pair shows what changes there; it may be two
/// different objects, so it must not share computed values.
pub(super) fn or_by_position(
    pairs: &[Option<usize>],
    keys: &[Text],
    prior: &[Value],
) -> Vec<Option<usize>> {
    if !keys.is_empty() || pairs.len() != prior.len() {
        return pairs.to_vec();
    }
    let mut is_free = vec![true; prior.len()];
    for position in pairs.iter().flatten() {
        is_free[*position] = false;
    }
    let completed = pairs.iter().enumerate();
    let completed = completed.map(|(own, pair)| pair.or(is_free[own].then_some(own)));
    completed.collect()
}

/// The `prior` elements that are in none of the `pairs`.
pub(super) fn unpaired<'a>(pairs: &[Option<usize>], prior: &'a [Value]) -> Vec<&'a Value> {
    let mut free: Vec<_> = prior.iter().map(Some).collect();
    for position in pairs.iter().flatten() {
        free[*position] = None;
    }
    free.into_iter().flatten().collect()
}

/// Matches each element to the one of `others` with the same keys. Both lists are wholly known.
pub(super) fn by_keys(
    members: Members<'_>,
    keys: &[Text],
    elements: &[Value],
    others: &[Value],
) -> Vec<Option<usize>> {
    let mut pairs = Pairs::new(elements.len(), others.len());
    let (templates, candidates) = keyed(members, keys, elements, others);
    pairs.by_position(&templates, &candidates);
    pairs.by_value(&templates, &candidates);
    pairs.into_found()
}

/// Matches the configured elements of a set to the planned ones. Computed and unknown values match anything.
pub(super) fn of_planned(
    members: Members<'_>,
    keys: &[Text],
    config: &[Value],
    planned: &[Value],
) -> Vec<Option<usize>> {
    let mut pairs = Pairs::new(config.len(), planned.len());
    let open = |element: &Value| Some(canonical::with_omitted_unknown(members, element));
    let comparisons = Comparisons::of(
        config.iter().map(open).collect(),
        members,
        keys,
        config,
        planned,
    );
    for (templates, candidates) in comparisons.all() {
        pairs.by_value(templates, candidates);
    }
    pairs.into_found()
}

/// The templates and the candidates of one comparison.
type Comparison = (Vec<Option<Value>>, Vec<Value>);

/// The configured elements (templates) and the prior ones (candidates) in each form that is compared: as they are,
/// canonical, and reduced to their keys.
struct Comparisons<'a> {
    templates: Vec<Option<Value>>,
    prior: &'a [Value],
    canonical: Option<Comparison>,
    keys: Option<Comparison>,
}

impl<'a> Comparisons<'a> {
    fn new(members: Members<'_>, keys: &[Text], config: &[Value], prior: &'a [Value]) -> Self {
        let template = |element: &Value| canonical::template(members, element);
        let templates = config.iter().map(template).collect();
        Self::of(templates, members, keys, config, prior)
    }

    fn of(
        templates: Vec<Option<Value>>,
        members: Members<'_>,
        keys: &[Text],
        config: &[Value],
        prior: &'a [Value],
    ) -> Self {
        let keys = (!keys.is_empty()).then(|| keyed(members, keys, config, prior));
        let canonical = canonical::has_equality(members).then(|| {
            let canonical = |value: &Value| canonical::object(members, value);
            let templates = templates.iter().map(|t| t.as_ref().map(canonical));
            (templates.collect(), prior.iter().map(canonical).collect())
        });
        Self {
            templates,
            prior,
            canonical,
            keys,
        }
    }

    /// Unmatches a prior element if it may belong to a configured element that is not yet known, and its present match
    /// would take computed values from it. Otherwise those planned values would change during apply (plan rule 7).
    ///
    /// An unknown key is taken to differ from the others, so that adding an element leaves their ids in the plan.
    fn unpair_uncertain(
        &self,
        members: Members<'_>,
        keys: &[Text],
        config: &[Value],
        order: Order,
        pairs: &mut Pairs,
    ) {
        let not_known = |element: &Value| {
            let open = !element.is_wholly_known() && !canonical::has_unknown_key(keys, element);
            open.then(|| {
                canonical::object(members, &canonical::with_omitted_unknown(members, element))
            })
        };
        let open: Vec<_> = config.iter().map(not_known).collect();
        if open.iter().all(Option::is_none) {
            return;
        }
        let choices = config.iter();
        let choices: Vec<_> = choices
            .map(|element| canonical::omitted_shape(members, element))
            .collect();
        let mut comparisons: Vec<_> = self.keys.iter().map(borrowed).collect();
        comparisons.extend(self.by_equality().last());
        pairs.unpair_uncertain(&open, &choices, order, &comparisons);
    }

    /// The comparisons by exact value and by semantic equality.
    fn by_equality(&self) -> impl Iterator<Item = (&[Option<Value>], &[Value])> {
        let canonical = self.canonical.iter().map(borrowed);
        std::iter::once((self.templates.as_slice(), self.prior)).chain(canonical)
    }

    fn all(&self) -> impl Iterator<Item = (&[Option<Value>], &[Value])> {
        self.by_equality().chain(self.keys.iter().map(borrowed))
    }
}

fn borrowed((templates, candidates): &Comparison) -> (&[Option<Value>], &[Value]) {
    (templates, candidates)
}

/// Reduces the elements to their keys. An element without keys matches nothing. Nor do elements with duplicate keys
/// while one of them is not wholly known, since that one may turn out to be the equal one.
fn keyed(members: Members<'_>, keys: &[Text], config: &[Value], prior: &[Value]) -> Comparison {
    let key = |value: &Value| canonical::key(members, keys, value);
    let candidates = prior.iter().map(|element| key(element).unwrap_or_default());
    let mut templates: Vec<_> = config.iter().map(key).collect();
    if !config.iter().all(Value::is_wholly_known) {
        let mut seen = HashMap::new();
        for (template, element) in templates.iter().zip(config) {
            let Some(template) = template else { continue };
            let duplicates = seen.entry(template.clone()).or_insert((0, true));
            *duplicates = (duplicates.0 + 1, duplicates.1 && element.is_wholly_known());
        }
        for template in &mut templates {
            template.take_if(|key| {
                seen.get(key)
                    .is_some_and(|duplicates| duplicates.0 > 1 && !duplicates.1)
            });
        }
    }
    (templates, candidates.collect())
}
