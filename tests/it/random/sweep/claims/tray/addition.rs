//! What a tray has beyond its lifecycle: validators, a data source, a follow-up request with a drawn body, or a switch
//! with a requirement.

use crate::random::sweep::Dice;
use crate::random::sweep::document::{object, text};
use serde_json::{Value as Json, json};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Addition {
    Nothing,
    Validators,
    DataSource,
    /// `POST …/ping`, with this `when` or none.
    Ping(&'static str, Ping),
    /// `POST …/resize`, which needs a stopped tray.
    Resize,
}

/// The body of a ping. No other request takes `motto`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ping {
    Empty,
    Constant,
    Listed,
    Template,
    /// A template with a list, of which only the last element has `motto`.
    Commands,
    /// A template with nothing but a value of the server.
    Computed,
}

impl Addition {
    pub const PINGS: [Ping; 6] = [
        Ping::Empty,
        Ping::Constant,
        Ping::Listed,
        Ping::Template,
        Ping::Commands,
        Ping::Computed,
    ];

    pub fn new(dice: &mut Dice) -> Self {
        let ping = Self::Ping(
            dice.pick(&["", "create", "update"]),
            dice.pick(&Self::PINGS),
        );
        dice.pick(&[
            Self::Nothing,
            Self::Validators,
            Self::DataSource,
            Self::Resize,
            ping,
            ping,
        ])
    }

    pub(super) fn has_motto(self) -> bool {
        matches!(
            self,
            Self::Ping(_, Ping::Listed | Ping::Template | Ping::Commands)
        )
    }

    /// Those of every body.
    pub(super) fn properties(self) -> Json {
        if self != Self::Validators {
            return json!({});
        }
        let uuid = json!({"type": "string", "format": "uuid"});
        json!({
            "yard": uuid,
            "code": {"type": "string", "minLength": 2, "maxLength": 4, "pattern": "^k"},
            "finish": {"type": "string", "enum": ["matt", "gloss"]},
            "load": {"type": "integer", "minimum": 10, "maximum": 90, "multipleOf": 5},
            "tilt": {"type": "number", "minimum": 0, "exclusiveMinimum": true, "maximum": 9, "exclusiveMaximum": true},
            "turns": {"type": "integer", "format": "int32"},
            "hosts": {"type": "array", "minItems": 2, "maxItems": 3, "uniqueItems": true, "items": {"type": "string", "format": "ipv4"}},
            "lid": object(json!({"maker": uuid, "hinge": text(), "latch": text(), "left": text(), "right": text()})),
            "front": text(), "back": text(), "top": text(),
        })
    }

    /// Edits that break each validator, and some that break none.
    pub(super) fn trials(self) -> Vec<Json> {
        if self != Self::Validators {
            return Vec::new();
        }
        let uuid = "01234567-89ab-4def-8123-456789abcdef";
        let values = json!({
            "yard": [uuid, "north"],
            "code": ["k", "ka", "kabcd", "ab"],
            "finish": ["matt", "rough"],
            "load": [5, 10, 12, 90, 95],
            "tilt": [0, 1, 9],
            "turns": [1, 3_000_000_000_u64],
            "hosts": [["10.0.0.1"], ["10.0.0.1", "10.0.0.2"], ["10.0.0.1", "10.0.0.1"], ["10.0.0.1", "here"],
                ["10.0.0.1", "10.0.0.2", "10.0.0.3", "10.0.0.4"]],
            "lid": [{"hinge": "a", "left": "a", "maker": uuid}, {"hinge": "a", "left": "a", "maker": "me"},
                {"left": "a"}, {"hinge": "a", "latch": "a", "left": "a"}, {"hinge": "a"}],
            "front": ["a"],
        });
        let mut trials = vec![
            json!({"front": "a", "back": "a"}),
            json!({"back": "a", "top": "a"}),
        ];
        for (name, values) in values.as_object().unwrap() {
            trials.extend(
                values
                    .as_array()
                    .unwrap()
                    .iter()
                    .map(|value| json!({name: value})),
            );
        }
        trials
    }

    /// The last step of its operation's path, and the schema of its body.
    pub(super) fn operation(self) -> Option<(&'static str, Json)> {
        let own = json!({"motto": text(), "source": text()});
        Some(match self {
            Self::Nothing | Self::Validators | Self::DataSource => return None,
            Self::Resize => ("resize", object(json!({"cores": {"type": "integer"}}))),
            Self::Ping(_, Ping::Empty) => ("ping", Json::Null),
            Self::Ping(_, Ping::Commands) => (
                "ping",
                object(json!({"commands": {"type": "array", "items": object(own)}})),
            ),
            Self::Ping(..) => ("ping", object(own)),
        })
    }

    /// Adds its lines to the `entry` of a tray at `path`.
    pub(super) fn add_lines(self, entry: &mut Json, path: &str) {
        let then = match self {
            Self::Nothing | Self::DataSource => return,
            Self::Validators => {
                entry["relations"] = json!([{"requires": {"front": ["back"]}}, {"conflicts": ["back", "top"]},
                    {"exactly_one": ["lid.hinge", "lid.latch"]}, {"at_least_one": ["lid.left", "lid.right"]}]);
                return;
            }
            Self::Resize => json!({"call": format!("POST {path}/resize"),
                "sets": {"cores": "{cores}"}, "requires": {"power": "stopped"}}),
            Self::Ping(when, ping) => {
                let mut then = json!({"call": format!("POST {path}/ping"), "body": ping.body()});
                if !when.is_empty() {
                    then["when"] = json!(when);
                }
                then
            }
        };
        let mut all = entry["then"].as_array().cloned().unwrap_or_default();
        all.push(then);
        entry["then"] = json!(all);
    }
}

impl Ping {
    fn body(self) -> Json {
        match self {
            Self::Empty => json!("none"),
            Self::Constant => json!({"source": "terraform"}),
            Self::Listed => json!(["motto"]),
            Self::Template => json!({"source": "terraform", "motto": "{motto}"}),
            Self::Commands => json!({"commands": [{"source": "terraform"}, {"motto": "{motto}"}]}),
            Self::Computed => json!({"source": "{shelf}"}),
        }
    }
}
