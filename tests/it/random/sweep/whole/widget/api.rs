//! The server of a draw, with the faults that come after it has stored a write.

use super::tasks::Tasks;
use crate::random::sweep::draw::Draw;
use crate::random::sweep::gate;
use crate::random::sweep::server::Server;
use crate::random::sweep::whole::terraform::Signals;
use fake_api::{FakeApi, Request, Response};
use serde_json::json;

/// What follows a stored write.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mishap {
    ServerError,
    Interrupt,
    /// Ctrl-C at the first poll of the task that is held.
    InterruptAtPoll,
}

pub struct WidgetApi {
    pub server: Server,
    /// The mishap, and how many writes go well before it.
    pub mishap: Option<(Mishap, usize)>,
    /// Whether a create overwrites and returns the widget that exists.
    pub upserts: bool,
    pub tasks: Option<Tasks>,
    /// The operation that returns 500 for the rest of the apply.
    failing: Option<String>,
}

/// Long enough for the real Terraform to stop its provider.
const INTERRUPT_MILLISECONDS: u64 = 1500;

impl WidgetApi {
    pub fn start(draw: &Draw, signals: &Signals) -> FakeApi<Self> {
        let api = Self {
            server: Server::new(draw),
            mishap: None,
            upserts: false,
            tasks: None,
            failing: None,
        };
        let (draw, signals) = (draw.clone(), signals.clone());
        FakeApi::start(api, move |api, request| {
            let response = api.respond(&draw, request, &signals);
            let line = format!("{} -> {}", request.summary(), response.status);
            signals.log.lock().unwrap().push(line);
            response
        })
    }

    pub fn recover(&mut self) {
        self.mishap = None;
        self.failing = None;
        self.server.busy = 0;
    }

    fn respond(&mut self, draw: &Draw, request: &Request, signals: &Signals) -> Response {
        if let Some(tasks) = &mut self.tasks {
            if tasks.is_held(request) && self.mishap.take().is_some() {
                signals.interrupt.notify_one();
            }
            let mut store = || gate::respond(draw, &mut self.server, request);
            return match request.method() {
                "GET" => tasks.poll(request).unwrap_or_else(&mut store),
                _ => tasks.start(request, store),
            };
        }
        let operation = format!("{} {}", request.method(), request.path());
        if self.upserts && operation == "POST /widgets" && !self.server.stored.is_null() {
            self.server.created -= 1;
        }
        let response = gate::respond(draw, &mut self.server, request);
        if request.method() != "GET" && response.status < 300 {
            match self.mishap.take() {
                Some((Mishap::ServerError, 0)) => self.failing = Some(operation.clone()),
                Some((Mishap::Interrupt, 0)) => {
                    signals.interrupt.notify_one();
                    return response.after(INTERRUPT_MILLISECONDS);
                }
                Some((mishap, writes)) => self.mishap = Some((mishap, writes - 1)),
                None => {}
            }
        }
        match self.failing == Some(operation) {
            true => Response::new(500, json!({"message": "the audit log is full"})),
            false => response,
        }
    }
}
