//! Turns the body template of a partial update into one that always has every argument.

use gen_model::model::{Body, Method, Presence, Resource, Sent};
use gen_search::tree;
use serde_json::Value as Json;

/// Stands for all other arguments, of which a `PATCH` has only the changed ones.
const OTHERS: &str = "{*}";
const MERGE: &str = "...";

/// The template of the resource's `PATCH`, with each argument in place of `{*}`; `None` if it has no such template.
pub fn full_template(resource: &Resource) -> Option<Json> {
    let update = resource.operations.update.as_ref()?;
    let (Body::Fixed(text), Method::Patch) = (&update.body, update.method) else {
        return None;
    };
    let mut template: Json = serde_json::from_str(text).ok()?;
    let (mut place, _) = tree::leaves(&template)
        .into_iter()
        .find(|(_, value)| *value == OTHERS)?;
    tree::remove(&mut template, &place);
    place.pop_if(|key| key == MERGE);
    for (name, attribute) in &resource.attributes {
        let placeholder = format!("{{{name}}}");
        let is_sent = attribute.presence != Presence::Computed
            && matches!(attribute.sent, Sent::Always | Sent::OnUpdate);
        if is_sent && !text.contains(&placeholder) {
            tree::put(
                &mut template,
                &[place.clone(), attribute.request_path()].concat(),
                placeholder.into(),
            );
        }
    }
    Some(template)
}
