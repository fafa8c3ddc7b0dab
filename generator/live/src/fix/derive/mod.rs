//! Derives mapping entries from a [`Table`], the raw responses that the live test's experiment recorded for one
//! resource. Nothing here sends a request.
//!
//! Each rule returns a [`Need`] for every observation that the model does not explain, such as an envelope that it
//! lacks. An entry is kept only if the model that is rebuilt with it no longer has that need. It is still only a
//! candidate, which `repair` tries on the server. Logs of format 1 are replayed by these rules, so they must stay.

mod absence;
mod address;
mod argument_status;
mod clearing;
mod counters;
mod declaration;
mod find;
mod location;
mod optional;
mod optional_argument;
mod overlay;
mod plain_word;
mod refresh;
mod selection;
mod side_effects;
mod similar;
mod spelling;
#[cfg(test)]
mod tests;
mod time;
mod update;
mod values;
mod waits;

pub use crate::plan::is_stated;
pub use argument_status::{ArgumentStatus, statuses};
pub use clearing::{free_form_clearings, is_unremovable, removal_lines};
pub use counters::counters;
pub use declaration::declaration;
pub use find::{distinguishing_arguments, with_full_find};
pub use location::relocations;
pub use optional::why_not_optional;
pub use refresh::{note_on_refresh, refresh};
pub use selection::selection;
pub use side_effects::unchanged_outputs;
pub use time::pins_time;
pub use update::{doubtful_replacements, with_full_template};
pub use values::setting;

use crate::draft::ACTIONS;
use crate::plan::TestPlan;
use crate::table::Table;
use crate::table::trace::Tracer;
use gen_lower::report::Analysis;
use gen_model::model::{Attribute, Resource};
use gen_search::tree::{self, Steps};
use serde_json::Value as Json;
use std::rc::Rc;
use tfsdk_rest::observe::Reading;

type Rule = fn(&Facts) -> Vec<Need>;

/// The rules for envelopes, the id and absence, which `gen-search` finds too. After a search they give only
/// alternatives, for a check that still fails.
const STRUCTURE: [&[Rule]; 2] = [
    &[address::envelopes, address::wraps, address::documented_wrap],
    &[
        address::id,
        absence::gone,
        absence::soft_delete,
        absence::deletion_flag,
    ],
];

/// Groups of rules. Each group sees the model with the entries of the earlier ones.
const STAGES: [&[Rule]; 5] = [
    &[
        |facts| unless_searched(facts, STRUCTURE[0]),
        update::dialect,
        update::operations,
        update::put,
        address::list,
    ],
    &[
        // Again, because an envelope of the resource reaches its list too.
        address::list,
        waits::waits,
        waits::lag,
        |facts| unless_searched(facts, STRUCTURE[1]),
        location::server_members,
    ],
    &[location::locations, spelling::wire_forms],
    &[
        spelling::types,
        spelling::spellings,
        update::replacements,
        update::requirements,
        values::arguments,
        side_effects::volatile_attributes,
        side_effects::derived_secrets,
    ],
    &[similar::accepting_lines],
];

/// Stages are repeated, because an entry for one attribute may disable a convention that the others relied on.
const ORDER: [usize; 12] = [0, 0, 1, 1, 2, 2, 3, 3, 2, 2, 3, 4];

/// Runs `rules`, unless a search has already found the resource's structure.
fn unless_searched(facts: &Facts, rules: &[Rule]) -> Vec<Need> {
    let rules = rules.iter().filter(|_| !facts.table.is_searched);
    rules.flat_map(|rule| rule(facts)).collect()
}

/// Mapping entries of one resource that belong together.
#[derive(Clone, Debug, PartialEq)]
pub struct Fix {
    /// Keys below the resource, and the value.
    pub entries: Vec<(Vec<String>, Json)>,
    pub evidence: String,
}

impl Fix {
    pub fn new(keys: &[&str], value: impl Into<Json>, evidence: &str) -> Self {
        let empty = Self {
            entries: Vec::new(),
            evidence: evidence.to_owned(),
        };
        empty.and(keys, value)
    }

    pub fn attribute(path: &str, key: &str, value: impl Into<Json>, evidence: &str) -> Self {
        Self::new(&["attributes", path, key], value, evidence)
    }

    pub fn observed_default(path: &str, value: &Json) -> Self {
        Self::attribute(
            path,
            "default",
            value.clone(),
            &format!("a new object has {value}"),
        )
    }

    /// The value that it gives a key such as `clear` or `body`.
    pub fn value_of(&self, key: &str) -> Option<&Json> {
        let mut entries = self.entries.iter();
        let (_, value) = entries.find(|(keys, _)| keys.last().is_some_and(|last| last == key))?;
        Some(value)
    }

    pub fn sets(&self, key: &str, value: &str) -> bool {
        self.value_of(key).is_some_and(|own| own == value)
    }

    /// Whether a plan then no longer shows that somebody has changed the unconfigured argument.
    pub fn hides_drift(&self) -> bool {
        self.sets("clear", "reset") || self.sets("default", "server")
    }

    /// Whether it only names the value that a removal sends: null, an empty one or a constant default.
    pub fn states_removal(&self) -> bool {
        let is_constant = self
            .value_of("default")
            .is_some_and(|value| value != "server" && !value.is_object() && !value.is_null());
        let is_cleared = self.sets("clear", "send_null") || self.sets("clear", "send_empty");
        self.entries.len() == 1 && (is_constant || is_cleared)
    }

    pub fn and(mut self, keys: &[&str], value: impl Into<Json>) -> Self {
        self.entries.push((tree::steps(keys), value.into()));
        self
    }

    /// Whether the fix cannot affect another resource. An overlay can, through a shared schema, and so can an entry
    /// that takes an operation away from that resource.
    pub fn is_local(&self) -> bool {
        self.entries.iter().all(|(keys, value)| match &keys[..] {
            [section, ..] if section == "attributes" => true,
            [_] if value.as_str().is_some_and(|call| call.contains(" /")) => false,
            _ => {
                value.get("call").is_none()
                    && !keys
                        .iter()
                        .any(|key| [ACTIONS[0], "then", "call", "list"].contains(&key.as_str()))
            }
        })
    }

    /// Whether both set the same key, or both decide how the same attribute is cleared.
    pub fn overlaps(&self, other: &Self) -> bool {
        let is_removal =
            |keys: &[String]| keys.len() == 3 && values::CLEARING_KEYS.contains(&keys[2].as_str());
        let pairs = self
            .entries
            .iter()
            .flat_map(|(own, _)| other.entries.iter().map(move |(keys, _)| (own, keys)));
        let mut pairs = pairs.filter(|(own, _)| own.last().is_some_and(|key| key != "-"));
        pairs.any(|(own, keys)| {
            own == keys || is_removal(own) && is_removal(keys) && own[..2] == keys[..2]
        })
    }

    /// Whether it only specifies how to find or delete the object, and so changes nothing for a single argument.
    pub fn is_about_finding(&self) -> bool {
        let all = ["id", "find", "list", "gone", "soft_delete", "delete"];
        let mut keys = self
            .entries
            .iter()
            .filter_map(|(keys, _)| keys.first().zip(keys.last()));
        keys.any(|(first, last)| {
            all.contains(&first.as_str()) || ["gone", "unwrap"].contains(&last.as_str())
        })
    }

    pub fn forces_replacement(&self) -> bool {
        let mut all = self.entries.iter();
        all.any(|(keys, value)| {
            keys.last().is_some_and(|key| key == "replace") && *value != false
                || *keys == ["update", "body"] && value.is_array()
        })
    }

    /// The attribute that it is about; `None` for the whole object.
    pub fn attribute_path(&self) -> Option<&str> {
        match &self.entries.first()?.0[..] {
            [section, path, ..] if section == "attributes" => Some(path),
            _ => None,
        }
    }
}

/// One observation that the model does not explain, as the alternative entries that would explain it, shortest first.
struct Need(Vec<Fix>);

impl From<Fix> for Need {
    fn from(fix: Fix) -> Self {
        Self(vec![fix])
    }
}

impl Need {
    fn has_same_subject(&self, other: &Self) -> bool {
        let subject = |need: &Self| {
            let (keys, value) = need.0.first()?.entries.first()?;
            Some((keys.clone(), (*keys == ACTIONS).then(|| value.clone())))
        };
        subject(self) == subject(other)
    }
}

/// Why no model can be built with some entries.
#[derive(Clone, Copy, PartialEq)]
pub enum Refusal {
    /// The user's mapping has one of the keys, or cannot be edited there.
    Taken,
    Invalid,
}

/// Rebuilds the model for [`derive`].
pub trait Drafts {
    /// Analyses the document with these further entries for the resource.
    fn analyse(&self, fixes: &[Fix]) -> Result<Analysis, Refusal>;
    fn test_plan(&self, analysis: &Analysis) -> Option<TestPlan>;
}

pub struct Derived {
    pub fixes: Vec<Fix>,
    /// Entries that only the user can add.
    pub refused: Vec<Fix>,
    /// Other entries that would explain the same observations.
    pub alternatives: Vec<Fix>,
    /// The analysis that includes `fixes`.
    pub analysis: Rc<Analysis>,
}

/// Derives the mapping entries for `table`: runs the stages in [`ORDER`], and rebuilds the model after each. A stage is
/// skipped if no entry was added since it last ran.
pub fn derive(table: &Table, analysis: Rc<Analysis>, drafts: &dyn Drafts) -> Derived {
    let mut derived = Derived {
        fixes: Vec::new(),
        refused: Vec::new(),
        alternatives: Vec::new(),
        analysis,
    };
    let mut tried: [Vec<Need>; STAGES.len()] = Default::default();
    let mut fix_counts = [None; STAGES.len()];
    for at in ORDER {
        if fix_counts[at].replace(derived.fixes.len()) == Some(derived.fixes.len()) {
            continue;
        }
        let stage = Stage {
            table,
            rules: STAGES[at],
            drafts,
        };
        let mut needs = stage.needs(&derived.analysis);
        needs.retain(|need| !tried[at].iter().any(|one| one.has_same_subject(need)));
        stage.satisfy(&needs, &mut derived);
        tried[at].extend(needs);
    }
    let mut needs = Vec::from_iter(tried.into_iter().flatten());
    if let Some(test_plan) = drafts.test_plan(&derived.analysis) {
        let facts = Facts::new(table, &derived.analysis, &test_plan);
        let structure = STRUCTURE.concat().into_iter().filter(|_| table.is_searched);
        needs.extend(structure.flat_map(|rule| rule(&facts)));
        derived
            .refused
            .extend(update::put_for_patch(&facts).filter(|_| table.has_children));
    }
    let all = needs.into_iter().flat_map(|need| need.0);
    derived.alternatives = all.filter(|fix| !derived.fixes.contains(fix)).collect();
    derived
}

struct Stage<'a> {
    table: &'a Table,
    rules: &'a [Rule],
    drafts: &'a dyn Drafts,
}

impl Stage<'_> {
    fn needs(&self, analysis: &Analysis) -> Vec<Need> {
        let Some(test_plan) = self.drafts.test_plan(analysis) else {
            return Vec::new();
        };
        let facts = Facts::new(self.table, analysis, &test_plan);
        let all = self.rules.iter().flat_map(|rule| rule(&facts));
        all.filter(|need| !need.0.is_empty()).collect()
    }

    /// Adds to `derived` an entry for each need. Building a model is slow, so all are tried at once, then in halves.
    fn satisfy(&self, needs: &[Need], derived: &mut Derived) {
        match needs {
            [] => {}
            [need] => {
                for fix in &need.0 {
                    match self.try_fixes(needs, vec![fix.clone()], derived) {
                        Ok(()) => return,
                        Err(Refusal::Taken) => return derived.refused.push(fix.clone()),
                        Err(Refusal::Invalid) => {}
                    }
                }
            }
            _ => {
                let shortest = needs.iter().map(|need| need.0[0].clone()).collect();
                if self.try_fixes(needs, shortest, derived).is_err() {
                    let (first, second) = needs.split_at(needs.len() / 2);
                    self.satisfy(first, derived);
                    self.satisfy(second, derived);
                }
            }
        }
    }

    /// Before mapping version 4, `from` without `to` can make an argument read-only, which would meet any need.
    fn loses_argument(&self, fixes: &[Fix], analysis: &Analysis) -> bool {
        let entries = fixes.iter().flat_map(|fix| &fix.entries);
        let mut moved = entries.filter_map(|(keys, _)| match &keys[..] {
            [section, path, key] if section == "attributes" && key == "from" => Some(path),
            _ => None,
        });
        let test_plan = std::cell::LazyCell::new(|| self.drafts.test_plan(analysis));
        moved.any(|path| {
            let attribute = test_plan
                .as_ref()
                .and_then(|test_plan| test_plan.attribute(path));
            !attribute.is_some_and(crate::plan::is_argument)
        })
    }

    /// Adds `fixes` to `derived` if the model that is built with them has none of `needs`.
    fn try_fixes(
        &self,
        needs: &[Need],
        fixes: Vec<Fix>,
        derived: &mut Derived,
    ) -> Result<(), Refusal> {
        let fixes = [derived.fixes.clone(), fixes].concat();
        let analysis = self.drafts.analyse(&fixes)?;
        if self.loses_argument(&fixes, &analysis) {
            return Err(Refusal::Invalid);
        }
        let left = self.needs(&analysis);
        if left
            .iter()
            .any(|one| needs.iter().any(|need| need.has_same_subject(one)))
        {
            return Err(Refusal::Invalid);
        }
        (derived.fixes, derived.analysis) = (fixes, Rc::new(analysis));
        Ok(())
    }
}

/// The input of a rule: the recorded responses, and one model to compare them with.
struct Facts<'a> {
    table: &'a Table,
    analysis: &'a Analysis,
    test_plan: &'a TestPlan,
    resource: &'a Resource,
}

impl<'a> Facts<'a> {
    fn new(table: &'a Table, analysis: &'a Analysis, test_plan: &'a TestPlan) -> Self {
        Self {
            table,
            analysis,
            test_plan,
            resource: &test_plan.resource,
        }
    }

    fn config(&self) -> &'a Json {
        self.table.first_config()
    }

    fn attribute(&self, path: &str) -> Option<&'a Attribute> {
        self.test_plan.attribute(path)
    }

    fn tracer(&self, path: &str, value: &'a Json) -> Tracer<'a> {
        Tracer::new(self.test_plan, path, value, &self.table.token)
    }

    fn object<'b>(&self, read: &'b Json) -> &'b Json {
        read.pointer(&self.test_plan.envelope())
            .unwrap_or(&Json::Null)
    }

    /// Strips the read's envelope from the start of `keys`; `None` if they are not inside it.
    fn without_envelope(&self, keys: &[String]) -> Option<Steps> {
        let envelope = self.test_plan.envelope();
        let envelope = envelope.strip_prefix("/0").unwrap_or(&envelope);
        let depth = envelope.matches('/').count();
        (tree::pointer(keys.get(..depth)?) == envelope && keys.len() > depth)
            .then(|| keys[depth..].to_vec())
    }

    fn reading(&self, object: &Json) -> Reading {
        self.test_plan.codec().read(&object.to_string())
    }

    /// The attribute values that the provider decodes from a read response.
    fn decoded(&self, read: &Json) -> Json {
        self.test_plan.decoded(self.object(read))
    }
}
