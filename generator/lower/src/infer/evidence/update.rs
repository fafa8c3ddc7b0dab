//! Scores the unused operations that may update an object, mainly by how many of the create's fields they accept.

use super::address::{Address, Producer};
use super::family::{PathRelation, Relative};
use super::fields::{self, Names, Object};
use super::steps;
use super::values::Values;
use super::verb::Verb;
use crate::infer::score::{self, Scored};
use crate::infer::{self, line, wording};
use crate::lexicon::operations;
use crate::model::{Confidence, Doubt, Fact};
use crate::openapi::{Method, Operation};

/// The context for finding one object's update.
pub struct Search<'a> {
    pub producer: &'a Producer<'a>,
    pub address: &'a Address,
    /// The object in the read's response.
    pub shown: &'a Object,
}

impl Search<'_> {
    /// The candidates, best first.
    pub fn ranked(&self, relatives: &[Relative<'_>]) -> Vec<Scored> {
        let all = Vec::from_iter(relatives.iter().filter_map(|one| self.scored(one)));
        let most = all.iter().map(|(covered, _)| *covered).max();
        // Prefer the update that accepts most fields: changing any other field replaces the resource.
        score::ranked(all.into_iter().map(|(covered, one)| {
            one.with(
                Some(covered) < most,
                -7,
                "another operation accepts more fields",
            )
        }))
    }

    /// The number of the create's fields that the operation accepts, and its score; `None` if it is not an update.
    fn scored(&self, one: &Relative<'_>) -> Option<(usize, Scored)> {
        let (producer, operation) = (self.producer, one.operation);
        if !matches!(one.meaning.verb, Verb::Update | Verb::Upsert) {
            return None;
        }
        let values = Values::of(producer, operation)?;
        let names = values.names(producer, operation);
        let inputs = fields::inputs(producer.api, operation);
        let keys = inputs
            .iter()
            .filter(|one| one.is_scalar)
            .map(|one| one.name.as_str());
        let keys = Names::from_iter(keys.chain(names.iter()));
        let is_key = |name: &str| {
            let mut parameters = self.address.parameters.iter();
            parameters.any(|key| {
                Names::from_iter([name])
                    .scalar_key(key, &producer.noun)
                    .is_some()
            })
        };
        let names = Names::from_iter(
            names
                .iter()
                .filter(|name| !is_key(name) && !infer::is_mask(name)),
        );
        let covered = names.shared(&producer.taken.all);
        let is_named_update = one.meaning.states(Verb::Update);
        let is_update = match (&values, one.relation) {
            // A POST without any body is an action, such as an upgrade of the object's software.
            (Values::Undocumented, relation) => {
                is_named_update
                    && relation == PathRelation::Collection
                    && (operation.method != Method::Post || operation.request.is_some())
                    && fields::request(producer.create).is_some()
            }
            _ if values.is_bulk() => {
                is_named_update && covered > 0 && self.changes_only_listed(one, &values)
            }
            // One shared name may be chance, and a part with other fields is another object.
            (_, PathRelation::Part) => {
                let covered = names.shared(&producer.taken.own);
                let is_named = names.get(&one.meaning.route.noun()).is_some();
                let sets = match operation.method {
                    Method::Post => is_named_update || is_named && one.meaning.is_stated,
                    method => one.meaning.is_stated || method == Method::Patch,
                };
                sets && !wording::has_status(operation, "201")
                    && covered > 0
                    && (covered == names.len() || covered > 1 && covered * 2 > names.len())
            }
            // "Close the request" writes a field too, but is an action.
            _ => {
                covered > 0
                    || (is_named_update || operation.summary.is_empty())
                        && names.shared(&self.shown.all) > 0
            }
        };
        if !is_update || !steps::can_address(producer, self.address, operation, &keys) {
            return None;
        }
        let because = format!(
            "accepts {covered} of the create's {} fields",
            producer.taken.own.len()
        );
        let scored = steps::scored(Fact::UpdateByEvidence, one)
            .with(covered > 0, 1, &because)
            .with(values.is_bulk(), -2, "takes a list");
        Some((covered, scored))
    }

    /// Whether an update that takes a list changes only the listed objects, rather than replacing the whole collection.
    fn changes_only_listed(&self, one: &Relative<'_>, values: &Values) -> bool {
        let (api, noun) = (self.producer.api, &self.producer.noun);
        let (Values::Body { schema, .. }, Some(id)) = (values, self.address.parameters.last())
        else {
            return false;
        };
        let element = infer::flat(api, schema);
        let mut required = element.properties().iter().filter(|one| one.required);
        // Elements that may lack what a new object needs cannot replace the collection.
        let inputs = fields::inputs(api, self.producer.create);
        let mut needed = inputs
            .iter()
            .filter(|one| one.is_required && !one.is_in_query);
        let is_partial = needed
            .any(|one| element.property(&one.name).is_none_or(|own| !own.required))
            && Names::of(api, schema) != self.shown.own;
        let text =
            format!("{} {}", one.operation.summary, one.operation.description).to_lowercase();
        one.relation == PathRelation::Collection
            && is_partial
            && required.any(|one| fields::is_same_key(&one.name, id, noun))
            && !operations::REPLACING_STEMS
                .iter()
                .any(|stem| text.contains(stem))
    }
}

/// The doubt about the chosen update, if its request is undocumented or takes a list.
pub fn doubt(producer: &Producer<'_>, update: &Operation) -> Option<Doubt> {
    let (rule, because) = match Values::of(producer, update)? {
        Values::Undocumented => (
            "update.assumed",
            "has no request schema, so that of the create is assumed",
        ),
        values if values.is_bulk() => (
            "update.bulk",
            "takes a list, and is assumed to leave other objects alone",
        ),
        _ => return None,
    };
    Some(Doubt {
        rule: rule.to_owned(),
        because: format!("`{}` {because}", update.call()),
        confidence: Confidence::Medium,
        alternatives: vec![line("update", &update.call()), "skip: [update]".to_owned()],
    })
}
