//! Reading an object.

use super::RestResource;
use crate::exchange::{Exchange, Reply, fitting, further_reads, other_forms};
use crate::failure::Failure;
use crate::hooks::Known;
use crate::value::{look_up, nothing, put};
use crate::wire::response::{self, Decoded, is_disguised};
use tfsdk::Value;
use tfsdk::resource::{ReadRequest, ReadResponse};

/// The result of looking for an object.
#[derive(Debug)]
pub(super) enum Lookup {
    Found(Decoded),
    /// The API returned a list without the object, or the object marked as deleted.
    Absent,
    /// The response was "not found", which need not come from the API.
    NotFound,
}

impl Lookup {
    pub(super) fn found(self) -> Option<Decoded> {
        match self {
            Self::Found(decoded) => Some(decoded),
            Self::Absent | Self::NotFound => None,
        }
    }
}

impl RestResource {
    pub(super) async fn refresh(
        &self,
        request: ReadRequest<'_>,
        response: &mut ReadResponse,
    ) -> Result<(), Failure> {
        if self.declaration.binding.read.is_none() {
            return Ok(());
        }
        let known = Known::nothing().prior(request.prior);
        let exchange = self.exchange(self.client()?, request.context, known);
        let Some(resumed) = self.go_on(&exchange, request.prior, response).await? else {
            response.state = None;
            return Ok(());
        };
        let prior = &resumed;
        let Some(mut decoded) = self.fetch_unless_gone(&exchange, prior).await? else {
            response.state = None;
            return Ok(());
        };
        self.remember_endpoint();
        fitting(&exchange, &decoded)?;
        other_forms(&exchange, &decoded, &mut response.diagnostics);
        // The object was found by these, so they hold, however the API spells them itself.
        for name in self.identity() {
            if let Some(value) = look_up(prior, name).filter(|value| !value.is_null()) {
                put(&mut decoded.value, name, value.clone());
            }
        }
        response.state = Some(self.refreshed(prior, decoded.value));
        Ok(())
    }

    /// The object that `known` identifies; `None` when there is none.
    pub(super) async fn fetch(
        &self,
        exchange: &Exchange<'_>,
        known: &Value,
    ) -> Result<Option<Decoded>, Failure> {
        Ok(self.look_up(exchange, known).await?.found())
    }

    pub(super) async fn look_up(
        &self,
        exchange: &Exchange<'_>,
        known: &Value,
    ) -> Result<Lookup, Failure> {
        let mut lookup = self.main_read(exchange, known).await?;
        if let Lookup::Found(object) = &mut lookup
            && self.has_further_reads()
        {
            let resource = self.declaration;
            Box::pin(further_reads::complete(resource, exchange, known, object)).await?;
        }
        Ok(lookup)
    }

    /// Whether no single response has the whole object.
    pub(super) fn has_further_reads(&self) -> bool {
        further_reads::of(self.declaration).next().is_some()
    }

    /// The object without what further reads supply, which may fail until it is ready.
    pub(super) async fn fetch_main(
        &self,
        exchange: &Exchange<'_>,
        known: &Value,
    ) -> Result<Option<Decoded>, Failure> {
        Ok(self.main_read(exchange, known).await?.found())
    }

    /// The object with at least the attribute at `address`.
    pub(super) async fn fetch_with(
        &self,
        exchange: &Exchange<'_>,
        known: &Value,
        address: &str,
    ) -> Result<Option<Decoded>, Failure> {
        let mut supplied = further_reads::of(self.declaration).flat_map(further_reads::supplied);
        match supplied.any(|name| address.split('.').next() == Some(name)) {
            true => self.fetch(exchange, known).await,
            false => self.fetch_main(exchange, known).await,
        }
    }

    async fn main_read(&self, exchange: &Exchange<'_>, known: &Value) -> Result<Lookup, Failure> {
        let Some(read) = &self.declaration.binding.read else {
            return Ok(Lookup::Absent);
        };
        if !read.among.is_empty() {
            return self.search(exchange, read, known, None).await;
        }
        let accepted = match exchange.call(read, known, None).await? {
            Reply::Gone(_) => return Ok(Lookup::NotFound),
            reply => reply.accepted()?,
        };
        if let Some(sign) = self.declaration.binding.soft_delete
            && let Some(json) = exchange.json(read, &accepted, self.declaration.attributes)?
            && response::unwrap(&json, read.unwraps)
                .is_some_and(|object| response::is_deleted(sign, object))
        {
            return Ok(Lookup::Absent);
        }
        let attributes = self.declaration.attributes;
        let supplied = || further_reads::of(self.declaration).flat_map(further_reads::supplied);
        let is_elsewhere = |name| supplied().any(|one| *one == name);
        if attributes
            .iter()
            .all(|one| !one.returned || is_elsewhere(one.name))
        {
            // That it is there is all that can be known.
            return Ok(Lookup::Found(Decoded {
                value: nothing(attributes),
                misfits: Vec::new(),
                lacks: Vec::new(),
            }));
        }
        match exchange.object(read, &accepted)? {
            // Read as an object without values, it would be planned to be replaced.
            Some(decoded) if is_disguised(attributes, &decoded, &accepted.response.body) => {
                Err(exchange.disguised(&accepted, "the object"))
            }
            Some(decoded) => Ok(Lookup::Found(decoded)),
            None => Err(Failure::new(format!(
                "{} returned an empty response instead of the object. If this persists, report \
                 it to the provider's maintainer.",
                accepted.call
            ))),
        }
    }
}
