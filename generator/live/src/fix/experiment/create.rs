//! Creates the experiment's objects by raw requests, and finds a body that the server accepts.
//!
//! | After a rejected create | The next one has |
//! | --- | --- |
//! | "param is missing: pet" | The envelope `{"pet": {…}}` |
//! | "colour is required" | A `colour` (see `fixture/rejection.rs`) |
//! | Any other error, and the create had an `id` | No `id`, which the server may assign |
//!
//! The first object becomes the test object, and its create is recorded in the table. Other modules create further
//! objects with [`Experiment::create_another`], which does not adjust to errors.

use super::encoding::Encoding;
use super::{Assignment, Experiment, TestObject};
use crate::body;

use crate::fixture::{self, Fixture, Instance};

use crate::server::{Exchange, Stage};
use crate::table::blame::named_arguments;
use crate::table::{Created, Response};

use serde_json::Value as Json;

use tfsdk_conventions::{envelope, id};
use tokio::time::Instant;

pub(super) enum CreateError {
    Rejected(Response),
    /// The create was not sent, or no read has found its object.
    NoResult,
}

impl Experiment<'_> {
    /// Creates the test object with only the required arguments; `None` if that fails.
    pub(super) async fn create_first(&mut self) -> Option<()> {
        let mut instance = self.fixture.instance(self.test_plan);
        let adjustments_before = self.context.adjustments(&self.test_plan.type_name);
        let Some(exchange) = self.create_valid(&mut instance).await else {
            // None of the guesses has helped, so the lifecycle must not start with them.
            self.context
                .adjust(&self.test_plan.type_name, adjustments_before);
            (self.table.create_wrap, self.table.refused_id) = (None, None);
            return None;
        };
        // The optional arguments that the server's errors have asked for.
        self.table.demanded = self.demanded_arguments();
        let started = Instant::now();
        let test_object = self.identify(&instance, &exchange).await;
        let headers = exchange.headers.iter();
        let headers = headers
            .filter_map(|(name, value)| Some((name.to_string(), value.to_str().ok()?.to_owned())));
        self.table.created = Some(Created {
            config: instance.config,
            response: (&exchange).into(),
            headers: headers.collect(),
            id: test_object
                .as_ref()
                .and_then(|object| self.id_from_server(object.index)),
            read: test_object
                .as_ref()
                .map(|object| object.read.clone())
                .unwrap_or_default(),
            // With `settling`, the server was still at work on the object. That wait is no lag of the read.
            lag: if self.table.settling.is_some() {
                0
            } else {
                started.elapsed().as_secs()
            },
        });
        self.object = test_object?;
        // A singleton that existed before is *borrowed*: its values are not defaults.
        self.table.is_borrowed =
            self.context.server.object(self.object.index).stage == Stage::Borrowed;
        Some(())
    }

    /// Sends the create, and adjusts its values to each error, until the server accepts it.
    async fn create_valid(&mut self, instance: &mut Instance) -> Option<Exchange> {
        for _ in 0..Fixture::MOST_TRIES {
            self.configure(instance).await?;
            let rejected = match self.create(instance).await {
                Ok(exchange) => return Some(exchange),
                Err(_) if self.fixture.avoid_collision(self.test_plan, instance) => continue,
                Err(rejected) => rejected,
            };
            // A failed create is repeated only if it has left no object, or `is_rejected` could delete that.
            let may_repeat = !rejected.is_unsent() && self.fixture.is_rejected(instance).await;
            if !may_repeat || !self.adjust_to_error(instance, &rejected) {
                break;
            }
        }
        None
    }

    /// Fills the instance's configuration. `None` if the values are invalid, or a parent cannot be created. The lifecycle
    /// reports that.
    async fn configure(&mut self, instance: &mut Instance) -> Option<()> {
        let result = self.fixture.configure(self.test_plan, instance).await;
        // If the run has no object for a reference, a raw create can omit it, which shows whether the server needs it.
        // The configuration must still have the marker, by which the cleanup finds the object.
        let omits_reference = || {
            self.fixture.expect_targets(self.test_plan).is_err()
                && body::mentions(&instance.config, &instance.marker)
        };
        if result.is_err() && !omits_reference() {
            return None;
        }
        if let Some(name) = &self.table.refused_id {
            body::set(&mut instance.config, name, Json::Null);
        }
        Some(())
    }

    /// Adjusts the next create to the error. Returns whether anything changed.
    fn adjust_to_error(&mut self, instance: &Instance, rejected: &Response) -> bool {
        if self.table.create_wrap.is_none()
            && self.test_plan.resource.operations.create.wraps.is_empty()
            && let Some(wrap) = self.missing_wrap(rejected)
        {
            self.table.create_wrap = Some(wrap);
            return true;
        }
        if self
            .fixture
            .adjust(self.test_plan, instance, rejected)
            .is_some()
        {
            return true;
        }
        if self.table.refused_id.is_some() {
            return false;
        }
        self.table.refused_id = self.made_up_id(instance);
        self.table.refused_id.is_some()
    }

    /// An id argument to which the test has given a value, although servers usually assign it.
    fn made_up_id(&self, instance: &Instance) -> Option<String> {
        let name = self.test_plan.resource.key()?;
        let is_made_up =
            !instance.config[name.as_str()].is_null() && !self.test_plan.is_overridden(name);
        (is_made_up && id::ASSIGNED.contains(&name.as_str())).then(|| name.clone())
    }

    /// A request envelope that the error names as missing: `pet` for "param is missing: pet".
    pub(super) fn missing_wrap(&self, rejected: &Response) -> Option<String> {
        let words = body::words(&rejected.body);
        let error_has = |expected: &str| words.iter().any(|word| word == expected);
        let is_missing = ["missing", "required", "expected", "must"]
            .into_iter()
            .any(error_has);
        let blames_argument = !named_arguments(self.test_plan, &rejected.body).is_empty();
        if !is_missing || blames_argument || !matches!(rejected.status, 400 | 422) {
            return None;
        }
        // An envelope has the resource's noun or a usual name.
        let noun = self.test_plan.type_name.rsplit('_').next();
        let mut names = noun
            .into_iter()
            .chain(envelope::OF_REQUESTS.iter().copied());
        // A key of the error itself, or an attribute's name, is no envelope.
        let attributes = &self.test_plan.resource.attributes;
        let name = names.find(|name| {
            error_has(name) && rejected.body.get(name).is_none() && !attributes.contains_key(*name)
        });
        name.map(str::to_owned)
    }

    /// Sends one create. It is announced to the server's guard first, which journals the object for the cleanup.
    async fn create(&mut self, instance: &Instance) -> Result<Exchange, Response> {
        let encoding = Encoding {
            create_wrap: self.table.create_wrap.clone(),
            ..Encoding::default()
        };
        let request = self
            .requests
            .create(&encoding, &instance.config)
            .map_err(Response::unsent)?;
        if self
            .instances
            .iter()
            .all(|known| known.marker != instance.marker)
        {
            self.instances.push(instance.clone());
        }
        let scope = self.fixture.scope(self.test_plan, instance);
        let intent = fixture::intent(self.test_plan, instance, scope);
        self.context.server.expect_create(Some(intent));
        let result = self.send_write(&request).await;
        self.context.server.expect_create(None);
        result
    }

    /// Creates one more object with these further arguments.
    pub(super) async fn create_another(
        &mut self,
        extra: &[Assignment],
    ) -> Result<TestObject, CreateError> {
        let instance = self.fixture.instance(self.test_plan);
        self.create_as(instance, extra).await
    }

    /// Like [`Self::create_another`], with the marker of `instance`.
    pub(super) async fn create_as(
        &mut self,
        mut instance: Instance,
        extra: &[Assignment],
    ) -> Result<TestObject, CreateError> {
        let may_create = self.test_plan.can_delete()
            && !self.test_plan.is_singleton()
            && self.context.may_create(&self.test_plan.type_name);
        if !may_create || self.configure(&mut instance).await.is_none() {
            return Err(CreateError::NoResult);
        }
        let mut extra = extra.to_vec();
        // An object such as `limits` is set before `limits.burst`, which it would otherwise overwrite.
        extra.sort_by_key(|(path, _)| path.len());
        for (path, value) in &extra {
            // A nested argument may need its object, with the other members that the object requires.
            let mut unset = Vec::from_iter(self.test_plan.unset_objects_around(path));
            unset.retain(|outer| body::get(&instance.config, outer).is_null());
            for outer in unset {
                let object = self
                    .fixture
                    .test_values(&instance.marker, outer)
                    .and_then(|mut test_values| test_values.values.pop());
                body::set(&mut instance.config, outer, object.unwrap_or_default());
            }
            body::set(&mut instance.config, path, value.clone());
            self.fixture.note_change(&instance, path, value);
        }
        match self.create(&instance).await {
            Ok(exchange) => self
                .identify(&instance, &exchange)
                .await
                .ok_or(CreateError::NoResult),
            Err(rejected) => {
                // Called for its effect: it deletes an object that the failed create has left.
                self.fixture.is_rejected(&instance).await;
                if rejected.is_unsent() {
                    Err(CreateError::NoResult)
                } else {
                    Err(CreateError::Rejected(rejected))
                }
            }
        }
    }

    /// Deletes an object without observing its deletion.
    pub(super) async fn discard(&mut self, object: &TestObject) {
        self.fixture.discard(&object.instance).await;
        self.fixture.delete_without_waiting(object.index).await;
    }
}
