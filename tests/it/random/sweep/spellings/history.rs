//! What one run of a draw has done, and where it differs from a run in another spelling.
//!
//! The manual states these differences. A history is compared up to the first one that applies.
//!
//! | Stated difference | In the comparison |
//! | --- | --- |
//! | A map's order has no meaning | Arrays of objects, and the writes of a step, are sorted |
//! | Nor does it change a map's state | An update that sends nothing, and only sorts the state's list, may be no change |
//! | A map keeps an order that a read has given it | It then ends at an apply that fails, perhaps at another element |
//! | An import cannot see the configuration, so the next plan has the version | That plan may be an update |
//! | No refresh reads a twin | It ends if a refresh has changed the stored secret |
//! | A value that a failed update may have changed is sent again | It ends where the stored secret only gets a warning |
//! | A request repeats only a configured value | It ends at a stop under `ignore_changes` |
//! | No state has the last value of a computed secret | It ends if a configuration removes one |
//! | A twin needs its mapping line | It ends if the next mapping has no twin |

use super::spelling::{self, Lists, Secrets, Spelling, each_object};
use fake_api::Request;
use serde_json::Value as Json;
use std::collections::BTreeSet;
use std::fmt;
use std::sync::{Arc, Mutex};
use tfsdk_rest::observe::Stop;
use tfsdk_testing::{Action, Message};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Step {
    /// `None` if it has failed.
    Plan(Option<Action>),
    Apply,
    Import,
    Destroy,
}

struct Event {
    step: Step,
    config: Json,
    writes: Vec<String>,
    messages: Vec<Message>,
    stops: BTreeSet<Stop>,
    state: String,
    /// No apply has succeeded since the last import.
    is_imported: bool,
    /// It is a plan whose apply has only sorted a list in the state.
    only_sorts: bool,
    leaks: bool,
}

pub struct History {
    pub spelling: Spelling,
    /// The requests since the last event.
    pub requests: Arc<Mutex<Vec<Request>>>,
    /// The stops since the last event.
    pub stops: BTreeSet<Stop>,
    pub has_list: bool,
    /// The elements in which a configuration has set a secret; `""` stands for the object itself.
    owners: BTreeSet<String>,
    secrets: BTreeSet<String>,
    events: Vec<Event>,
    /// How many events a run with twins must share.
    shared_with_twins: usize,
    /// The same for a run with maps.
    shared_with_maps: usize,
    /// Whether the last refresh has left a list in another order than a map has.
    is_unsorted: bool,
    was_unsorted: bool,
    is_imported: bool,
}

impl History {
    pub fn new(spelling: Spelling) -> Self {
        Self {
            spelling,
            requests: Arc::default(),
            stops: BTreeSet::new(),
            has_list: false,
            owners: BTreeSet::new(),
            secrets: BTreeSet::new(),
            events: Vec::new(),
            shared_with_twins: usize::MAX,
            shared_with_maps: usize::MAX,
            is_unsorted: false,
            was_unsorted: false,
            is_imported: false,
        }
    }

    pub fn use_schema(&mut self, secrets: &BTreeSet<String>) {
        if !self.secrets.is_subset(secrets) {
            self.end_for_twins();
        }
        self.secrets.clone_from(secrets);
    }

    pub fn spell(&mut self, config: &Json) -> Json {
        self.has_list |= spelling::has_list(config);
        let values = values(config, &self.secrets);
        self.owners
            .extend(values.into_iter().map(|(owner, _)| owner));
        self.spelling.config(config, &self.secrets)
    }

    pub fn note_refresh(&mut self, before: &Json, after: &Json) {
        self.is_unsorted = !spelling::is_sorted(after);
        self.was_unsorted |= self.is_unsorted;
        let [old, new] = [before, after].map(|state| values(state, &self.secrets));
        let is_stand_in = |text: &str| text.contains("**") || text.contains("$2");
        let has_new = new.difference(&old).any(|(_, text)| !is_stand_in(text));
        if has_new || loses_value(before, after, &self.secrets) {
            self.end_for_twins();
        }
    }

    /// `computed` has the names of the secrets that the server may choose.
    pub fn note_removal(&mut self, state: &Json, config: &Json, computed: &BTreeSet<String>) {
        if loses_value(state, config, computed) {
            self.end_for_twins();
        }
    }

    pub fn end_for_twins(&mut self) {
        self.shared_with_twins = self.shared_with_twins.min(self.events.len());
    }

    pub fn add(
        &mut self,
        step: Step,
        config: &Json,
        messages: &[Message],
        state: String,
        secrets: &BTreeSet<String>,
    ) {
        let requests = std::mem::take(&mut *self.requests.lock().unwrap());
        let writes = requests.iter().filter(|request| request.method() != "GET");
        let mut writes: Vec<_> = writes.map(|request| self.describe(request)).collect();
        if self.spelling.lists != Lists::AsDrawn {
            writes.sort();
        }
        let is_applied = step == Step::Apply && messages.iter().all(|message| !message.is_error);
        if step == Step::Apply && !is_applied && self.was_unsorted {
            self.shared_with_maps = self.shared_with_maps.min(self.events.len());
        }
        let twins = secrets.iter().map(|name| format!("{name}_wo")).collect();
        let was_applied = self
            .events
            .last()
            .is_some_and(|last| last.step == Step::Apply);
        let must_be_clean = is_applied || was_applied && step == Step::Plan(Some(Action::NoOp));
        let is_stored = |(_, text): &(String, String)| text.len() > 8 && state.contains(text);
        let leaks = must_be_clean
            && !ignores_changes(config)
            && values(config, &twins).iter().any(is_stored);
        self.events.push(Event {
            step,
            config: config.clone(),
            writes,
            messages: messages.to_vec(),
            stops: std::mem::take(&mut self.stops),
            state,
            is_imported: self.is_imported,
            only_sorts: false,
            leaks,
        });
        if let [.., plan, apply] = &mut self.events[..] {
            plan.only_sorts = self.is_unsorted && apply.is_empty_apply();
        }
        self.is_imported = step == Step::Import || self.is_imported && !is_applied;
    }

    fn describe(&self, request: &Request) -> String {
        let mut body = request.json();
        if self.spelling.lists != Lists::AsDrawn {
            sort_objects(&mut body);
        }
        format!("{} {body}", request.line)
    }

    /// Those that change a configuration of this run.
    pub fn other_spellings(&self) -> Vec<Spelling> {
        let mut all = Vec::new();
        let lists = match self.spelling.lists {
            Lists::AsDrawn => Lists::AsDrawn,
            Lists::Keyed | Lists::Maps if self.has_list => Lists::Maps,
            Lists::Keyed | Lists::Maps => return Vec::new(),
        };
        if lists == Lists::Maps {
            all.push(Secrets::Stored);
        }
        if !self.owners.is_empty() {
            all.push(Secrets::Twins);
        }
        if self.owners.len() > 1 {
            all.push(Secrets::Mixed);
        }
        all.into_iter()
            .map(|secrets| Spelling { secrets, lists })
            .collect()
    }

    /// `self` is in the usual spelling.
    pub fn first_difference(&self, other: &Self) -> Option<String> {
        let mut end = usize::MAX;
        if other.spelling.secrets != Secrets::Stored {
            end = self.shared_with_twins;
        }
        if other.spelling.lists == Lists::Maps {
            end = end.min(self.shared_with_maps);
        }
        let [expected, found] = [self, other].map(|history| {
            let events = history.events.iter().enumerate();
            events
                .filter(|(_, event)| !event.is_empty_apply())
                .collect::<Vec<_>>()
        });
        for position in 0..expected.len().max(found.len()) {
            let [expected, found] = [&expected, &found].map(|events| events.get(position));
            let (index, expected) = expected.copied().unzip();
            let found = found.map(|(_, event)| *event);
            if index.unwrap_or(self.events.len()) >= end
                || found.is_some_and(Event::is_stop_for_ignored)
            {
                break;
            }
            let spares_sorting = other.spelling.lists == Lists::Maps
                && expected.is_some_and(|event| event.only_sorts)
                && found.is_some_and(|event| event.step == Step::Plan(Some(Action::NoOp)));
            if !spares_sorting && expected.map(Event::outcome) != found.map(Event::outcome) {
                let [expected, found] = [expected, found].map(|event| {
                    event.map_or_else(|| "    nothing\n".to_owned(), Event::to_string)
                });
                return Some(format!(
                    "  step {position} was\n{expected}  and is\n{found}"
                ));
            }
        }
        let leak = other.events.iter().find(|event| event.leaks)?;
        Some(format!("  the state has a write-only value\n{leak}"))
    }
}

impl Event {
    fn outcome(&self) -> (Step, &[String], BTreeSet<(bool, &str)>) {
        let step = match self.step {
            Step::Plan(Some(Action::NoOp)) if self.is_imported => Step::Plan(Some(Action::Update)),
            step => step,
        };
        let messages = self.messages.iter();
        let summaries = messages.map(|message| (message.is_error, message.summary.as_str()));
        (step, &self.writes, summaries.collect())
    }

    fn is_empty_apply(&self) -> bool {
        self.step == Step::Apply && self.writes.is_empty() && self.messages.is_empty()
    }

    fn is_stop_for_ignored(&self) -> bool {
        let uses_twin = self.config.to_string().contains("_wo_version");
        ignores_changes(&self.config) && uses_twin && self.stops.contains(&Stop::Secret)
    }
}

impl fmt::Display for Event {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "    {:?} {}", self.step, self.config)?;
        for write in &self.writes {
            writeln!(f, "      {write}")?;
        }
        for message in &self.messages {
            let detail = message.detail.replace('\n', " ");
            writeln!(f, "      {}: {detail:.400}", message.summary)?;
        }
        writeln!(f, "      state: {}", self.state)
    }
}

impl fmt::Display for History {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "{:?}", self.spelling)?;
        self.events.iter().try_for_each(|event| event.fmt(f))
    }
}

fn ignores_changes(config: &Json) -> bool {
    !config["lifecycle"]["ignore_changes"][0].is_null()
}

/// The JSON of each argument with one of these `names`, after the name of its element.
fn values(object: &Json, names: &BTreeSet<String>) -> BTreeSet<(String, String)> {
    let mut found = BTreeSet::new();
    each_object(&mut object.clone(), "", &mut |owner, members| {
        let values = names.iter().filter_map(|name| members.get(name));
        let set = values.filter(|value| !value.is_null());
        found.extend(set.map(|value| (owner.to_owned(), value.to_string())));
    });
    found
}

/// Whether an object that is still in `after` has lost an argument with one of these `names`.
fn loses_value(before: &Json, after: &Json, names: &BTreeSet<String>) -> bool {
    let mut owners = BTreeSet::new();
    each_object(&mut after.clone(), "", &mut |owner, _| {
        owners.insert(owner.to_owned());
    });
    names.iter().any(|name| {
        let name = BTreeSet::from([name.clone()]);
        let [old, new] = [before, after].map(|object| values(object, &name));
        let is_lost =
            |owner: &String| owners.contains(owner) && new.iter().all(|(other, _)| other != owner);
        old.iter().any(|(owner, _)| is_lost(owner))
    })
}

fn sort_objects(json: &mut Json) {
    match json {
        Json::Array(elements) => {
            elements.iter_mut().for_each(sort_objects);
            if elements.iter().all(Json::is_object) {
                elements.sort_by_key(Json::to_string);
            }
        }
        Json::Object(members) => members.values_mut().for_each(sort_objects),
        _ => {}
    }
}
