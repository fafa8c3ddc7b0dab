//! Creating objects through the provider, with other values while the server rejects them.

use super::{Bench, Instance};
use crate::body;
use crate::outcome::{Cause, Checked, Failure};
use crate::plan::{DEEPEST, Recipe, Reference, arguments, import_id};
use crate::server::{Intent, Lookup, Object, Stage};
use gen_model::model::Kind;
use serde_json::{Value as Json, json};

impl Bench<'_> {
    pub const MOST_TRIES: usize = 16;

    /// Creates what `recipe` needs, and what that needs in turn.
    pub async fn create_parents(&mut self, recipe: &Recipe) -> Checked {
        for (_, reference) in self.needed(recipe) {
            if !self.parents.contains_key(&reference.type_name) {
                let parent = self.create_referenced(reference).await?;
                self.parents.insert(reference.type_name.clone(), parent);
            }
        }
        Ok(())
    }

    /// The references that a create needs, according to the document or the server.
    fn needed<'r>(&self, recipe: &'r Recipe) -> Vec<(&'r String, &'r Reference)> {
        let added = self.context.adjustments(&recipe.type_name).added;
        let all = recipe.references.iter();
        all.filter(|(path, one)| one.is_needed || added.contains(path))
            .collect()
    }

    /// A new object of the type that `reference` points to.
    pub async fn create_referenced(&mut self, reference: &Reference) -> Checked<Instance> {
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
        if recipe.can_delete() && !self.context.may_create(&recipe.type_name) {
            return Err(blame("earlier ones could not be deleted"));
        }
        let mut parent = self.instance(recipe);
        let result = Box::pin(self.create(recipe, &mut parent)).await;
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

    /// The inner result is the provider's first warning.
    pub async fn create(&mut self, recipe: &Recipe, instance: &mut Instance) -> Checked<Checked> {
        let server = &self.context.server;
        let initial = self.context.adjustments(&recipe.type_name);
        let (mut reported, mut has_learned) = (Failure::new(Cause::Rejected, ""), true);
        for _ in 0..Self::MOST_TRIES {
            self.configure(recipe, instance).await?;
            server.take_traffic();
            let result = self.apply_creating(recipe, instance).await;
            let traffic = server.traffic();
            let is_rejected = self.is_rejected(instance).await;
            let write = traffic.iter().rfind(|one| one.is_write());
            let (Err(failure), Some(write), true) = (&result, write, is_rejected) else {
                return result;
            };
            // The error after a mere guess says less than the one before it.
            if has_learned {
                reported = failure.clone();
                reported.traffic.clone_from(&traffic);
            }
            match self.adjust(recipe, instance, &write.into()) {
                Some(lesson) => has_learned = lesson.is_stated(),
                None => break,
            }
        }
        self.context.adjust(&recipe.type_name, initial);
        server.take_traffic();
        Err(reported)
    }

    /// Whether the instance's last create has left nothing. Many servers return 500 for invalid values.
    pub async fn is_rejected(&self, instance: &Instance) -> bool {
        let server = &self.context.server;
        let Some(index) = server.latest(&instance.marker) else {
            return false;
        };
        let object = server.object(index);
        // A server may fail halfway, and keep the object.
        let may_remain =
            object.stage == Stage::Rejected && object.name.is_some() && !object.is_singleton();
        if may_remain && let Lookup::Found(_) = server.look(index).await {
            return server
                .remove(index, self.context.options.timeout)
                .await
                .is_ok();
        }
        let has_failed = object.stage == Stage::Uncertain
            && object.creation.is_some_and(|one| one.status == 500);
        if has_failed && matches!(server.look(index).await, Lookup::Missing) {
            server.update(index, |object| object.stage = Stage::Rejected);
        }
        server.object(index).stage == Stage::Rejected
    }

    /// Gives the instance the smallest configuration that has its marker, and creates what that refers to.
    pub async fn configure(&mut self, recipe: &Recipe, instance: &mut Instance) -> Checked {
        // Without a delete there is no second object for the texts. A child may inherit those of a parent.
        let may_lack_texts = recipe.can_delete() || recipe.type_name != self.recipe.type_name;
        if may_lack_texts && !self.context.adjustments(&recipe.type_name).needs_texts {
            let result = self.configure_with(recipe, instance, true).await;
            if result.is_err() || body::mentions(&instance.config, &instance.marker) {
                return result;
            }
        }
        let mut adjustments = self.context.adjustments(&recipe.type_name);
        adjustments.needs_texts = true;
        self.context.adjust(&recipe.type_name, adjustments);
        self.configure_with(recipe, instance, false).await
    }

    /// With `is_bare`, it has no optional texts.
    async fn configure_with(
        &mut self,
        recipe: &Recipe,
        instance: &mut Instance,
        is_bare: bool,
    ) -> Checked {
        self.create_parents(recipe).await?;
        let config = self.with_sampler(recipe, &instance.marker, is_bare, |sampler| {
            sampler.configuration()
        });
        instance.config = config.map_err(|why| Failure::new(Cause::InvalidConfiguration, why))?;
        for (path, reference) in self.needed(recipe) {
            if let (Some(_), Some(parent)) = (
                recipe.attribute(path),
                self.parents.get(&reference.type_name),
            ) {
                let value = self.referenced(recipe, path, reference, parent);
                body::set(&mut instance.config, path, value);
            }
        }
        for (path, value) in self.context.adjustments(&recipe.type_name).values {
            body::set(&mut instance.config, &path, value);
        }
        if recipe.is_singleton() && body::is_blank(&instance.config) {
            self.keep_settings(recipe, instance).await;
        }
        self.context.server.learn_secrets(&instance.config);
        self.terraform
            .validate(&instance.address, &instance.config)
            .await
    }

    /// Configures the values that a singleton has, because an empty body may reset them all.
    async fn keep_settings(&mut self, recipe: &Recipe, instance: &mut Instance) {
        let address = format!("{}.current", recipe.type_name);
        if self
            .terraform
            .import(&address, &import_id(&recipe.resource, &instance.config))
            .await
            .is_ok()
        {
            let state = self.terraform.attributes(&address);
            for (path, attribute) in arguments(&recipe.resource.attributes, DEEPEST) {
                let value = body::get(&state, &path);
                if attribute.kind.object().is_none() && !attribute.sensitive && !value.is_null() {
                    body::set(&mut instance.config, &path, value.clone());
                }
            }
        }
        self.terraform.forget(&address);
    }

    /// Applies with the permission to create one object.
    pub async fn apply_creating(
        &mut self,
        recipe: &Recipe,
        instance: &Instance,
    ) -> Checked<Checked> {
        self.created.retain(|one| one.marker != instance.marker);
        self.created.push(instance.clone());
        self.context
            .server
            .expect_create(Some(intent(recipe, instance)));
        let result = self
            .terraform
            .apply(&instance.address, &instance.config)
            .await;
        self.context.server.expect_create(None);
        result
    }

    /// The value by which the argument at `path` refers to `target`.
    pub fn referenced(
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

    /// The state's id must be one under which a raw request finds the new object.
    pub async fn expect_identified(&self, recipe: &Recipe, instance: &Instance) -> Checked {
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
                .and_then(crate::server::split_link)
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
}

/// The permission to create `instance`.
pub fn intent(recipe: &Recipe, instance: &Instance) -> Intent {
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
    for key in &mut object.possible_keys {
        key.note_given(&recipe.overrides["create"]);
    }
    object.name = recipe.name.clone().zip(unique);
    object.name_attribute = recipe.name.clone().or(object.name_attribute);
    Intent {
        object,
        plain_name: name.filter(|_| !has_unique_name),
        has_unique_name,
        may_exist: recipe.is_singleton() && recipe.is_named,
    }
}
