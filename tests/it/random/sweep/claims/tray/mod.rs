//! A tray has a drawn lifecycle: how it is addressed, awaited, found to be gone and destroyed.

mod addition;
mod api;
mod document;

pub use addition::Addition;

use super::subject::{Probe, Subject};
use crate::random::sweep::Dice;
use crate::random::sweep::patch::merge;
use serde_json::{Value as Json, json};

#[derive(Clone, Copy, PartialEq, Eq)]
enum Identity {
    Assigned,
    /// By its name, with this `on_conflict` or none.
    Named(&'static str),
    Singleton,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Destroy {
    Delete,
    /// With `protect`, and this last value of `deletion_protection`.
    Protected(bool),
    /// With one request before the delete, and one after it.
    Drain,
    /// With switches, of which one precedes the delete.
    Stop,
    Forget,
    Error,
    Reset,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Gone {
    Usual,
    Only404,
    OnlyCode,
    CodeOfDelete,
    State,
    Timestamp,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Extra {
    Nothing,
    Version,
    /// The mapping spells a header of the create in lower case.
    Header,
    ProviderHeader,
    /// The create has an option beside its envelope.
    Envelope,
    /// The create returns 202 with a task that the mapping does not know.
    Task,
    DeclaredTask,
    /// Only the update takes `grade`, one request follows the create, and another changes `zone`.
    FollowUps,
}

#[derive(Clone, Copy)]
pub struct Tray {
    identity: Identity,
    destroy: Destroy,
    gone: Gone,
    extra: Extra,
    update: &'static str,
    is_awaited: bool,
    is_nullable: bool,
    /// Whether the server's defaults are not false, and not those of the document.
    has_own_defaults: bool,
    begins_unset: bool,
    /// Whether `size` replaces it by shrinking, or else `zone` by changing.
    shrinks: bool,
    addition: Addition,
}

impl Tray {
    pub const VERSIONED: Self = Self {
        identity: Identity::Assigned,
        destroy: Destroy::Delete,
        gone: Gone::Usual,
        extra: Extra::Version,
        update: "patch",
        is_awaited: false,
        is_nullable: false,
        has_own_defaults: true,
        begins_unset: true,
        shrinks: false,
        addition: Addition::Nothing,
    };

    pub fn new(dice: &mut Dice) -> Self {
        use {Destroy::*, Extra::*, Gone::*, Identity::*};
        let named = Named(dice.pick(&["", "adopt", "error"]));
        let protected = Protected(dice.chance(50));
        let mut tray = Self {
            identity: dice.pick(&[Assigned, Assigned, named, named, Singleton]),
            destroy: dice.pick(&[
                Delete, Delete, protected, Drain, Stop, Stop, Forget, Error, Reset,
            ]),
            gone: dice.pick(&[Usual, Only404, OnlyCode, CodeOfDelete, State, Timestamp]),
            extra: dice.pick(&[
                Nothing,
                Version,
                Header,
                ProviderHeader,
                Envelope,
                Task,
                DeclaredTask,
                FollowUps,
            ]),
            update: dice.pick(&["put", "patch"]),
            is_awaited: dice.chance(35),
            is_nullable: dice.chance(30),
            has_own_defaults: dice.chance(50),
            begins_unset: dice.chance(60),
            shrinks: dice.chance(50),
            addition: Addition::Nothing,
        };
        if tray.extra == FollowUps {
            (tray.identity, tray.destroy) = (Assigned, Delete);
        }
        if tray.identity == Singleton {
            tray.update = "put";
            tray.destroy = dice.pick(&[Forget, Error, Reset]);
            tray.extra = dice.pick(&[Nothing, Version, ProviderHeader]);
        }
        if tray.gone == CodeOfDelete && tray.destroy != Delete {
            tray.gone = Usual;
        }
        tray.is_awaited &= !tray.has_task();
        tray.with(Addition::new(dice))
    }

    /// A tray whose lifecycle has no place for `addition` stays as it is.
    pub fn with(mut self, addition: Addition) -> Self {
        let has_requests = addition.operation().is_some();
        if has_requests && (self.identity == Identity::Singleton || self.extra == Extra::FollowUps)
        {
            return self;
        }
        if addition == Addition::Resize {
            self.destroy = Destroy::Stop;
        }
        if self.gone == Gone::CodeOfDelete && self.destroy != Destroy::Delete {
            self.gone = Gone::Usual;
        }
        Self { addition, ..self }
    }

    fn has_task(self) -> bool {
        matches!(self.extra, Extra::Task | Extra::DeclaredTask)
    }

    fn path(self) -> &'static str {
        match self.identity {
            Identity::Assigned => "/trays/{id}",
            Identity::Named(_) => "/trays/{name}",
            Identity::Singleton => "/tray",
        }
    }

    fn destroy_lines(self) -> Json {
        let post = |verb: &str| format!("POST {}/{verb}", self.path());
        match self.destroy {
            Destroy::Delete => json!({}),
            Destroy::Protected(_) => json!({"protect": true}),
            Destroy::Drain => json!({"then": [
                {"when": "before_delete", "call": post("drain")},
                {"when": "delete", "call": post("purge")}]}),
            Destroy::Stop => json!({"then": [
                {"call": post("start"), "sets": {"power": "running"}},
                {"call": post("stop"), "sets": {"power": "stopped"}},
                {"call": post("stop"), "sets": {"power": "stopped"}, "when": "before_delete"}]}),
            Destroy::Forget => json!({"on_destroy": "forget"}),
            Destroy::Error => json!({"on_destroy": "error"}),
            Destroy::Reset => json!({"on_destroy": {"reset": {"note": "vacant"}}}),
        }
    }

    fn gone_lines(self) -> Json {
        let code = json!({"status": 400, "body": {"code": "MISSING"}});
        match self.gone {
            Gone::Usual => json!({}),
            Gone::Only404 => json!({"gone": [404]}),
            Gone::OnlyCode => json!({"gone": [code]}),
            Gone::CodeOfDelete => json!({"delete": {"gone": [404, code]}}),
            Gone::State => json!({"soft_delete": {"field": "shelf", "values": ["attic"]}}),
            Gone::Timestamp => json!({"soft_delete": {"field": "binned"}}),
        }
    }

    fn mapping(self) -> Json {
        let mut entry = match self.identity {
            Identity::Singleton => {
                json!({"create": "PUT /tray", "read": "GET /tray", "update": "PUT /tray"})
            }
            _ => json!({"at": "/trays", "attributes": {"size": {"replace": {"when": "shrinks"}}}}),
        };
        entry["consistency"] = json!({"read_retry": "1ms"});
        entry["attributes"]["foreign_setting"] = json!({"ignore": true});
        merge(&mut entry, &self.destroy_lines());
        merge(&mut entry, &self.gone_lines());
        if let Identity::Named(choice @ ("adopt" | "error")) = self.identity {
            entry["on_conflict"] = json!(choice);
        }
        if self.is_awaited {
            entry["wait"] = json!({"field": "phase", "done": ["live"], "every": "1ms"});
        }
        let mut mapping = json!({"version": 5,
            "generate": {"resources": "listed", "data_sources": "none", "list": "none"}});
        match self.extra {
            Extra::Nothing | Extra::Task => {}
            Extra::DeclaredTask => {
                entry["wait"] = json!({"after": ["create"], "every": "1ms", "operation":
                    {"url": "header:Operation-Location", "field": "status", "done": ["Succeeded"]}})
            }
            Extra::FollowUps => {
                entry["then"] = json!([{"when": "create", "call": "POST /trays/{id}/greet"},
                    {"when": "update", "call": "POST /trays/{id}/move", "body": ["zone"]}])
            }
            Extra::Version => entry["etag"] = json!({"field": "version"}),
            Extra::Header => entry["create"] = json!({"headers": {"x-mode": "fast"}}),
            Extra::ProviderHeader => mapping["provider"] = json!({"headers": {"X-Mode": "fast"}}),
            Extra::Envelope => entry["create"] = json!({"wrap": "tray"}),
        }
        self.addition.add_lines(&mut entry, self.path());
        if self.addition == Addition::Validators {
            // Only a list can have duplicates to refuse.
            mapping["defaults"]["order"] = json!({"unique": "list"});
        }
        if self.addition == Addition::DataSource {
            mapping["generate"]
                .as_object_mut()
                .unwrap()
                .remove("data_sources");
        }
        mapping["resources"] = json!({"tray": entry});
        mapping
    }

    /// The first configuration, and each later one as a merge patch.
    fn edits(self) -> Vec<Json> {
        let mut first = json!({"name": "mine", "size": 20});
        if self.extra == Extra::FollowUps {
            first["grade"] = json!("fine");
        }
        if !self.begins_unset {
            merge(
                &mut first,
                &json!({"note": "amber", "is_active": false, "depth": 7}),
            );
        }
        let mut edits = vec![
            first,
            json!({"note": "birch", "is_active": true, "depth": 8, "size": 30}),
            json!({"note": null, "is_active": null, "depth": null}),
        ];
        if let Addition::Ping(when, _) = self.addition
            && self.addition.has_motto()
        {
            if when != "update" && !self.begins_unset {
                edits[0]["motto"] = json!("cedar");
            }
            if when != "create" {
                edits[1]["motto"] = json!("daisy");
                edits.extend([json!({"motto": "elder"}), json!({"motto": null})]);
            }
        }
        // The first resize fails, as `power` is not configured yet.
        let resize =
            |cores: u8| (self.addition == Addition::Resize).then(|| json!({"cores": cores}));
        edits.extend(resize(2));
        if self.destroy == Destroy::Stop {
            edits.extend([json!({"power": "stopped"}), json!({"power": "running"})]);
        }
        edits.extend(resize(4));
        // The successor of a named tray would meet the one that a destroy has left.
        if self.identity == Identity::Assigned {
            edits[0]["zone"] = json!("north");
            edits.push(if self.shrinks {
                json!({"size": 10})
            } else {
                json!({"zone": "south"})
            });
        }
        if let Destroy::Protected(last) = self.destroy {
            edits[0]["deletion_protection"] = json!(false);
            edits.push(json!({"deletion_protection": last}));
        }
        edits
    }

    pub fn subject(self) -> Subject {
        let mut config = json!({});
        let configs = self.edits().into_iter().map(|edit| {
            merge(&mut config, &edit);
            config.clone()
        });
        let mut probes = Probe::usual();
        probes.extend([
            Probe::new(
                r#"400 with {"code":"MISSING"}"#,
                400,
                json!({"code": "MISSING"}),
            ),
            Probe::new("/shelf is one of attic", 200, json!({"shelf": "attic"})),
            Probe::new(
                "/binned is set and not false or zero",
                200,
                json!({"binned": 17}),
            ),
            Probe::new("any value in /binned", 200, json!({"binned": 0})),
        ]);
        if !matches!(self.gone, Gone::Usual | Gone::State | Gone::Timestamp) {
            probes.retain(|probe| probe.status != 200);
        }
        Subject {
            name: "tray",
            document: self.document(),
            locked_document: None,
            mapping: self.mapping(),
            provider: json!({}),
            configs: configs.collect(),
            probes,
            is_named: matches!(self.identity, Identity::Named(_)),
            inputs: Vec::from_iter((self.extra == Extra::Envelope).then_some("preheat")),
            trials: self.addition.trials(),
            has_data_source: self.addition == Addition::DataSource,
            api: Box::new(api::TrayApi::new(self)),
        }
    }
}
