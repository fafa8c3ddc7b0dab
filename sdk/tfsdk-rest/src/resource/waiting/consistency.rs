//! Servers that do not agree at once.

use crate::declaration::Operation;
use crate::exchange::Exchange;
use crate::failure::Failure;
use crate::resource::RestResource;
use crate::wire::response::Decoded;
use std::time::{Duration, Instant};
use tfsdk::Value;

/// The longest pause between two reads.
const LONGEST: Duration = Duration::from_secs(5);
/// How long reads may differ before the last one is taken as it is.
const PATIENCE: Duration = Duration::from_secs(60);

/// Where an object is looked for.
#[derive(Clone, Copy, Debug)]
pub(in crate::resource) enum Sought<'a> {
    /// Where its id says.
    ByItsId,
    /// Among the elements of a list, apart from one that was there before.
    In {
        list: &'static Operation,
        except: Option<&'a Value>,
    },
}

/// The pauses between reads that may lag behind a write.
pub(in crate::resource) struct Retries<'a> {
    exchange: &'a Exchange<'a>,
    started: Instant,
    limit: Option<Duration>,
    count: u32,
    next: Duration,
}

impl Retries<'_> {
    /// Waits before the next read; false if there is to be none.
    pub(in crate::resource) async fn pause(&mut self) -> bool {
        let Exchange {
            client, context, ..
        } = self.exchange;
        let is_over = self
            .limit
            .map_or(self.count >= 3, |limit| self.started.elapsed() >= limit);
        if is_over || context.is_cancelled() {
            return false;
        }
        client.pause_for(context, self.next).await;
        self.count += 1;
        self.next = (self.next * 2).min(LONGEST);
        true
    }
}

impl RestResource {
    /// Whether the answer to a change alone does not tell what the next read finds.
    pub(in crate::resource) fn reads_must_agree(&self) -> bool {
        let consistency = self.declaration.binding.consistency;
        consistency.is_some_and(|consistency| consistency.alike > 1)
    }

    /// The object that has just been made, which may not be found for a while.
    pub(in crate::resource) async fn find_made(
        &self,
        exchange: &Exchange<'_>,
        known: &Value,
    ) -> Result<Option<Decoded>, Failure> {
        self.find_later(exchange, Sought::ByItsId, known).await
    }

    /// The object, as soon as it is found: at once, or when all servers know of it.
    pub(in crate::resource) async fn find_later(
        &self,
        exchange: &Exchange<'_>,
        sought: Sought<'_>,
        known: &Value,
    ) -> Result<Option<Decoded>, Failure> {
        let mut retries = self.read_retries(exchange);
        loop {
            let found = match sought {
                Sought::ByItsId => self.fetch(exchange, known).await?,
                Sought::In { list, except } => {
                    self.search(exchange, list, known, except).await?.found()
                }
            };
            if found.is_some() || !retries.pause().await {
                return Ok(found);
            }
        }
    }

    /// Whether an object that was just read disappears, as it does after a delete that reads lag behind.
    pub(in crate::resource) async fn vanishes(
        &self,
        exchange: &Exchange<'_>,
        known: &Value,
    ) -> bool {
        let mut retries = self.read_retries(exchange);
        while retries.pause().await {
            if matches!(self.fetch(exchange, known).await, Ok(None)) {
                return true;
            }
        }
        false
    }

    pub(in crate::resource) fn read_retries<'a>(&self, exchange: &'a Exchange<'a>) -> Retries<'a> {
        let consistency = self.declaration.binding.consistency;
        Retries {
            exchange,
            started: Instant::now(),
            limit: consistency.map(|consistency| consistency.read_retry),
            count: 0,
            next: exchange.client.first_pause(),
        }
    }

    /// Reads again until enough reads in a row are alike.
    pub(in crate::resource) async fn agreed(
        &self,
        exchange: &Exchange<'_>,
        known: &Value,
        mut last: Decoded,
    ) -> Result<Decoded, Failure> {
        let Some(consistency) = self.declaration.binding.consistency else {
            return Ok(last);
        };
        let started = Instant::now();
        let mut alike = 1;
        while alike < consistency.alike
            && started.elapsed() < PATIENCE
            && !exchange.context.is_cancelled()
        {
            let pause = exchange.client.first_pause();
            exchange.client.pause_for(exchange.context, pause).await;
            match self.fetch(exchange, known).await? {
                Some(next) if next.value == last.value => alike += 1,
                Some(next) => {
                    alike = 1;
                    last = next;
                }
                None => alike = 0,
            }
        }
        Ok(last)
    }
}
