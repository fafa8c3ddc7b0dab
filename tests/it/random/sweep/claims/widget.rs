//! A draw of the main sweep as a subject.

use super::subject::{Api, Probe, Subject};
use crate::random::sweep::document::document;
use crate::random::sweep::draw::{Dice, Draw, Update};
use crate::random::sweep::gate;
use crate::random::sweep::keys::{Feature, Key};
use crate::random::sweep::mapping::mapping;
use crate::random::sweep::server::Server;
use crate::random::sweep::steps::{Step, transitions};
use crate::random::sweep::values::config;
use fake_api::{Request, Response};
use serde_json::{Value as Json, json};

struct WidgetApi {
    draw: Draw,
    server: Server,
}

impl Api for WidgetApi {
    fn respond(&mut self, request: &Request) -> Response {
        gate::respond(&self.draw, &mut self.server, request)
    }

    fn object(&self) -> Json {
        self.server.widget()
    }

    fn intrude(&mut self) {
        self.server.intrude();
    }
}

fn configs(dice: &mut Dice, draw: &Draw) -> Vec<Json> {
    let is_required = draw.fields[0].has(Key::Required);
    let mut steps = vec![Step::Create, Step::Change(0)];
    if dice.chance(40) {
        steps.push(Step::ChangeNote);
    }
    if draw.fields.len() > 1 {
        steps.push(Step::Change(1));
    }
    if draw.has(Feature::Rotation) {
        steps.push(Step::Rotate);
    }
    if !is_required {
        steps.push(Step::Remove);
    }
    let is_set = [is_required || dice.chance(50), true];
    let transitions = transitions(draw, &is_set, &steps);
    Vec::from_iter(
        transitions
            .iter()
            .map(|transition| config(draw, &transition.after)),
    )
}

pub fn subject(dice: &mut Dice) -> Subject {
    let draw = Draw::new(dice);
    let mut probes = Probe::usual();
    if draw.update == Update::Element {
        probes.push(Probe::new("the list lacks it", 200, json!({"widgets": []})));
    } else if dice.chance(80) {
        // They cost a refresh each, and widgets do not vary in this.
        probes.clear();
    }
    let mut provider = json!({});
    if draw.has(Feature::Scope) {
        provider["org"] = json!("ours");
    }
    let server = Server::new(&draw);
    let mapping = mapping(&draw);
    let configs = configs(dice, &draw);
    // This breaks the rule between arguments that comes with the twins.
    let has_twins = mapping.get("rules").is_some();
    let trials = Vec::from_iter(has_twins.then(|| json!({"note": configs[0]["name"]})));
    Subject {
        name: "widget",
        document: document(&draw),
        locked_document: None,
        mapping,
        provider,
        configs,
        probes,
        is_named: false,
        inputs: Vec::new(),
        trials,
        has_data_source: false,
        api: Box::new(WidgetApi { draw, server }),
    }
}
