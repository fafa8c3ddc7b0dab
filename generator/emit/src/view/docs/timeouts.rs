//! Adds to a registry page the attributes that the API lacks: `timeouts`, and those derived from a template.

use crate::model::{self, Attribute, Attributes};

const TIMEOUTS: &str = "Time limits, set as an attribute (`timeouts = { ... }`), not as a block.";

/// The resource's attributes, with those additions.
pub fn resource_attributes(resource: &model::Resource) -> Attributes {
    let mut all = resource.attributes_with_twins();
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
        let default = format_duration(*seconds);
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
pub fn action_arguments(action: &model::Action) -> Attributes {
    let mut all = action.arguments.clone();
    if let Some(seconds) = action.limit {
        let text = format!(
            "Time limit for the action, such as `1h30m`. Defaults to `{}`.",
            format_duration(seconds)
        );
        let limit = ("invoke".to_owned(), optional(model::Kind::String, text));
        let members = model::Kind::Object([limit].into_iter().collect());
        let text = TIMEOUTS.to_owned();
        all.insert("timeouts".to_owned(), optional(members, text));
    }
    all
}

fn format_duration(seconds: u64) -> String {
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
