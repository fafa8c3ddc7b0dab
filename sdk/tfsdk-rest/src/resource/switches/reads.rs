//! Reads the object before and between switches, and stores the switched values, such as `status`, in
//! [`Switching::current`]. A value that no read returns stays as the prior state or the last switch has left it.
//!
//! For example, if the create has sent `host = "a"` and the first read has no host, the server may still be attaching the
//! disk. Reading again avoids an `attach` that it would refuse.

use super::errors::not_found;
use super::switching::Switching;
use crate::exchange::{Retries, check_types};
use crate::failure::Failure;
use crate::resource::state::settle;
use crate::resource::waiting::consistency;
use crate::resource::{read, write};
use crate::value::{at, is_zero, places};
use crate::wire::request::Phase;
use tfsdk::Value;

impl Switching<'_> {
    /// Reads the object, and updates the current values. Returns whether the object exists.
    pub(super) async fn read(&mut self, object: &Value) -> Result<bool, Failure> {
        let (resource, exchange) = (self.resource, self.exchange);
        // Without a read operation, the values stay as they are assumed to be.
        if resource.declaration.binding.read.is_none() {
            return Ok(true);
        }
        let stored = match self.decision.phase {
            // A new object may not be readable at once, so a 404 is retried.
            Phase::Create => {
                Box::pin(consistency::fetch_new(
                    resource.declaration,
                    exchange,
                    object,
                ))
                .await?
            }
            Phase::Update => Box::pin(read::fetch(resource.declaration, exchange, object)).await?,
        };
        let Some(stored) = stored else {
            return Ok(false);
        };
        check_types(exchange, &stored)?;
        self.update_current(&stored.value);
        Ok(true)
    }

    /// Like `read`, but reuses a read that no write has followed.
    pub(super) async fn read_if_outdated(&mut self, object: &Value) -> Result<bool, Failure> {
        let write_count = self.exchange.ledger().entries().len();
        if self.writes_at_last_read == Some(write_count) {
            return Ok(true);
        }
        // The baseline is the read before the update. It holds until the first write, but may lack the values that only
        // a further read operation returns.
        let baseline = self.exchange.pre_read().baseline();
        match baseline {
            Some(read)
                if write_count == 0 && !read::has_further_reads(self.resource.declaration) =>
            {
                self.update_current(&read.value);
                Ok(true)
            }
            _ => self.read(object).await,
        }
    }

    fn update_current(&mut self, stored: &Value) {
        let prior = self.decision.content().prior;
        let refreshed = settle::refreshed(self.resource, prior, stored.clone());
        for (address, current) in &mut self.current {
            if !self.routes.is_read(address) {
                continue;
            }
            let (in_prior, read) = (at(prior, address), at(stored, address));
            // If a refresh would keep the prior value, the server has only spelled it differently, and no switch is needed.
            let is_unchanged =
                !in_prior.is_null() && !read.is_null() && in_prior == at(&refreshed, address);
            current.clone_from(if is_unchanged { in_prior } else { read });
        }
        self.writes_at_last_read = Some(self.exchange.ledger().entries().len());
    }

    /// Assumes that the server has stored the values that the create has sent, until a read shows others.
    pub(super) fn take_created_values(&mut self) {
        let (declaration, plan) = (self.resource.declaration, self.decision.content().plan);
        for (address, value) in &mut self.current {
            let chain = places::chain(declaration.attributes, address);
            let create = declaration.binding.create.as_ref();
            let is_sent = !chain.is_empty()
                && create
                    .is_some_and(|create| write::takes(declaration, create, &chain, Phase::Create));
            if is_sent && !at(plan, address).is_unknown() {
                value.clone_from(at(plan, address));
            }
        }
    }

    /// Reads again, for as long as reads may lag, while a value that the create has sent is null.
    pub(super) async fn await_created_values(&mut self, object: &Value) -> Result<(), Failure> {
        let (exchange, mut sent) = (self.exchange, self.current.clone());
        // Responses may omit `false`, 0 and `""`, so those are not awaited.
        sent.retain(|_, value| !is_zero(value));
        let mut retries = Retries::new(
            exchange,
            Some(consistency::lag(self.resource.declaration, exchange)),
        );
        while self.read(object).await? {
            let is_pending = sent.keys().any(|address| self.current[address].is_null());
            if !is_pending || !retries.pause().await {
                return Ok(());
            }
        }
        Err(not_found())
    }
}
