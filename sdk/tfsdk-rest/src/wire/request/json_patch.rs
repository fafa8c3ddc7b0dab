//! Updates as JSON Patch (RFC 6902).

use super::decision::{Decision, Transition, is_sendable};
use super::view::View;
use super::{Others, encode, removed};
use crate::declaration::{Attribute, Kind};
use crate::failure::Failure;
use crate::value::secrets::mask;
use crate::value::{member, pointer, projection};
use tfsdk::Value;
use tfsdk::value::json::Json;
use tfsdk_conventions::collections::OrderBy;

/// The JSON Patch that turns the prior object into the wanted one. `add` replaces a member of an object, but
/// inserts into an array (RFC 6902, 4.1), so an element that exists gets `replace`.
pub(super) fn commands(
    decision: &Decision,
    others: Others<'_>,
    around: &str,
) -> Result<Json, Failure> {
    let (step, mut commands) = (decision.root(), Vec::new());
    for inlined in decision.attributes.iter().filter(|one| one.inline) {
        remove_inlined(inlined, step.of(inlined.name), around, &mut commands);
    }
    add_parents(decision, around, &mut commands);
    let (mut new_elements, mut removed_elements) = (Vec::new(), Vec::new());
    let changes = decision.changes();
    for attribute in changes.filter(|one| is_sendable(one, step.phase)) {
        let value = encode::member(attribute, step.of(attribute.name), View::Whole)?;
        let values = match value {
            // The members of a variant are properties of the object itself.
            Some(Json::Object(members)) if attribute.inline => Vec::from_iter(
                members
                    .into_iter()
                    .map(|(name, one)| (pointer::of(&name), Some(one))),
            ),
            _ if attribute.inline => Vec::new(),
            value => vec![(
                pointer::in_request(attribute),
                value.map(|one| projection::written(attribute, one)),
            )],
        };
        for (place, mut value) in values {
            value
                .iter_mut()
                .for_each(|json| others.add_to(json, &place));
            let value = value
                .map(|json| others.converted(json, &place))
                .transpose()?;
            let path = format!("{around}{place}");
            if let Some(parts) = value
                .as_ref()
                .and_then(|new| commands_for_parts(decision, others, attribute, (&path, new)))
            {
                commands.extend(parts);
                continue;
            }
            let mut missing = decision.missing_parents.iter();
            let exists = !step.of(attribute.name).prior.is_null()
                && !missing.any(|parent| place.starts_with(&format!("{parent}/")));
            // A variant or an inlined map may have a property that is named like an index.
            match (index_of(&path).filter(|_| !attribute.inline), value) {
                (Some(index), None) => removed_elements.push((index, path)),
                (Some(_), Some(value)) if exists => {
                    commands.push(command("replace", path, Some(value)))
                }
                (Some(index), Some(value)) => new_elements.push((index, path, value)),
                (None, Some(value)) => commands.push(command("add", path, Some(value))),
                (None, None) => commands.push(command("remove", path, None)),
            }
        }
    }
    for former in removed::former_json(decision.attributes, step) {
        remove_constants(&former, around, &mut commands);
    }
    // Each of these moves the elements behind it.
    new_elements.order_by_key(|(index, ..)| *index);
    removed_elements.order_by_key(|(index, _)| std::cmp::Reverse(*index));
    for (_, path, value) in new_elements {
        commands.push(command("add", path, Some(value)));
    }
    for (_, path) in removed_elements {
        commands.push(command("remove", path, None));
    }
    Ok(Json::Array(commands))
}

/// The commands that give the map or object at `path` the value `new` part by part, so that it keeps the parts which
/// Terraform does not know. `None` if it is replaced as a whole.
fn commands_for_parts(
    decision: &Decision,
    others: Others<'_>,
    attribute: &Attribute,
    (path, new): (&str, &Json),
) -> Option<Vec<Json>> {
    let place = pointer::in_request(attribute);
    let stored = decision.stored.as_ref()?.pointer(&place)?;
    if attribute.inline
        || attribute.kind.has(Attribute::is_form)
        || stored.as_object().is_none()
        || new.as_object().is_none()
    {
        return None;
    }
    let prior = member(decision.content().prior, attribute.name);
    let old = encode::member(
        attribute,
        decision.root().between(prior, prior),
        View::Whole,
    );
    let old = match (attribute.kind, old.ok().flatten()) {
        (Kind::Map(_) | Kind::Object(_), Some(old)) => {
            let mut old = projection::written(attribute, old);
            others.add_to(&mut old, &place);
            old
        }
        // Of a map without a prior value, only the keys are known.
        (Kind::Map(_), None) => stored
            .as_object()?
            .keys()
            .map(|key| (key.clone(), Json::Null))
            .collect(),
        _ => return None,
    };
    let mut all = Vec::new();
    add_differences(path, [&old, new, stored], &mut all);
    Some(all)
}

/// Adds the commands that take `stored`, an object at `path`, from `old` to `new`. What neither has stays.
fn add_differences(path: &str, [old, new, stored]: [&Json; 3], all: &mut Vec<Json>) {
    let path_of = |name: &str| format!("{path}/{}", pointer::escape(name));
    for (name, value) in old.as_object().into_iter().flatten() {
        let is_mask = value.as_str().is_some_and(mask::is_mask);
        if new.get(name).is_some() || is_mask {
            continue;
        }
        // The server may have a part that reads omit, such as a password, and `remove` fails on a missing one.
        if stored.get(name).is_none() {
            all.push(command("add", path_of(name), Some(value.clone())));
        }
        all.push(command("remove", path_of(name), None));
    }
    for (name, value) in new.as_object().into_iter().flatten() {
        match (old.get(name), stored.get(name), value) {
            (Some(old), ..) if old == value => {}
            (old, Some(stored @ Json::Object(_)), Json::Object(_)) => add_differences(
                &path_of(name),
                [old.unwrap_or(&Json::Null), value, stored],
                all,
            ),
            _ => all.push(command("add", path_of(name), Some(value.clone()))),
        }
    }
}

/// Adds the missing parents, outermost first. One is an array if a change is at its index 0.
fn add_parents(decision: &Decision, around: &str, all: &mut Vec<Json>) {
    for parent in &decision.missing_parents {
        let first_element = format!("{parent}/0/");
        let mut places = decision.changes().map(pointer::in_request);
        let empty = match places.any(|place| (place + "/").starts_with(&first_element)) {
            true => Json::Array(Vec::new()),
            false => Json::object(),
        };
        all.push(command("add", format!("{around}{parent}"), Some(empty)));
    }
}

/// Removes the properties that a variant or an inlined map had and loses: `remove` fails on a missing one (RFC 6902).
fn remove_inlined(inlined: &Attribute, step: Transition<'_>, around: &str, all: &mut Vec<Json>) {
    let mut places = Vec::new();
    if let (Kind::Map(_), Value::Map(prior)) = (inlined.kind, step.prior) {
        let gone = prior.keys().filter(|key| step.of(key).wanted.is_null());
        places.extend(gone.map(|key| pointer::of(key)));
    }
    for member in inlined.kind.members() {
        let part = step.of(member.name);
        if member.inline {
            remove_inlined(member, part, around, all);
        } else if part.is_removal(member) && is_sendable(member, step.phase) {
            places.push(pointer::in_request(member));
        }
    }
    let places = places.into_iter().filter(|_| !step.wanted.is_unknown());
    all.extend(places.map(|place| command("remove", format!("{around}{place}"), None)));
}

/// Removes the properties of a `former` variant that no command has, which are its constants. The server may lack an
/// optional one, so it is added first.
fn remove_constants(former: &Json, around: &str, all: &mut Vec<Json>) {
    for (name, value) in former.as_object().into_iter().flatten() {
        let path = format!("{around}{}", pointer::of(name));
        let mut paths = all.iter().filter_map(|one| one.get("path")?.as_str());
        if !paths.any(|one| one == path || one.starts_with(&format!("{path}/"))) {
            all.push(command("add", path.clone(), Some(value.clone())));
            all.push(command("remove", path, None));
        }
    }
}

/// Whether the patch in `body` inserts into an array or removes from one, which a second attempt would do again.
pub(super) fn moves_elements(body: &[u8], wraps: &str) -> bool {
    let json = Json::parse_bytes(body).unwrap_or_default();
    let commands = json
        .pointer(&pointer::of(wraps))
        .and_then(Json::as_array)
        .unwrap_or_default();
    commands.iter().any(|command| {
        let [name, path] =
            ["op", "path"].map(|key| command.get(key).and_then(Json::as_str).unwrap_or_default());
        !matches!(name, "replace" | "test") && (index_of(path).is_some() || path.ends_with("/-"))
    })
}

/// The index at the end of a pointer to an element.
fn index_of(path: &str) -> Option<usize> {
    path.rsplit('/').next()?.parse().ok()
}

pub(super) fn command(name: &str, path: String, value: Option<Json>) -> Json {
    let mut command = vec![
        ("op", Json::String(name.to_owned())),
        ("path", Json::String(path)),
    ];
    command.extend(value.map(|value| ("value", value)));
    command.into_iter().collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::declaration::string;
    use crate::wire::request::Content;

    static PEERS: &[Attribute] = &[
        string("first").wire("/peers/0"),
        string("second").wire("/peers/1"),
    ];

    fn patch(prior: [&str; 2], plan: [&str; 2]) -> Vec<String> {
        let [prior, plan] = [prior, plan].map(|texts| {
            let values = texts.map(|text| match text {
                "" => Value::Null,
                text => Value::string(text),
            });
            Value::object(["first", "second"].into_iter().zip(values))
        });
        let decision = Decision::of(PEERS, Content::update(&plan, &plan, &prior));
        let commands = commands(&decision, Others::default(), "").unwrap();
        let text = |one: &Json, name| one.get(name).unwrap().as_str().unwrap().to_owned();
        let all = commands.as_array().unwrap().iter();
        Vec::from_iter(all.map(|one| format!("{} {}", text(one, "op"), text(one, "path"))))
    }

    #[test]
    fn an_element_is_replaced_at_its_index() {
        let both = ["replace /peers/0", "add /peers/1"];
        assert_eq!(patch(["a", ""], ["b", "c"]), both);
        let last_first = ["remove /peers/1", "remove /peers/0"];
        assert_eq!(patch(["a", "b"], ["", ""]), last_first);
    }
}
