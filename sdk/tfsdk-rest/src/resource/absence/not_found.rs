//! Decides whether an object is gone that the read of a refresh did not find. For `GET /drinks/7 -> 404`, in order:
//!
//! 1. If the object was created a moment ago, reads are repeated while they may lag.
//! 2. If `GET /drinks` still has it, reads are repeated. It then stays in the state, with a warning.
//! 3. The list must not be denied. If the 404 may come from a proxy, probes must reach the API, and the object is read once more.
//! 4. Otherwise it is gone.
//!
//! Steps 2 and 3 are skipped if the API itself has reported the absence, such as by `"status": "deleted"`. The missing
//! objects of one refresh share their evidence through a [`SharedWalk`].

use super::shared_walk::SharedWalk;
use super::{Existence, access, proxy};
use crate::declaration::{Operation, Resource};
use crate::exchange::origin::Wording;
use crate::exchange::{Exchange, Retries};
use crate::failure::{Failure, NotFound, Observation, Warning};
use crate::resource::identity::evidence::WHOLE_BODY;
use crate::resource::identity::place::place;
use crate::resource::lookup::in_list::{self, Listed, Listing};
use crate::resource::read::{self, Lookup};
use crate::resource::waiting::consistency;
use crate::resource::{RestResource, import};
use crate::wire::response::{Decoded, deletion_mark, with_own_statuses};
use tfsdk::value::json::Json;
use tfsdk::{Diagnostics, Value};

pub(super) async fn verify_absence(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    lookup: &Lookup,
    known: &Value,
    diagnostics: &mut Diagnostics,
) -> Result<Existence, Failure> {
    let declaration = resource.declaration;
    // It is `None` if the API itself has reported the absence.
    let missing = lookup.not_found();
    let Some(read) = &declaration.binding.read else {
        return Ok(Existence::Gone);
    };
    let unfound = Unfound {
        resource,
        exchange,
        read,
        known,
        shared: &SharedWalk::of(declaration, exchange, known),
    };

    // Step 1. Both a 404 and a list without the object may come from a replica that lags.
    let searches_list = !read.among.is_empty();
    let may_lag = missing.is_some() || searches_list;
    if may_lag
        && consistency::lag_left(resource, exchange).is_some()
        && let Some(found) = unfound.await_new().await?
    {
        return Ok(Existence::Read(found));
    }
    let Some(missing) = missing else {
        return Ok(Existence::Gone);
    };

    // Step 2.
    let Listing {
        mut listed,
        element,
    } = unfound.shared.listing(declaration, exchange, known).await;
    if listed == Listed::Yes {
        // Either the read or the list lags, so both are repeated.
        if let Some(found) = unfound
            .fetch_again(consistency::read_retries(declaration, exchange))
            .await?
        {
            return Ok(Existence::Read(found));
        }
        listed = in_list::listed(declaration, exchange, known).await;
        if listed != Listed::No {
            return unfound.keep_in_state(&missing, element.as_ref(), diagnostics);
        }
    }

    // Step 3.
    if listed == Listed::Unknown && !unfound.shared.has_read_list().await {
        Box::pin(access::check_list(resource, exchange, known)).await?;
    }
    if !proxy::is_suspect(resource, &missing) {
        return Ok(Existence::Gone);
    }
    unfound.rule_out_proxy(&missing, listed, diagnostics).await
}

/// An object that `read` did not find.
#[derive(Clone, Copy)]
struct Unfound<'a> {
    resource: &'a RestResource,
    exchange: &'a Exchange<'a>,
    read: &'static Operation,
    known: &'a Value,
    shared: &'a SharedWalk,
}

impl Unfound<'_> {
    async fn fetch(self) -> Result<Option<Decoded>, Failure> {
        read::fetch(self.resource.declaration, self.exchange, self.known).await
    }

    async fn fetch_again(self, mut retries: Retries<'_>) -> Result<Option<Decoded>, Failure> {
        while retries.pause().await {
            if let Some(found) = self.fetch().await? {
                return Ok(Some(found));
            }
        }
        Ok(None)
    }

    /// Polls for a recently created object. Only one resource of a list polls at a time. A resource that had to wait
    /// for its turn has paused already, so it reads at once.
    async fn await_new(self) -> Result<Option<Decoded>, Failure> {
        let (_turn, has_waited) = match self.shared.polling.try_lock() {
            Ok(turn) => (turn, false),
            Err(_) => (self.shared.polling.lock().await, true),
        };
        if has_waited && let Some(found) = self.fetch().await? {
            return Ok(Some(found));
        }
        let lag = consistency::lag_left(self.resource, self.exchange).unwrap_or_default();
        self.fetch_again(Retries::new(self.exchange, Some(lag)))
            .await
    }

    /// Checks that the 404 came from the API. Other missing objects whose 404 is worded alike reuse the result.
    async fn rule_out_proxy(
        self,
        missing: &NotFound,
        listed: Listed,
        diagnostics: &mut Diagnostics,
    ) -> Result<Existence, Failure> {
        let Self {
            resource,
            exchange,
            read,
            known,
            shared,
        } = self;
        let wording = Some(Wording::of(missing));
        // The guard has the wording of the last 404 that passed this check, if any. While it is held, the other missing
        // objects wait for the result. There is no guard unless the shared walk has shown that the object is unlisted.
        let verified_404 = shared.verified_404(resource.declaration, known).await;
        if verified_404.as_deref() == Some(&wording) {
            return Ok(Existence::Gone);
        }
        // Otherwise it is `Listed::No`: the list was read to its end, which shows already that the API responds.
        let needs_probes = listed == Listed::Unknown;
        if needs_probes {
            proxy::reach_api(resource, exchange, read, missing, known).await?;
        }
        // The route may have come back between the read and the probe.
        if let Some(found) = self.fetch().await? {
            return Ok(Existence::Read(found));
        }
        // After a warning the wording does not count as verified, so the next object is checked too.
        let has_warned =
            needs_probes && proxy::check_web_page(resource, exchange, read, missing, diagnostics)?;
        if !has_warned && let Some(mut verified_404) = verified_404 {
            *verified_404 = wording;
        }
        Ok(Existence::Gone)
    }

    /// Keeps the state and warns, for an object that is listed as `element` but cannot be read. An import fails instead.
    fn keep_in_state(
        self,
        missing: &NotFound,
        element: Option<&Json>,
        diagnostics: &mut Diagnostics,
    ) -> Result<Existence, Failure> {
        let declaration = self.resource.declaration;
        let failure = Failure::new(format!(
            "{} returned {}, but the API's list has the object.",
            missing.call,
            missing.returned()
        ))
        .introduced_by("The provider cannot tell whether the object exists.");
        if import::is_first_read(self.resource) {
            return Err(failure.advise("Nothing was imported. Try again later."));
        }
        let observation =
            element.and_then(|element| self.suggest_soft_delete(declaration, element));
        let failure = failure
            .advise(
                "It stays in the state as it was last read. If reads lag behind writes, plan again later. If the object \
                 is really gone, remove it with `terraform state rm`.",
            )
            .suggest(declaration.type_name, observation);
        Warning::IncompleteRead.report(
            format!("{} was not refreshed", declaration.type_name),
            failure.to_string(),
            diagnostics,
        );
        Ok(Existence::Listed)
    }

    /// The list may keep deleted objects with a mark such as `"status": "deleted"`, which the mapping should name.
    fn suggest_soft_delete(
        self,
        declaration: &'static Resource,
        element: &Json,
    ) -> Option<Observation> {
        let (path, value) = deletion_mark(&with_own_statuses(declaration.type_name, element))?;
        // A suggestion is of no use if the message would have to mask or shorten its text.
        let is_printable = |text: &String| self.exchange.shown_text(text).as_str() == text;
        if !is_printable(&path) || !value.iter().all(is_printable) {
            return None;
        }
        Some(Observation::MarkedInList(
            place(declaration, self.read, WHOLE_BODY, path),
            value,
        ))
    }
}
