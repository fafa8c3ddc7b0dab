//! Checks whether what the smallest create has shown also holds with other values of the other arguments. A `port` may
//! be 80, or be required, only while the `protocol` is `http`.

use super::Experiment;
use crate::body;
use crate::fix::derive;
use crate::plan::{choices, conflicting_attributes};
use crate::table::blame::named_arguments;
use gen_model::model::{Kind, Presence};
use serde_json::Value as Json;

/// Each default costs an object.
const MOST_DEFAULTS: usize = 6;
/// Each variant costs a rejected request.
const MOST_VARIANTS: usize = 8;

impl Experiment<'_> {
    /// The optional arguments that the server has required in any create of this run, also that of a parent.
    pub(super) fn demanded_arguments(&self) -> Vec<String> {
        let mut demands = self.context.adjustments(&self.test_plan.type_name).demands;
        demands
            .retain(|path, demand| demand.is_outright && !demand.sent_null && !path.contains('.'));
        demands.into_keys().collect()
    }

    /// Fills `self.table.demanded_by_variants`, by creates that lack the demanded arguments.
    pub(super) async fn check_demands_of_variants(&mut self) -> Option<()> {
        let mut demanded = self.table.demanded.clone();
        demanded.first()?;
        for variant in self.other_variants()? {
            let mut values = Vec::from_iter(demanded.iter().map(|path| (path.clone(), Json::Null)));
            values.push(variant);
            let rejected = match self.create_another(&values).await {
                Ok(object) => {
                    self.discard(&object).await;
                    return None;
                }
                Err(rejected) => rejected.filter(|response| response.status < 500)?,
            };
            let named = named_arguments(self.test_plan, &rejected.body);
            demanded.retain(|path| named.iter().any(|(name, _)| *name == path));
            demanded.first()?;
        }
        self.table.demanded_by_variants = demanded;
        Some(())
    }

    /// Other values of each required enumeration. `None` if the resource has variants that the test cannot create.
    fn other_variants(&self) -> Option<Vec<(String, Json)>> {
        let attributes = &self.test_plan.resource.attributes;
        let mut variants = Vec::new();
        for (name, attribute) in attributes {
            if !conflicting_attributes(attributes, name).is_empty() {
                return None;
            }
            let members = choices(attribute).unwrap_or_default();
            if attribute.presence != Presence::Required || members.len() < 2 {
                continue;
            }
            let probe = self
                .fixture
                .test_values(&self.subject.instance.marker, name)?;
            let first = &self.table.first_config()[name];
            let mut values = if probe.is_given || !first.is_string() {
                probe.values
            } else {
                Vec::from_iter(members.iter().map(|member| Json::from(member.as_str())))
            };
            values.retain(|value| value != first && !self.test_plan.marks_deletion(name, value));
            values.first()?;
            values.truncate(MOST_VARIANTS);
            variants.extend(values.into_iter().map(|value| (name.clone(), value)));
        }
        Some(variants)
    }

    /// Fills `self.table.follows_others`. The defaults that the provider needs share one object. One that would only take
    /// the place of a reset gets its own, in which those differ too.
    pub(super) async fn check_defaults(&mut self) {
        let analysis = self.fixture.analysis;
        let (mut needed, mut preferable) = (Vec::new(), Vec::new());
        for fix in derive::removal_lines(&self.table, analysis, self.test_plan) {
            if let Some(path) = fix.attribute_path()
                && !self.test_plan.replaces(path)
                && let Some(initial) = derive::setting(&self.table, analysis, self.test_plan, path)
            {
                if fix.hides_drift() {
                    preferable.push((path.to_owned(), initial));
                } else if fix.value_of("default").is_some() && !body::is_blank(&initial) {
                    needed.push((path.to_owned(), initial));
                }
            }
        }
        if !needed.is_empty() {
            self.compare_defaults(needed).await;
        }
        preferable.retain(|(path, _)| !self.may_follow_untried_argument(path));
        for default in preferable.into_iter().take(MOST_DEFAULTS) {
            self.compare_defaults(vec![default]).await;
        }
    }

    /// Whether the value has parts, which a server often builds from another argument, and some argument has had no
    /// second value. Weights by label are `{}` only until there are labels.
    fn may_follow_untried_argument(&self, path: &str) -> bool {
        let has_parts = self.test_plan.attribute(path).is_some_and(|attribute| {
            matches!(
                attribute.kind,
                Kind::Json | Kind::Dynamic | Kind::List(_) | Kind::Set(_)
            )
        });
        let is_untried = |row: &String| !body::is_related(row, path) && !self.has_varied(row);
        has_parts && self.test_plan.rows().iter().any(is_untried)
    }

    /// Whether the server has accepted two values of the argument. A key differs in each object or names its parent.
    fn has_varied(&self, row: &str) -> bool {
        let is_unique =
            body::mentions(body::get(self.table.first_config(), row), &self.table.token);
        let is_updated = self.table.arguments.iter().any(|(path, argument)| {
            body::is_related(path, row)
                && argument.update.iter().any(|write| write.reads().is_some())
        });
        is_unique || is_updated || self.test_plan.is_key(row)
    }

    /// Creates an object with other values for all arguments but `defaults`, and records whether those have stayed.
    async fn compare_defaults(&mut self, defaults: Vec<(String, Json)>) {
        let mut others = self.accepted_settings();
        others.retain(|(other, _)| {
            defaults
                .iter()
                .all(|(path, _)| !body::is_related(other, path))
        });
        let mut state = None;
        if !others.is_empty() {
            let Ok(object) = self.create_another(&others).await else {
                return;
            };
            state = Some(
                self.requests
                    .decoded(&Json::Null, &object.read, &self.table.token),
            );
            self.discard(&object).await;
        }
        for (path, initial) in defaults {
            let value = state
                .as_ref()
                .map_or(&initial, |state| body::get(state, &path));
            if !value.is_null() {
                self.table
                    .follows_others
                    .insert(path.clone(), *value != initial);
            }
        }
    }

    /// The samples that no update has rejected. Made-up strings are left out, since each object has its own.
    fn accepted_settings(&self) -> Vec<(String, Json)> {
        let mut settings = Vec::new();
        for (path, argument) in &self.table.arguments {
            let is_accepted = argument
                .update
                .iter()
                .all(|write| write.rejection().is_none());
            let is_made_up = body::mentions(&argument.value, &self.table.token);
            if is_accepted
                && !is_made_up
                && argument.companions.is_empty()
                && !self.fixture.is_withheld(path)
            {
                settings.push((path.clone(), argument.value.clone()));
            }
        }
        settings
    }
}
