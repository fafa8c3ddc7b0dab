//! `timeouts` and derived attributes, which pages show and the API does not have.

use crate::model::{self, Attribute, Attributes};

const TIMEOUTS: &str = "Time limits, set as an attribute (`timeouts = { ... }`), not as a block.";

/// The attributes as the page of a resource shows them: with `timeouts`, which is none of the API's.
pub fn shown(resource: &model::Resource) -> Attributes {
    let mut all = resource.attributes.clone();
    for (name, template) in &resource.state.derived {
        let mut derived = optional(
            model::Kind::String,
            format!("Has the format {}.", super::prose::code(template)),
        );
        derived.presence = model::Presence::Computed;
        all.insert(name.clone(), derived);
    }
    let limits = &resource.waiting.timeouts;
    if limits.is_empty() {
        return all;
    }
    let members = limits.iter().map(|(step, seconds)| {
        let name = step.as_str();
        let default = spelled(*seconds);
        let text = format!(
            "Time limit for the {name} operation, such as `1h30m`. Defaults to `{default}`."
        );
        (name.to_owned(), optional(model::Kind::String, text))
    });
    let members = model::Kind::Object(members.collect());
    let text = match resource.state.blocks.contains_key("timeouts") {
        true => "Time limits.".to_owned(),
        false => TIMEOUTS.to_owned(),
    };
    all.insert("timeouts".to_owned(), optional(members, text));
    all
}

/// The arguments as the page of an action shows them.
pub fn shown_in_action(action: &model::Action) -> Attributes {
    let mut all = action.arguments.clone();
    if let Some(seconds) = action.limit {
        let text = format!(
            "Time limit for the action, such as `1h30m`. Defaults to `{}`.",
            spelled(seconds)
        );
        let limit = ("invoke".to_owned(), optional(model::Kind::String, text));
        let members = model::Kind::Object([limit].into_iter().collect());
        let text = TIMEOUTS.to_owned();
        all.insert("timeouts".to_owned(), optional(members, text));
    }
    all
}

fn spelled(seconds: u64) -> String {
    match seconds % 60 {
        0 => format!("{}m", seconds / 60),
        _ => format!("{seconds}s"),
    }
}

fn optional(kind: model::Kind, description: String) -> Attribute {
    Attribute {
        kind,
        sent: model::Sent::Never,
        returned: model::Returned::Never,
        description,
        ..Default::default()
    }
}
