//! Makes each write of a widget's server start a task. A draw chooses how tasks are announced, their words, and the
//! fate of one of them.

use crate::random::sweep::draw::Dice;
use fake_api::{Request, Response};
use serde_json::{Value as Json, json};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Announcement {
    /// In a header that the mapping names.
    Declared,
    /// `Operation-Location` on a 202.
    Standard,
    /// The same beside the status that the write would have anyway.
    StandardOnSuccess,
    /// `Location` on a 202, relative to the request.
    Relative,
    /// A `status_url` in the body of a 202.
    Linked,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fate {
    Succeeds,
    Fails,
    /// The poll that reports the failure has the status 409.
    FailsWithConflict,
    /// It succeeds, but the credentials may not read it.
    Hidden,
}

impl Fate {
    pub fn is_failure(self) -> bool {
        matches!(self, Self::Fails | Self::FailsWithConflict)
    }
}

#[derive(Clone, Copy, Debug)]
pub struct Style {
    pub announcement: Announcement,
    /// For running, succeeded and failed.
    words: [&'static str; 3],
    pub has_safeguard: bool,
}

impl Style {
    pub fn new(dice: &mut Dice) -> Self {
        use Announcement::*;
        Self {
            announcement: dice.pick(&[
                Declared,
                Declared,
                Standard,
                StandardOnSuccess,
                Relative,
                Linked,
            ]),
            words: [
                dice.pick(&[
                    "running",
                    "InProgress",
                    "NOT_STARTED",
                    "work-in-progress",
                    "kneading",
                    "parked",
                ]),
                dice.pick(&["succeeded", "SUCCESS", "Done", "work-completed"]),
                dice.pick(&["failed", "Cancelled", "CANCELED", "TimedOut", "work-error"]),
            ],
            has_safeguard: dice.chance(50),
        }
    }

    /// Adds the wait and the safeguard to the widget's `entry`. The wait has the words in another case than the server.
    pub fn add_to(self, entry: &mut Json) {
        entry["safeguards"] = json!({"known_outcomes": self.has_safeguard});
        if self.announcement == Announcement::Declared {
            let [_, done, fail] = self.words.map(str::to_lowercase);
            let mut waits = vec![json!({"every": "1ms", "operation":
                {"url": "header:X-Job", "field": "status", "done": [done], "fail": [fail]}})];
            waits.extend(entry.get("wait").cloned());
            entry["wait"] = json!(waits);
        }
    }
}

struct Task {
    fate: Fate,
    /// How many more polls show it running.
    polls_left: usize,
    has_ended: bool,
}

pub struct Tasks {
    style: Style,
    all: Vec<Task>,
    /// The fate of one task, and how many succeed before it.
    pub next: Option<(Fate, usize)>,
    /// Whether that task runs until it is released.
    pub holds: bool,
    /// The index of that task, once it has started.
    pub chosen: Option<usize>,
    /// The writes that have come while a task was running.
    pub early_writes: Vec<String>,
}

impl Tasks {
    pub fn new(style: Style) -> Self {
        Self {
            style,
            all: Vec::new(),
            next: None,
            holds: false,
            chosen: None,
            early_writes: Vec::new(),
        }
    }

    pub fn is_running(&self) -> bool {
        self.all.iter().any(|task| !task.has_ended)
    }

    pub fn is_held(&self, request: &Request) -> bool {
        self.holds && self.chosen.is_some() && self.chosen == Self::index(request)
    }

    fn index(request: &Request) -> Option<usize> {
        request.path().strip_prefix("/tasks/")?.parse().ok()
    }

    /// `None` unless `request` is a poll.
    pub fn poll(&mut self, request: &Request) -> Option<Response> {
        let (is_held, [running, done, failed]) = (self.is_held(request), self.style.words);
        let task = self.all.get_mut(Self::index(request)?)?;
        let failure = json!({"status": failed, "error": {"message": "no clay"}});
        if task.fate != Fate::Hidden && (is_held || task.polls_left > 0) {
            task.polls_left -= usize::from(!is_held);
            return Some(Response::new(200, json!({"status": running})));
        }
        task.has_ended = true;
        Some(match task.fate {
            Fate::Succeeds => Response::new(200, json!({"status": done})),
            Fate::Fails => Response::new(200, failure),
            Fate::FailsWithConflict => Response::new(409, failure),
            Fate::Hidden => Response::new(403, json!({"message": "not yours"})),
        })
    }

    /// Responds to a write, which `store` carries out. One that fails changes nothing, but leaves a half-made widget.
    pub fn start(&mut self, request: &Request, store: impl FnOnce() -> Response) -> Response {
        if self.is_running() {
            self.early_writes.push(request.summary());
        }
        let chosen = self.next.filter(|(_, before)| *before == 0);
        let fate = chosen.map_or(Fate::Succeeds, |(fate, _)| fate);
        let is_stored = !fate.is_failure() || request.path() == "/widgets";
        let response = if is_stored {
            store()
        } else {
            Response::empty(202)
        };
        if response.status >= 300 {
            return response;
        }
        self.next = self
            .next
            .and_then(|(fate, before)| Some((fate, before.checked_sub(1)?)));
        self.chosen = chosen.map(|_| self.all.len()).or(self.chosen);
        let url = format!("/tasks/{}", self.all.len());
        self.all.push(Task {
            fate,
            polls_left: usize::from(chosen.is_some()),
            has_ended: false,
        });
        self.announce(request, response, url)
    }

    fn announce(&self, request: &Request, mut response: Response, url: String) -> Response {
        if self.style.announcement != Announcement::StandardOnSuccess {
            response.status = 202;
        }
        match self.style.announcement {
            Announcement::Declared => response.header("x-job", url),
            Announcement::Standard | Announcement::StandardOnSuccess => {
                response.header("operation-location", url)
            }
            Announcement::Relative => {
                let depth = request.path().matches('/').count() - 1;
                response.header("location", format!("{}{}", "../".repeat(depth), &url[1..]))
            }
            Announcement::Linked => {
                let mut body = response.body;
                body["status_url"] = json!(url);
                Response::new(202, body)
            }
        }
    }
}
