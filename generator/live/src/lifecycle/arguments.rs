//! Trying the arguments in turn, and accounting for those that nothing has verified.

use super::Lifecycle;
use crate::body::{self, Stored};
use crate::derive::Standing;
use crate::outcome::{Cause, Failure, Step};
use crate::plan::{Probe, Quotas, arguments, candidates};
use gen_model::model::{Body, Kind, Sent};
use serde_json::Value as Json;

/// A method that returns `bool` says whether a sound object is left for the following steps.
impl Lifecycle<'_> {
    pub(super) async fn change_arguments(&mut self) -> bool {
        let mut quotas = Quotas::default();
        let is_marked =
            body::mentions(&self.subject.config, &self.subject.marker) && self.can_renew();
        for path in candidates(self.recipe) {
            // A removal may have taken the marker, which the object of a replacement needs.
            let replaces = self.recipe.attribute(&path).is_some_and(|one| one.replaces);
            if replaces
                && is_marked
                && !body::mentions(&self.subject.config, &self.subject.marker)
                && !self.renew().await
            {
                return false;
            }
            // The values contain the marker, which changes when the object is renewed.
            let probe =
                self.bench
                    .with_sampler(self.recipe, &self.subject.marker, false, |sampler| {
                        sampler.probe(&path)
                    });
            let Some(probe) =
                probe.filter(|probe| self.is_wanted(probe, &quotas) && !self.is_over())
            else {
                continue;
            };
            if !self.exercise(&probe).await && !self.renew().await {
                return false;
            }
            let outcome = &self.outcome;
            quotas.count(
                &probe,
                outcome.has_passed(Step::Update, &path) || outcome.has_failed(Step::Update, &path),
            );
        }
        // If the server accepts no change at all, the values are hardly to blame.
        let has_tested = self.has_updated
            || self
                .outcome
                .failures()
                .any(|(step, ..)| step == Step::Update);
        if let Some((path, failure)) = self.rejection.take().filter(|_| !has_tested) {
            self.record(Step::Update, &path, Err(failure.of(&path)));
        }
        for (step, reason) in [
            (
                Step::Update,
                "no argument could be changed; give one under `update` in the `--overrides` file",
            ),
            (Step::Drift, "no returned argument has a second value"),
            (Step::Remove, "no optional argument could be set"),
        ] {
            self.outcome.not_applicable(step, reason);
        }
        !self.is_over()
    }

    /// The experiment has tried every argument, so the provider tries a few of each kind, and all that are in doubt.
    fn is_wanted(&self, probe: &Probe, quotas: &Quotas) -> bool {
        let is_mapped = self
            .recipe
            .attribute(&probe.path)
            .is_some_and(|one| one.is_mapped());
        match self.standings.get(&probe.path) {
            Some(Standing::Suspect) => true,
            Some(Standing::Unusable(_)) if !probe.is_given && !probe.is_text() => false,
            standing => {
                self.context.options.every_attribute
                    || quotas.allow(probe)
                    || is_mapped && standing.is_some()
            }
        }
    }

    /// Sets the argument, imports it, changes it outside Terraform, and removes it.
    async fn exercise(&mut self, probe: &Probe) -> bool {
        let path = probe.path.as_str();
        let configured = body::get(&self.subject.config, path).clone();
        let initial = self.read_argument(path, &configured).await;
        if let Some(value) = &probe.new_value(&configured, initial.value(), &self.subject.marker)
            && self.can_change(path)
            && self.applies(Step::Update)
        {
            if let Err(failure) = self.change(path, value).await {
                let is_guess = !probe.is_given
                    && (!probe.is_text() || failure.cause == Cause::InvalidConfiguration);
                return self
                    .judge(Step::Update, path, &configured, failure.of(path), is_guess)
                    .await;
            }
            self.outcome.record(Step::Update, path, Ok(()));
            self.import().await;
            let earlier = Some(&configured).filter(|one| !one.is_null());
            let others = probe
                .values
                .iter()
                .map(|other| probe.beside(other, initial.value()));
            let other = earlier
                .cloned()
                .into_iter()
                .chain(others)
                .find(|other| other != value);
            if let Some(other) = &other
                && !self.drift(path, other).await
            {
                return false;
            }
        }
        let before = if configured.is_null() {
            initial
        } else {
            Stored::Absent
        };
        self.remove(probe, before).await
    }

    /// Records a failed change, or only notes it if a made-up value that the experiment has not confirmed may be to blame.
    pub(super) async fn judge(
        &mut self,
        step: Step,
        path: &str,
        configured: &Json,
        failure: Box<Failure>,
        is_guess: bool,
    ) -> bool {
        let is_confirmed = matches!(
            self.standings.get(path),
            Some(Standing::Verified | Standing::Suspect)
        );
        let is_ignored = failure.cause == Cause::NotStored
            || failure.cause == Cause::ProviderWarning && failure.attribute == path;
        let is_doubtful = is_guess && !is_confirmed && (is_ignored || self.is_disliked(&failure));
        let is_untried = match failure.cause {
            Cause::Parent => true,
            cause => is_guess && cause == Cause::InvalidConfiguration,
        };
        if !is_doubtful && !is_untried {
            return self.record(step, path, Err(failure));
        }
        let is_in_place = self.recipe.attribute(path).is_some_and(|one| !one.replaces);
        if failure.cause == Cause::ProviderError && is_in_place && self.rejection.is_none() {
            let traffic = self.context.server.traffic();
            self.rejection = Some((
                path.to_owned(),
                Box::new(Failure {
                    traffic,
                    ..*failure.clone()
                }),
            ));
        }
        let reason = format!("its sample was not accepted: {}", failure.message);
        self.standings
            .insert(path.to_owned(), Standing::Unusable(reason));
        body::set(&mut self.subject.config, path, configured.clone());
        !is_ignored && self.expect_stable("").await.is_ok()
    }

    /// Whether the server or its task refused the value as such.
    fn is_disliked(&self, failure: &Failure) -> bool {
        let traffic = self.context.server.traffic();
        let write = traffic.iter().rfind(|one| one.is_write());
        let is_refused = write.is_some_and(|one| {
            matches!(one.status, 202 | 400 | 402..=404 | 409 | 422 | 500)
                && !body::says_immutable(&one.body)
        });
        failure.cause == Cause::ProviderError && is_refused
    }

    /// Notes for each argument that was not verified why not.
    pub(super) fn account_for_arguments(&mut self) {
        let untried = &self.recipe.untried;
        if !self.outcome.steps.contains_key(&Step::Plan) {
            // The create may have failed for want of one.
            let notes = untried
                .iter()
                .map(|(path, why)| format!("`{path}` was {why}"));
            return self.outcome.notes.extend(notes);
        }
        for (path, attribute) in arguments(&self.recipe.resource.attributes, 1) {
            let is_group =
                matches!(attribute.kind, Kind::Object(_)) || attribute.sent == Sent::Never;
            let root = path.split('.').next().unwrap_or(&path);
            let is_tested = |name: &str| {
                let has_run = |step| {
                    self.outcome.has_passed(step, name) || self.outcome.has_failed(step, name)
                };
                has_run(Step::Update)
                    || has_run(Step::Reference)
                    || self.recipe.name.as_deref() == Some(name)
            };
            let is_configured = !body::get(&self.subject.config, &path).is_null();
            let reason = match self.standings.get(&path) {
                _ if is_group || path.starts_with("timeouts") => continue,
                _ if self.outcome.unreturned.contains(&path) => "no response shows it".to_owned(),
                _ if is_tested(&path) || is_tested(root) => continue,
                _ if untried.contains_key(&path) => untried[&path].clone(),
                _ if self.bench.withholds(&path) => {
                    "an object that was sent its value could not be deleted".to_owned()
                }
                Some(Standing::Unusable(reason)) => reason.clone(),
                Some(Standing::Verified) => continue,
                Some(Standing::Unseen) => "no response shows it as it was sent".to_owned(),
                Some(Standing::Suspect) => "the test did not get to it".to_owned(),
                None if is_configured => "it has no second value".to_owned(),
                None => "a made-up value may be invalid, or affect other objects".to_owned(),
            };
            self.outcome.unverified.insert(path, reason);
        }
        let lacking = self.lacking_properties().into_iter();
        let reason = "the create takes it, and the provider has no argument for it";
        self.outcome
            .unverified
            .extend(lacking.map(|name| (name, reason.to_owned())));
        self.note_replacements();
    }

    /// The writable properties of the create's object that no attribute stands for.
    fn lacking_properties(&self) -> Vec<String> {
        let (analysis, resource) = (self.bench.analysis, &self.recipe.resource);
        let create = &resource.operations.create;
        let object = || {
            let body = analysis.documented(create)?.body()?.schema.as_ref()?;
            let wraps = body::as_pointer(&create.wraps);
            wraps
                .split('/')
                .skip(1)
                .try_fold(analysis.api.schema(body), |schema, key| {
                    Some(analysis.api.schema(&schema.property(key)?.schema))
                })
        };
        let is_open = resource
            .attributes
            .values()
            .any(|one| one.whole || one.is_form());
        let object = object().filter(|_| create.body == Body::ByMethod && !is_open);
        let has_attribute = |name: &String| {
            let mut all = resource.attributes.values();
            all.any(|one| one.request_path().first() == Some(name) || one.wire == *name)
        };
        let all = object.iter().flat_map(|one| one.properties());
        all.filter(|one| !analysis.api.schema(&one.schema).read_only && !has_attribute(&one.name))
            .map(|one| one.name.clone())
            .collect()
    }

    /// An update step also passes by a replacement, which its `ok` does not show.
    fn note_replacements(&mut self) {
        let mut all = arguments(&self.recipe.resource.attributes, 1);
        all.retain(|(path, one)| one.replaces && self.outcome.has_passed(Step::Update, path));
        let names = Vec::from_iter(all.iter().map(|(path, _)| format!("`{path}`"))).join(", ");
        if !names.is_empty() {
            let note = format!("a change of {names} destroys the object and creates another");
            self.outcome.notes.push(note);
        }
    }
}
