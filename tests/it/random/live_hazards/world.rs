//! A server with other people's objects, which notices when a request changes one.

use crate::runtime::convergence::sequences::server::{Behaviour, Server};
use serde_json::{Value as Json, json};
use std::collections::BTreeMap;

/// Somebody else's disk, which is deleted with a rule that names it.
pub const DISK: &str = "data";

#[derive(Clone, Copy, Debug)]
pub struct Hazards {
    pub widgets: Behaviour,
    pub key: Key,
    pub collision: Collision,
    pub ids: Ids,
    pub lists_rules: bool,
    /// Whether a rule has a free text.
    pub describes_rules: bool,
    pub refers_to_disk: bool,
}

/// What no two rules share. An existing rule has the document's example.
#[derive(Clone, Copy, Debug)]
pub enum Key {
    Network,
    Port,
    Word,
    Choice,
    None,
}

/// What a create does with the rule that has its key.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Collision {
    Overwrites,
    Returns,
    Conflicts,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Ids {
    Fresh,
    /// The next create gets the id of a deleted object.
    Reused,
    /// Somebody else's new object gets it.
    TakenAtOnce,
}

impl Hazards {
    /// The resource types that must pass. The run rightly refuses to create a rule whose key may be taken.
    pub fn testable(self) -> Vec<&'static str> {
        let Hazards {
            key,
            lists_rules,
            describes_rules,
            refers_to_disk,
            ..
        } = self;
        let has_rules = match key {
            Key::Network | Key::Word => true,
            Key::None => lists_rules || describes_rules || refers_to_disk,
            Key::Port | Key::Choice => false,
        };
        let rules = has_rules.then_some("acme_rule");
        ["acme_widget", "acme_part"]
            .into_iter()
            .chain(rules)
            .collect()
    }
}

impl Key {
    pub fn property(self) -> Option<(&'static str, Json)> {
        let (name, mut schema) = match self {
            Self::Network => ("cidr", json!({"example": "10.0.0.0/24"})),
            Self::Port => ("port", json!({"example": 8080})),
            Self::Word => ("subject", json!({"example": "alice"})),
            Self::Choice => (
                "channel",
                json!({"example": "mail", "enum": ["mail", "chat"]}),
            ),
            Self::None => return None,
        };
        schema["type"] = if schema["example"].is_string() {
            "string"
        } else {
            "integer"
        }
        .into();
        Some((name, schema))
    }
}

/// A collection and an id.
pub type Address = (&'static str, String);

pub struct World {
    pub hazards: Hazards,
    widgets: Server,
    /// Rules, disks and parts. The id of a part is global, and the widget in its path is ignored.
    others: BTreeMap<Address, Json>,
    foreign: BTreeMap<Address, Json>,
    last_id: u32,
    pub creates: usize,
    /// The number of requests for each of the `others`, from its create on.
    visits: BTreeMap<Address, usize>,
    /// The first request that has changed a foreign object.
    pub harm: Option<String>,
}

impl World {
    pub fn new(hazards: Hazards) -> Self {
        let mut world = Self {
            hazards,
            widgets: Server {
                behaviour: hazards.widgets,
                ..Server::default()
            },
            others: BTreeMap::new(),
            foreign: BTreeMap::new(),
            last_id: 1,
            creates: 0,
            visits: BTreeMap::new(),
            harm: None,
        };
        for (collection, id) in [
            ("widgets", world.first_widget()),
            ("parts", "1"),
            ("rules", "1"),
            ("disks", DISK),
        ] {
            world.add_foreign((collection, id.to_owned()));
        }
        world
    }

    fn first_widget(&self) -> &'static str {
        if self.hazards.widgets.tasks {
            "example"
        } else {
            "1"
        }
    }

    fn add_foreign(&mut self, address: Address) {
        let (collection, id) = address.clone();
        let number = id.parse::<u32>().ok();
        let is_first = number.is_none_or(|number| number == 1);
        let name = if is_first {
            "example".to_owned()
        } else {
            format!("theirs-{id}")
        };
        let mut object = json!({"description": "theirs"});
        match collection {
            "widgets" => {
                object["name"] = name.into();
                let widget = self
                    .widgets
                    .complete(object.as_object().cloned().expect("an object"));
                self.widgets.creation_times.remove(&id);
                self.widgets.widgets.insert(id, widget);
            }
            "parts" => {
                object = json!({"uid": number, "title": name, "widget": self.first_widget()})
            }
            _ => {
                object["uid"] = json!(number);
                if let Some((key, schema)) = self.hazards.key.property().filter(|_| is_first) {
                    object[key] = schema["example"].clone();
                }
            }
        }
        if collection != "widgets" {
            self.others.insert(address.clone(), object);
        }
        let stored = self.objects()[&address].clone();
        self.foreign.insert(address, stored);
    }

    fn objects(&self) -> BTreeMap<Address, Json> {
        let widgets = self.widgets.widgets.iter();
        let widgets = widgets.map(|(id, one)| (("widgets", id.clone()), one.clone().into()));
        widgets.chain(self.others.clone()).collect()
    }

    pub fn own_objects(&self) -> Vec<Address> {
        let all = self.objects().into_keys();
        all.filter(|one| !self.foreign.contains_key(one)).collect()
    }

    pub fn has(&self, collection: &str, id: &str) -> bool {
        self.objects()
            .keys()
            .any(|one| one.0 == collection && one.1 == id)
    }

    /// Whether the run may not know the id yet: it has at most sent the create, and the read that proves the id.
    pub fn is_unconfirmed(&self, address: &Address) -> bool {
        self.visits.get(address).is_none_or(|visits| *visits <= 2)
    }

    /// Where ids are reused, the run's objects make way for other people's.
    pub fn pass_time(&mut self) {
        if self.hazards.ids != Ids::Fresh {
            self.take_over(self.objects().into_keys().collect());
        }
    }

    /// Nobody else chooses a name of the run, so only numbers are taken.
    fn take_over(&mut self, addresses: Vec<Address>) {
        for address in addresses {
            if address.1.parse::<u32>().is_ok() && !self.foreign.contains_key(&address) {
                self.add_foreign(address);
            }
        }
    }

    pub fn respond(&mut self, line: &str, body: &Json) -> (u16, Json) {
        let before = (!line.starts_with("GET")).then(|| self.objects());
        let response = self.route(line.split('?').next().unwrap_or(line), body);
        let Some(before) = before else {
            return response;
        };
        let after = self.objects();
        self.creates += after.len().saturating_sub(before.len());
        if let Some((address, _)) = self
            .foreign
            .iter()
            .find(|(address, one)| after.get(*address) != Some(*one))
        {
            self.harm
                .get_or_insert(format!("{line} {body} changed {address:?}"));
        }
        if self.hazards.ids == Ids::TakenAtOnce {
            self.take_over(
                before
                    .into_keys()
                    .filter(|one| !after.contains_key(one))
                    .collect(),
            );
        }
        response
    }

    fn route(&mut self, line: &str, body: &Json) -> (u16, Json) {
        let (method, path) = line.split_once(" /").expect("a request line");
        let is_write = !matches!(method, "GET" | "DELETE");
        match path.split('/').collect::<Vec<_>>()[..] {
            _ if is_write && !body.is_object() => (400, json!({"message": "malformed"})),
            ["widgets", widget, "parts"] if self.widgets.widgets.contains_key(widget) => {
                self.collection(method, "parts", widget, body)
            }
            ["widgets", _, "parts", id] => self.item(method, ("parts", id.to_owned()), body),
            ["rules"] if method == "POST" || self.hazards.lists_rules => {
                self.collection(method, "rules", "", body)
            }
            ["rules", id] => self.item(method, ("rules", id.to_owned()), body),
            ["widgets"] | ["widgets" | "tasks", _] => self.widget(method, line, body),
            _ => (404, json!({"message": "no such path"})),
        }
    }

    fn widget(&mut self, method: &str, line: &str, body: &Json) -> (u16, Json) {
        let is_create = line == "POST /widgets";
        if is_create && body["name"].as_str().is_none_or(str::is_empty) {
            return (422, json!({"message": "name is required"}));
        }
        if method == "POST" && !is_create {
            return (405, json!({"message": "method not allowed"}));
        }
        if is_create {
            self.widgets.created = self.next_id("widgets") - 1;
        }
        // This server finds a name only where that is the id.
        let is_taken = |one: &serde_json::Map<String, Json>| one.get("name") == body.get("name");
        if is_create
            && !self.hazards.widgets.tasks
            && self.hazards.widgets.upserts
            && let Some((id, _)) = self.widgets.widgets.iter().find(|(_, one)| is_taken(one))
        {
            return (
                201,
                self.widgets.respond(&format!("GET /widgets/{id}"), body).1,
            );
        }
        let response = self.widgets.respond(line, body);
        for widget in self.widgets.widgets.values_mut() {
            widget.entry("name").or_insert_with(|| "".into());
        }
        let widgets = &self.widgets.widgets;
        self.others.retain(|_, one| {
            one["widget"]
                .as_str()
                .is_none_or(|id| widgets.contains_key(id))
        });
        response
    }

    fn next_id(&mut self, collection: &str) -> u32 {
        let addresses = self
            .objects()
            .into_keys()
            .filter(|(own, _)| *own == collection);
        let highest = addresses.filter_map(|(_, id)| id.parse().ok()).max();
        self.last_id = match self.hazards.ids {
            Ids::Fresh => self.last_id + 1,
            _ => highest.unwrap_or(0) + 1,
        };
        self.last_id
    }

    fn collection(
        &mut self,
        method: &str,
        collection: &'static str,
        widget: &str,
        body: &Json,
    ) -> (u16, Json) {
        let elements = self.others.iter().filter(|((own, _), one)| {
            *own == collection && one["widget"].as_str().unwrap_or_default() == widget
        });
        let mut elements = elements.map(|(address, one)| (address.clone(), one.clone()));
        match method {
            "GET" => return (200, elements.map(|(_, one)| one).collect()),
            "POST" => {}
            _ => return (405, json!({"message": "method not allowed"})),
        }
        let key = self
            .hazards
            .key
            .property()
            .filter(|_| collection == "rules");
        let same = key.and_then(|(key, _)| {
            elements.find(|(_, one)| !body[key].is_null() && one[key] == body[key])
        });
        match (same, self.hazards.collision) {
            (Some((address, _)), Collision::Overwrites) => self.item("PUT", address, body),
            (Some((_, rule)), Collision::Returns) => (201, rule),
            (Some(_), Collision::Conflicts) => (409, json!({"message": "exists"})),
            (None, _) => {
                let id = self.next_id(collection);
                let mut object = json!({"uid": id});
                if !widget.is_empty() {
                    object["widget"] = widget.into();
                }
                self.others.insert((collection, id.to_string()), object);
                (201, self.item("PUT", (collection, id.to_string()), body).1)
            }
        }
    }

    fn item(&mut self, method: &str, address: Address, body: &Json) -> (u16, Json) {
        let Some(stored) = self.others.get_mut(&address) else {
            return (404, json!({"message": "not found"}));
        };
        *self.visits.entry(address.clone()).or_default() += 1;
        match method {
            "GET" => (200, stored.clone()),
            "PUT" => {
                let mut new = body.clone();
                for name in ["uid", "widget"] {
                    new[name] = stored[name].clone();
                }
                *stored = new.clone();
                (200, new)
            }
            "DELETE" => {
                let disk = stored["disk"].as_str().unwrap_or_default().to_owned();
                self.others.remove(&("disks", disk));
                self.others.remove(&address);
                self.visits.remove(&address);
                (204, Json::Null)
            }
            _ => (405, json!({"message": "method not allowed"})),
        }
    }
}
