//! Draws the script of an episode.

use super::paths::{MAIN, Values, in_main, label, last_name, set};
use super::run::{Edit, Script, Step};
use super::server::Trouble;
use super::shape::{Conversion, Feature, Role, Secrets, Shape, Update, is_duration, is_secret};
use crate::random::sweep::draw::Dice;
use crate::random::sweep::values::{SECRET, word};
use crate::random::sweep::whole::Episode;
use serde_json::{Value as Json, json};

const ALWAYS_SET: [&str; 3] = ["note", "enabled", "limits.tier"];
const OPTIONAL: [&str; 6] = [
    "mode",
    "filters",
    "ttl",
    "script",
    "password",
    "limits.grace",
];
const OPTIONAL_IN_SLOT: [&str; 3] = ["delay", "remark", "passphrase"];
/// The document lacks the first, and the mapping ignores the second.
const UNMANAGED: [&str; 2] = ["theme", "limits.burst"];

struct Author<'a> {
    dice: &'a mut Dice,
    shape: Shape,
    /// The configuration after the edits so far.
    wanted: Json,
    /// Makes each value differ from all earlier ones.
    serial: usize,
}

pub fn script(episode: Episode, dice: &mut Dice) -> Script {
    let mut author = Author {
        shape: shape_for(episode, dice),
        dice,
        wanted: json!({"relays": []}),
        serial: 10,
    };
    let ignored = author.ignored(episode);
    let mut steps = vec![author.create()];
    if episode == Episode::Remapped {
        author.configure_raw_values(&mut steps);
    }
    steps.extend(match episode {
        Episode::Contested => vec![author.raced(), author.raced(), author.raced()],
        Episode::Doubtful => author.doubtful(),
        Episode::Parallel => author.parallel(),
        Episode::Stale => author.stale(),
        Episode::Imported => author.imported(),
        Episode::Replaced => author.replaced(),
        _ => vec![author.drifted(), author.drifted()],
    });
    Script {
        shape: author.shape,
        ignored,
        is_remapped: episode == Episode::Remapped,
        steps,
    }
}

fn shape_for(episode: Episode, dice: &mut Dice) -> Shape {
    use Role::*;
    let role = match episode {
        Episode::Parallel => dice.pick(&[Element, Parent]),
        _ => dice.pick(&[Object, Singleton, Element, Parent, Parent]),
    };
    let mut shape = Shape::new(role, dice);
    let may_reset =
        episode == Episode::Contested && shape.update == Update::Patch && role != Element;
    if may_reset && dice.chance(30) {
        shape.features.push(Feature::ResetsFilters);
    }
    shape
}

impl Author<'_> {
    fn ignored(&mut self, episode: Episode) -> Vec<&'static str> {
        let percent = match episode {
            Episode::Ignored => 50,
            Episode::Imported | Episode::Contested => 15,
            _ => 0,
        };
        let mut names = vec!["mode", "filters", "ttl", "script", "password", "limits"];
        if self.shape.role == Role::Parent {
            names.push("slots");
        }
        names.retain(|_| self.dice.chance(percent));
        names
    }

    /// A new value, as a configuration has it.
    fn value(&mut self, path: &str) -> Json {
        self.serial += 1;
        let text = format!("{}{}", word(self.serial), self.serial);
        match last_name(path) {
            "enabled" => json!(self.dice.chance(60)),
            "filters" => json!([text, "all"]),
            "weight" | "burst" => json!(self.serial),
            _ if is_duration(path) => json!(self.serial),
            _ if is_secret(path) => json!(format!("{SECRET}{text}")),
            _ => json!(text),
        }
    }

    fn edit(&mut self, path: &str, value: Json) -> Edit {
        set(&mut self.wanted, path, value.clone());
        (path.to_owned(), value)
    }

    fn change(&mut self, path: &str) -> Edit {
        let value = self.value(path);
        self.edit(path, value)
    }

    fn change_some(&mut self, holder: &str, names: &[&str], percent: u64) -> Vec<Edit> {
        let mut edits = Vec::new();
        for name in names {
            if self.dice.chance(percent) {
                edits.push(self.change(&format!("{holder}.{name}")));
            }
        }
        edits
    }

    fn new_relay(&mut self, path: &str) -> Vec<Edit> {
        let mut edits = vec![self.edit(path, json!({"limits": {}}))];
        edits.extend(self.change_some(path, &ALWAYS_SET, 100));
        edits.extend(self.change_some(path, &OPTIONAL, 60));
        edits
    }

    fn new_slot(&mut self) -> Vec<Edit> {
        let path = in_main(&format!("slots.s{}", self.serial));
        let mut edits = vec![self.edit(&path, json!({}))];
        edits.push(self.change(&format!("{path}.weight")));
        edits.extend(self.change_some(&path, &OPTIONAL_IN_SLOT, 60));
        edits
    }

    /// For a parent, now and then the path of a configured slot.
    fn some_slot(&mut self) -> Option<String> {
        let slots = self.wanted.pointer("/relays/0/slots")?.as_array()?;
        if slots.is_empty() || self.dice.chance(40) {
            return None;
        }
        let slot = &slots[self.dice.below(slots.len() as u64) as usize];
        Some(in_main(&format!("slots.{}", label(slot))))
    }

    fn some_optional_path(&mut self) -> String {
        match self.some_slot() {
            Some(slot) => format!("{slot}.{}", self.dice.pick(&OPTIONAL_IN_SLOT)),
            None => in_main(self.dice.pick(&OPTIONAL)),
        }
    }

    /// Sets values, and removes none.
    fn changes(&mut self) -> Vec<Edit> {
        let name = self.dice.pick(&["note", "note", "limits.tier"]);
        let mut edits = Vec::new();
        if let Some(slot) = self.some_slot() {
            edits.push(self.change(&format!("{slot}.weight")));
        }
        if edits.is_empty() || self.dice.chance(50) {
            edits.push(self.change(&in_main(name)));
        }
        if self.dice.chance(40) {
            let path = self.some_optional_path();
            edits.push(self.change(&path));
        }
        if self.shape.role == Role::Parent && self.dice.chance(20) {
            edits.extend(self.new_slot());
        }
        edits
    }

    fn edited(&mut self) -> Step {
        let mut edits = self.changes();
        let path = self.some_optional_path();
        if !is_secret(&path) && self.dice.chance(25) {
            edits.push(self.edit(&path, Json::Null));
        }
        if let Some(slot) = self.some_slot()
            && self.dice.chance(25)
        {
            edits.push(self.edit(&slot, Json::Null));
        }
        Step {
            edits,
            ..Step::default()
        }
    }

    /// What another client stores at `path`.
    fn foreign(&mut self, path: String) -> Edit {
        let mut value = self.value(&path);
        let configured = Values::of(&self.wanted).get(&path).clone();
        let rounds = self.shape.conversion == Conversion::Rounding && is_duration(&path);
        if self.dice.chance(50) {
            match last_name(&path) {
                "filters" => value = json!([]),
                "mode" | "remark" => value = json!(""),
                // No plan shows this change.
                _ if rounds && !configured.is_null() => value = configured,
                _ => {}
            }
        }
        value = self.shape.encoded(&path, &value);
        if rounds {
            value = json!(value.as_u64().unwrap() + self.shape.odd_seconds());
        }
        (path, value)
    }

    /// Whether any provider could keep or report a secret that others set here. None can if a body has to have
    /// the secret, and reads look the same before and after.
    fn can_be_noticed(&self, path: &str) -> bool {
        if !is_secret(path) || !self.shape.replaces_secret(path) {
            return true;
        }
        let is_configured = Values::of(&self.wanted).has(path);
        match self.shape.secrets {
            Secrets::Returned => true,
            Secrets::Masked => !is_configured,
            Secrets::Omitted => !is_configured && self.shape.has(Feature::KeepsSecrets),
        }
    }

    fn foreign_values(&mut self) -> Vec<Edit> {
        let mut paths = vec![self.some_optional_path(), self.some_optional_path()];
        paths.push(in_main(self.dice.pick(&["filters", "enabled", "password"])));
        paths.push(match self.some_slot() {
            Some(slot) => format!("{slot}.shade"),
            None => in_main(self.dice.pick(&UNMANAGED)),
        });
        if self.shape.role == Role::Element {
            paths.push("relays.foreign.ttl".to_owned());
        }
        paths.retain(|path| self.can_be_noticed(path) && self.dice.chance(60));
        paths.into_iter().map(|path| self.foreign(path)).collect()
    }

    fn foreign_object(&mut self, path: &str, names: &[&str]) -> Vec<Edit> {
        let mut edits = vec![(path.to_owned(), json!({}))];
        for name in names {
            let path = format!("{path}.{name}");
            if self.dice.chance(70) && self.can_be_noticed(&path) {
                edits.push(self.foreign(path));
            }
        }
        edits
    }

    fn intrusion(&mut self) -> Vec<Edit> {
        let mut edits = self.foreign_values();
        if self.shape.role == Role::Parent && self.dice.chance(25) {
            let path = in_main(&format!("slots.foreign{}", self.serial));
            edits.extend(self.foreign_object(&path, &OPTIONAL_IN_SLOT));
        }
        edits
    }

    fn create(&mut self) -> Step {
        let mut edits = self.new_relay(MAIN);
        let properties = [OPTIONAL.as_slice(), &UNMANAGED].concat();
        let drift = match self.shape.role {
            Role::Singleton => self.foreign_object(MAIN, &properties),
            Role::Element => self.foreign_object("relays.foreign", &properties),
            Role::Object | Role::Parent => Vec::new(),
        };
        if self.shape.role == Role::Parent {
            edits.push(self.edit(&in_main("slots"), json!([])));
            edits.extend(self.new_slot());
            edits.extend(self.new_slot());
        }
        Step {
            edits,
            drift,
            ..Step::default()
        }
    }

    /// Lets the create configure seconds and Base64 itself, and a further step the same values for the expressions.
    fn configure_raw_values(&mut self, steps: &mut Vec<Step>) {
        let mut edits = Vec::new();
        for (path, value) in &mut steps[0].edits {
            if is_duration(path) || last_name(path) == "script" {
                edits.push((path.clone(), value.clone()));
                *value = self.shape.encoded(path, value);
            }
        }
        edits.push(self.change(&in_main("note")));
        steps.push(Step {
            edits,
            ..Step::default()
        });
    }

    fn drifted(&mut self) -> Step {
        let drift = self.intrusion();
        Step {
            drift,
            ..self.edited()
        }
    }

    fn raced(&mut self) -> Step {
        let race = self.intrusion();
        Step {
            race,
            ..self.edited()
        }
    }

    fn imported(&mut self) -> Vec<Step> {
        let import = Step {
            imports: true,
            ..self.drifted()
        };
        vec![import, self.edited()]
    }

    fn replaced(&mut self) -> Vec<Step> {
        let mut drift = self.foreign_values();
        // The create of a singleton sends all that is configured.
        drift.retain(|(path, _)| !Values::of(&self.wanted).has(path));
        let replacement = Step {
            drift,
            replaces: true,
            ..self.edited()
        };
        vec![replacement, self.edited()]
    }

    /// An apply fails. The next has the same or the earlier configuration.
    fn doubtful(&mut self) -> Vec<Step> {
        let earlier = self.wanted["relays"][0].clone();
        let good_writes = self.dice.weighted(&[(0, 3), (1, 1)]);
        let trouble = self
            .dice
            .pick(&[Trouble::Crash(good_writes), Trouble::Refusal(good_writes)]);
        let failed = Step {
            trouble: Some(trouble),
            ..self.drifted()
        };
        let mut next = Step::default();
        if self.dice.chance(50) {
            next.edits.push(self.edit(MAIN, earlier));
        }
        vec![failed, next]
    }

    /// Several elements or slots change in one apply, while reads lag.
    fn parallel(&mut self) -> Vec<Step> {
        let (mut first, mut second) = (self.drifted(), self.edited());
        second.edits.extend(self.changes());
        if self.shape.role == Role::Element {
            first.edits.extend(self.new_relay("relays.spare"));
            second.edits.push(self.change("relays.spare.note"));
        }
        second.trouble = Some(Trouble::Lag(self.dice.pick(&[1, 2, 3])));
        vec![first, second]
    }

    fn stale(&mut self) -> Vec<Step> {
        let path = self.some_optional_path();
        let mut first = Step::default();
        first.edits.push(self.change(&path));
        first.edits.extend(self.changes());
        let second = Step {
            edits: self.changes(),
            trouble: Some(Trouble::Stale(self.dice.pick(&[1, 1, 2, 3]))),
            ..Step::default()
        };
        vec![first, second]
    }
}
