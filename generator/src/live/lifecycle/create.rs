//! Creating the parents and the object under test, with other values while the server rejects them.

use super::{Instance, Lifecycle};
use crate::live::body::{self, Stored, normalised};
use crate::live::outcome::{Cause, Checked, Failure};
use crate::live::plan::{Recipe, Reference, STYLES};
use crate::live::server::{Exchange, Intent, Lookup, Object, Stage};
use crate::model::{Kind, Presence, Sent};
use serde_json::{Value as Json, json};

const MOST_TRIES: usize = 10;

impl Lifecycle<'_> {
    pub(super) async fn create_subject(&mut self) -> Checked {
        self.create_parents(self.recipe).await?;
        self.context.server.take_traffic();
        let (subject, result) = self.create(self.recipe).await;
        self.subject = subject;
        let warning = match result {
            Ok(warning) => warning,
            Err(failure) => return Err(self.with_task_result(failure).await),
        };
        self.expect_awaited().await?;
        self.expect_identified(self.recipe, &self.subject).await?;
        if let Some(object) = self.look().await.found() {
            self.expect_created_as_configured(&object)?;
        }
        warning
    }

    /// Creates what `recipe` needs, and what that needs in turn.
    pub(super) async fn create_parents(&mut self, recipe: &Recipe) -> Checked {
        for reference in recipe.references.values().filter(|one| one.is_needed) {
            if !self.parents.contains_key(&reference.type_name) {
                let parent = self.create_referenced(reference).await?;
                self.parents.insert(reference.type_name.clone(), parent);
            }
        }
        Ok(())
    }

    /// A new object of the type that `reference` points to.
    pub(super) async fn create_referenced(&mut self, reference: &Reference) -> Checked<Instance> {
        let blame = |why: &str| {
            Failure::new(
                Cause::Parent,
                format!("`{}` could not be created: {why}", reference.type_name),
            )
        };
        let recipe = self
            .recipes
            .iter()
            .find(|one| one.type_name == reference.type_name);
        let recipe = recipe.ok_or_else(|| blame("it is not part of the plan"))?;
        Box::pin(self.create_parents(recipe)).await?;
        let (parent, result) = self.create(recipe).await;
        // A parent's warnings belong to its own test.
        result
            .map(drop)
            .map_err(|failure| blame(&failure.message))?;
        self.settle(&parent).await;
        // A wrong id would put the child below somebody else's object.
        self.expect_identified(recipe, &parent)
            .await
            .map_err(|failure| blame(&failure.message))?;
        Ok(parent)
    }

    async fn create(&mut self, recipe: &Recipe) -> (Instance, Checked<Checked>) {
        let marker = self.context.next_marker();
        let mut instance = Instance {
            address: format!("{}.{marker}", recipe.type_name),
            marker,
            config: Json::Null,
        };
        self.created.push(instance.clone());
        let initial = self.context.adjustments(&recipe.type_name);
        let mut first_rejection = None;
        for _ in 0..MOST_TRIES {
            let result = self.try_create(recipe, &mut instance).await;
            let traffic = self.context.server.traffic();
            self.rule_out_creation(&instance).await;
            let write = traffic.iter().rfind(|one| one.is_write());
            let is_rejected = self
                .context
                .server
                .latest(&instance.marker)
                .is_some_and(|index| self.context.server.object(index).stage == Stage::Rejected);
            let (Err(failure), Some(write), true) = (&result, write, is_rejected) else {
                return (instance, result);
            };
            let is_adjusted =
                matches!(write.status, 400 | 422 | 500) && self.adjust(recipe, &instance, write);
            first_rejection.get_or_insert_with(|| (failure.clone(), traffic.clone()));
            if !is_adjusted {
                break;
            }
        }
        self.context.adjust(&recipe.type_name, initial);
        self.context.server.take_traffic();
        let (mut failure, traffic) =
            first_rejection.unwrap_or_else(|| (Failure::new(Cause::Rejected, ""), Vec::new()));
        failure.traffic = traffic;
        (instance, Err(failure))
    }

    /// Many servers return 500 for invalid values. That is a rejection if the object is not there.
    async fn rule_out_creation(&self, instance: &Instance) {
        let server = &self.context.server;
        let Some(index) = server.latest(&instance.marker) else {
            return;
        };
        let object = server.object(index);
        let has_failed = object.stage == Stage::Uncertain
            && object.creation.is_some_and(|one| one.status == 500);
        if has_failed && matches!(server.look(index).await, Lookup::Missing) {
            server.update(index, |object| object.stage = Stage::Rejected);
        }
    }

    async fn try_create(&mut self, recipe: &Recipe, instance: &mut Instance) -> Checked<Checked> {
        let config = self.with_sampler(recipe, &instance.marker, |sampler| sampler.configuration());
        instance.config = config.map_err(|why| Failure::new(Cause::InvalidConfiguration, why))?;
        let needed = recipe.references.iter();
        for (path, reference) in
            needed.filter(|(path, one)| one.is_needed && recipe.attribute(path).is_some())
        {
            let parent = self.parents.get(&reference.type_name);
            let value = parent.map(|parent| self.referenced(recipe, path, reference, parent));
            body::set(&mut instance.config, path, value.unwrap_or_default());
        }
        if let Some((path, value)) = self
            .extra
            .as_ref()
            .filter(|_| recipe.type_name == self.recipe.type_name)
        {
            body::set(&mut instance.config, path, value.clone());
        }
        self.context.server.learn_secrets(&instance.config);
        self.terraform
            .validate(&instance.address, &instance.config)
            .await?;
        if recipe.is_singleton() && recipe.type_name == self.recipe.type_name {
            self.remember_original(instance).await;
        }
        self.apply_creating(recipe, instance).await
    }

    /// Applies with the permission to create one object.
    pub(super) async fn apply_creating(
        &mut self,
        recipe: &Recipe,
        instance: &Instance,
    ) -> Checked<Checked> {
        let name = recipe
            .name
            .as_ref()
            .map(|path| body::get(&instance.config, path).clone());
        let has_unique_name = name
            .as_ref()
            .is_some_and(|name| body::mentions(name, &instance.marker));
        let mut object = Object::new(&recipe.type_name, &recipe.resource, &instance.marker);
        let unique = name
            .as_ref()
            .and_then(body::text)
            .filter(|_| has_unique_name);
        object.name = recipe.name.clone().zip(unique);
        self.context.server.expect_create(Some(Intent {
            object,
            plain_name: name.filter(|_| !has_unique_name),
            has_unique_name,
            may_exist: recipe.is_singleton() && recipe.is_named,
        }));
        let result = self
            .terraform
            .apply(&instance.address, &instance.config)
            .await;
        self.context.server.expect_create(None);
        result
    }

    /// The value by which the argument at `path` refers to `target`.
    pub(super) fn referenced(
        &self,
        recipe: &Recipe,
        path: &str,
        reference: &Reference,
        target: &Instance,
    ) -> Json {
        let state = self.terraform.attributes(&target.address);
        let value = body::get(&state, &reference.attribute);
        let convert = |kind: &Kind| match (kind, body::text(value)) {
            (Kind::String, Some(text)) => text.into(),
            (Kind::Integer | Kind::Number, Some(text)) => {
                let number = |text: &str| text.parse::<i64>().ok().map(Json::from);
                number(&text).unwrap_or_else(|| state["id"].clone())
            }
            _ => value.clone(),
        };
        match recipe.attribute(path).map(|one| &one.kind) {
            Some(Kind::List(element) | Kind::Set(element)) => json!([convert(element)]),
            Some(kind) => convert(kind),
            None => Json::Null,
        }
    }

    /// Changes the values according to the server's message; `false` if nothing is left to try.
    fn adjust(&mut self, recipe: &Recipe, instance: &Instance, rejected: &Exchange) -> bool {
        let mut adjustments = self.context.adjustments(&recipe.type_name);
        let message = rejected.body.to_string().to_lowercase();
        let words = body::words(&rejected.body);
        let keys: Vec<_> = body::members(&rejected.body)
            .iter()
            .filter(|one| !one.value.is_array())
            .map(body::Member::key)
            .collect();
        let is_mentioned = |wire: &str| {
            let name = normalised(wire);
            let count = |all: &[String]| all.iter().filter(|word| **word == name).count();
            // `message`, `type` and `url` are also the keys of many error bodies.
            count(&words) > count(&keys)
                || words
                    .iter()
                    .any(|word| word.starts_with(&name) && word.ends_with("required"))
        };
        let missing = recipe.resource.attributes.iter().find(|(name, one)| {
            matches!(
                one.presence,
                Presence::Optional | Presence::OptionalComputed
            ) && one.sent != Sent::OnUpdate
                && instance.config.get(name.as_str()).is_none()
                && !recipe.is_overridden(name)
                && !recipe.references.contains_key(*name)
                && !adjustments.added.contains(name)
                && is_mentioned(&one.wire)
        });
        let name = recipe.name.as_ref().and_then(|path| recipe.attribute(path));
        let blames_name =
            name.is_some_and(|one| is_mentioned(&one.wire) || message.contains(&instance.marker));
        match missing {
            Some((name, _)) if !message.contains(&instance.marker) => {
                adjustments.added.push(name.clone())
            }
            _ if blames_name && adjustments.style + 1 < STYLES.len() => adjustments.style += 1,
            _ if !adjustments.is_bare => (adjustments.is_bare, adjustments.style) = (true, 0),
            _ => return false,
        }
        self.context.adjust(&recipe.type_name, adjustments);
        true
    }

    /// The state's id must be one under which a raw request finds the new object.
    pub(super) async fn expect_identified(&self, recipe: &Recipe, instance: &Instance) -> Checked {
        let server = &self.context.server;
        let Some(index) = server.latest(&instance.marker) else {
            return Err(Failure::new(
                Cause::NotStored,
                "the provider sent no create request",
            ));
        };
        let (object, state) = (
            server.object(index),
            self.terraform.attributes(&instance.address),
        );
        let Some(route) = object.read.as_ref().or(object.delete.as_ref()) else {
            return Ok(());
        };
        let mut id = object.parents.clone();
        for name in route.attributes() {
            let text = body::text(body::get(&state, name));
            let linked = text
                .as_deref()
                .and_then(crate::live::server::split_link)
                .and_then(|(path, _)| route.matches_path(&server.relative(path)));
            let in_path = text
                .as_deref()
                .filter(|text| text.contains('/'))
                .and_then(|path| route.matches_path(path));
            id.extend(linked.or(in_path).unwrap_or_else(|| {
                text.map(|text| (name.to_owned(), text))
                    .into_iter()
                    .collect()
            }));
        }
        let is_unreadable =
            recipe.resource.operations.read.is_none() && object.own_attributes(route).is_empty();
        if is_unreadable || server.prove(index, id).await {
            return Ok(());
        }
        let message = match server.search(index).await {
            Lookup::Found(_) => "the id in the state is not that of the new object",
            _ => "no read finds the new object",
        };
        Err(Failure::new(Cause::WrongId, message))
    }

    fn expect_created_as_configured(&self, object: &Json) -> Checked {
        for (name, value) in self.subject.config.as_object().into_iter().flatten() {
            let Stored::Named(stored) = self.stored(object, name, value) else {
                continue;
            };
            let is_exact = value.is_boolean() && stored.is_boolean() || body::is_empty(&stored);
            let is_hidden = self
                .recipe
                .attribute(name)
                .is_some_and(|one| one.sensitive || !one.is_readable());
            if is_exact && !is_hidden && !body::covers(&stored, value) {
                let message = format!(
                    "`{name}` was created as {}, but the server has {}",
                    self.show(name, value),
                    self.show(name, &stored)
                );
                return Err(Failure::new(Cause::NotStored, message).of(name));
            }
        }
        Ok(())
    }

    pub(super) fn can_renew(&self) -> bool {
        self.original.is_none()
            && self.recipe.can_delete()
            && self.context.may_create(&self.recipe.type_name)
    }

    /// Replaces the subject after a failure, whose traces would make later steps fail too.
    pub(super) async fn renew(&mut self) -> bool {
        if self.is_over() || !self.can_renew() {
            return false;
        }
        self.discard(&self.subject.clone()).await;
        if self.recipe.is_singleton() {
            self.parents.clear();
        }
        let is_renewed = self.create_subject().await.is_ok();
        self.context.server.take_traffic();
        is_renewed
    }
}
