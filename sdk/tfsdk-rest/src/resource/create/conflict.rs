//! Checks before a create whether the object already exists, and then refuses or adopts it, as `on_conflict` says.

use super::Creation;
use crate::convergence::{Against, compare, hide_unconfigured};
use crate::declaration::{OnConflict, OnDestroy};
use crate::exchange::{Exchange, check_types};
use crate::failure::{Failure, Observation};
use crate::resource::RestResource;
use crate::resource::update::Occasion;
use crate::schema::is_valid;
use crate::schema::replacement::may_be_change;
use crate::value::{changed, declared, fill, look_up, nothing, put, put_into};
use crate::wire::response::Decoded;
use tfsdk::Value;
use tfsdk::resource::{CreateRequest, CreateResponse, UpdateRequest, UpdateResponse};

const NOT_CREATED: &str = "Nothing was created, because a new object could not be told from these.";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Adoption {
    /// No object exists, so it must be created.
    NotFound,
    /// An existing object was updated and saved in the state.
    Done,
}

/// What was found before the create was sent.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Before {
    /// Nothing could be checked.
    Unknown,
    /// No such object existed.
    Vacant,
    /// This object had the same name. The API assigns ids, so it may allow a second one.
    Namesake(Value),
    /// An object was adopted, and nothing is left to create.
    Adopted,
}

impl Before {
    pub(super) fn namesake(&self) -> Option<&Value> {
        match self {
            Self::Namesake(other) => Some(other),
            _ => None,
        }
    }
}

impl RestResource {
    /// Looks for an object that the create would overwrite or be confused with.
    pub(super) async fn check_for_existing(
        &self,
        exchange: &Exchange<'_>,
        request: &CreateRequest<'_>,
        response: &mut CreateResponse,
    ) -> Result<Before, Failure> {
        let (binding, plan) = (self.declaration.binding, request.plan);
        let existing = match binding.on_conflict {
            OnConflict::Adopt => {
                return Ok(
                    match self.adopt_existing(exchange, request, response).await? {
                        Adoption::Done => Before::Adopted,
                        Adoption::NotFound => Before::Vacant,
                    },
                );
            }
            OnConflict::Refuse => self.existing(exchange, plan).await?,
            OnConflict::AsAnswered if !self.missing_identity(plan).is_empty() => {
                return match self.existing(exchange, plan).await {
                    Ok(Some(namesake)) => Ok(Before::Namesake(self.known(plan, &namesake))),
                    Err(failure) if failure.is_ambiguous => Err(failure.and(NOT_CREATED)),
                    _ => Ok(Before::Unknown),
                };
            }
            OnConflict::AsAnswered if !self.needs_free_id() => return Ok(Before::Unknown),
            OnConflict::AsAnswered => match self.occupant(exchange, plan).await {
                Ok(occupant) => occupant,
                Err(failure) if failure.is_ambiguous => return Err(failure.and(NOT_CREATED)),
                Err(failure)
                    if failure.is_transient()
                        && self.is_created_in_place()
                        && self.is_unavailable(exchange, plan).await =>
                {
                    return Err(failure.and(
                        "Nothing was created, because the provider could not check whether the \
                         request would overwrite an existing object.",
                    ));
                }
                Err(failure) if Box::pin(self.means_gone(exchange, &failure, plan)).await => None,
                // APIs refuse to read a missing object with 400, 403 and even 500.
                Err(_) => return Ok(Before::Unknown),
            },
        };
        let Some(existing) = existing else {
            return Ok(self
                .lower_case_namesake(exchange, plan)
                .await
                .map_or(Before::Vacant, Before::Namesake));
        };
        Err(Failure::new(format!(
            "The object already exists{}, and creating it could overwrite it. Import it to \
             manage it, or delete it first.",
            self.shown_ids(exchange, &self.known(plan, &existing))
        )))
    }

    /// The object with the planned id in lower case, which a server that ignores case would overwrite.
    async fn lower_case_namesake(&self, exchange: &Exchange<'_>, plan: &Value) -> Option<Value> {
        let name = self
            .identity()
            .pop()
            .filter(|_| !self.is_created_in_place())?;
        let id = look_up(plan, name)?
            .as_str()
            .filter(|id| id.contains(char::is_uppercase))?;
        let mut folded = plan.clone();
        let attribute = declared(self.declaration.attributes, name)?;
        let id = Some(Value::string(id.to_lowercase())).filter(|id| is_valid(attribute, id))?;
        put(&mut folded, name, id);
        let found = self.occupant(exchange, &folded).await.ok()??;
        Some(self.known(&folded, &found))
    }

    /// Whether a failed read was an outage, and not the API's usual 500 for a missing object.
    pub(super) async fn is_unavailable(&self, exchange: &Exchange<'_>, plan: &Value) -> bool {
        let read = self.declaration.binding.read.as_ref();
        let Some(Ok(request)) = read.map(|read| exchange.request(read, plan, None)) else {
            return false;
        };
        !exchange
            .response(&request)
            .await
            .is_ok_and(|response| matches!(response.status, 404 | 500 | 501))
    }

    /// Whether an existing object with the planned id is a conflict. Settings that are written in place and never
    /// deleted always exist, and an element of a parent's list is checked when the parent is read.
    pub(in crate::resource) fn needs_free_id(&self) -> bool {
        let binding = self.declaration.binding;
        let is_deleted =
            binding.delete.is_some() && !matches!(binding.on_destroy, OnDestroy::Reset(_));
        self.is_keyed() && binding.element.is_none() && (is_deleted || !self.is_created_in_place())
    }

    /// Fails if the create has returned the object that had the name before.
    pub(super) fn refuse_namesake(
        &self,
        creation: &Creation<'_>,
        state: &Value,
    ) -> Result<(), Failure> {
        if !creation
            .before
            .namesake()
            .is_some_and(|other| self.has_same_id(other, state))
        {
            return Ok(());
        }
        Err(Failure::new(format!(
            "{} was accepted, but the only matching object{} already existed, and the request \
             may have changed it. Import it to manage it with Terraform.",
            creation.accepted.call,
            self.shown_ids(creation.exchange, state)
        ))
        .suggest(
            self.declaration.type_name,
            Some(Observation::ReturnedNamesake),
        ))
    }

    /// Updates an existing object to match the plan, and saves it in the state.
    pub(super) async fn adopt_existing(
        &self,
        exchange: &Exchange<'_>,
        request: &CreateRequest<'_>,
        response: &mut CreateResponse,
    ) -> Result<Adoption, Failure> {
        let Some(mut decoded) = self.existing(exchange, request.plan).await? else {
            return Ok(Adoption::NotFound);
        };
        check_types(exchange, &decoded)?;
        self.take_foreign(&[request.plan], &mut decoded.value);
        let mut prior = self.known(request.plan, &decoded);
        let memory = hide_unconfigured(self.declaration.attributes, request.plan, &mut prior);
        self.private.get().memory = memory.into();
        let shown_ids = self.shown_ids(exchange, &prior);
        self.check_updatable(request.plan, &prior, &shown_ids)?;
        self.disown_members(request.plan, &mut prior);
        let mut plan = request.plan.clone();
        for name in self.identity() {
            if let Some(value) = look_up(&prior, name).filter(|value| !value.is_null()) {
                put(&mut plan, name, value.clone());
            }
        }
        let update = UpdateRequest {
            context: request.context,
            config: request.config,
            plan: &plan,
            prior: &prior,
            identity: &Value::Null,
        };
        let mut updated = UpdateResponse {
            state: prior.clone(),
            ..UpdateResponse::default()
        };
        let outcome = self
            .update_locked(update, Occasion::Adoption, &mut updated)
            .await;
        response.diagnostics.extend(updated.diagnostics);
        outcome.map_err(|failure| {
            failure.and(&format!(
                "The object{shown_ids} already exists, and the provider could not adopt it. It is \
                 not in the state, and the next apply tries again."
            ))
        })?;
        response.diagnostics.warning(
            format!(
                "{} was adopted instead of created",
                self.declaration.type_name
            ),
            format!(
                "The object{shown_ids} already existed, and the provider updated it to match the \
                 configuration. Terraform now manages it, and {}. If that is not intended, run \
                 `terraform state rm`, and change or remove the resource block.",
                self.describe_destroy()
            ),
        );
        response.created(updated.state);
        Ok(Adoption::Done)
    }

    /// Reads the object with the planned id, or else searches for it with `find`.
    async fn existing(
        &self,
        exchange: &Exchange<'_>,
        plan: &Value,
    ) -> Result<Option<Decoded>, Failure> {
        let binding = self.declaration.binding;
        if self.missing_identity(plan).is_empty() && binding.read.is_some() {
            return self.fetch(exchange, plan).await;
        }
        match binding.find {
            Some(list) => self.find(exchange, list, plan).await,
            None => Ok(None),
        }
    }

    /// Converts an object that was found to a state, with the ids of `plan` where it has none.
    fn known(&self, plan: &Value, decoded: &Decoded) -> Value {
        let attributes = self.declaration.attributes;
        let mut found = decoded.value.clone();
        fill(&mut found, &self.identity(), plan);
        let mut start = nothing(attributes);
        for name in self.identity() {
            if let Some(value) = look_up(&found, name) {
                put_into(attributes, &mut start, name, value.clone());
            }
        }
        compare(attributes, &start, &found, Against::State).value
    }

    /// Fails if the existing object `prior` differs from the plan in an attribute that forces replacement.
    fn check_updatable(&self, plan: &Value, prior: &Value, shown_ids: &str) -> Result<(), Failure> {
        let identity = self.identity();
        let fixed = self.declaration.attributes.iter().filter(|attribute| {
            let planned = plan.attribute(attribute.name).unwrap_or(&Value::Null);
            let known = prior.attribute(attribute.name).unwrap_or(&Value::Null);
            attribute.replaces
                && attribute.returned
                && planned.is_wholly_known()
                && !identity.contains(&attribute.name)
                && changed(attribute, planned, known)
        });
        let conditions = self.declaration.binding.replaced_when.iter();
        let met = conditions.filter_map(|(name, change)| {
            let attribute =
                declared(self.declaration.attributes, name).filter(|one| one.returned)?;
            let planned = look_up(plan, name).filter(|value| !value.is_unknown())?;
            let known = look_up(prior, name).unwrap_or(&Value::Null);
            may_be_change(*change, attribute, known, planned).then_some(*name)
        });
        let names = fixed.map(|one| one.name).chain(met);
        let names = names.chain(self.lists_in_conflict(plan, prior));
        let mut names: Vec<_> = names.map(|name| format!("`{name}`")).collect();
        names.dedup();
        match names.is_empty() {
            true => Ok(()),
            false => Err(Failure::new(format!(
                "The object{shown_ids} already exists, but the provider cannot adopt it: it differs \
                 in {}, which cannot be updated. Change the configuration to match the object, \
                 or delete the object first.",
                names.join(" and ")
            ))),
        }
    }
}
