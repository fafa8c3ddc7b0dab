//! Warns when an update stores an argument in the state without sending it, although the object has another value. This
//! happens after an import, to arguments that the document says no read returns. The document may be wrong, so the
//! response is searched for properties with similar names. A secret cannot be compared, so it is always named.

use crate::convergence::is_unread;
use crate::declaration::{Attribute, Kind};
use crate::resource::plan::write_only_versions;
use crate::resource::preserve::unmanaged;
use crate::resource::state::settle::Written;
use crate::resource::write;
use crate::value::secrets::{mask, may_be_secret};
use crate::value::{Resemblance, at, decode_quietly, pointer, untyped};
use crate::wire;
use crate::wire::request::address;
use tfsdk::value::json::Json;
use tfsdk::{AttributePath, Diagnostics, Step, Value};
use tfsdk_conventions::PropertyPath;
use tfsdk_conventions::{fold, id};

/// The deepest section of a response that is searched.
const MAX_DEPTH: usize = 2;

struct Unsent<'a> {
    path: AttributePath,
    attribute: &'static Attribute,
    value: &'a Value,
    is_secret: bool,
}

/// Reads the object, and warns of each argument that was never sent and that the response contradicts.
pub(super) async fn warn_of_unsent(written: Written<'_>, diagnostics: &mut Diagnostics) {
    let (exchange, attributes) = (written.exchange, written.resource.declaration.attributes);
    let (secrets, unsent): (Vec<_>, Vec<_>) = stored_unsent(written)
        .into_iter()
        .partition(|unsent| unsent.is_secret);
    for secret in secrets {
        let detail = format!(
            "`{}` is now in the state, but only a create can send it and no read shows it, so the object may have \
             another value. If it does, replace the object with `terraform apply -replace`.",
            secret.path
        );
        diagnostics.attribute_warning(
            secret.path.clone(),
            format!("`{}` was neither sent nor checked", secret.path),
            detail,
        );
    }
    if unsent.is_empty() {
        return;
    }
    let Ok(Some((_, object))) = Box::pin(unmanaged::read_whole(
        written.resource,
        exchange,
        written.known,
    ))
    .await
    else {
        return;
    };
    for one in &unsent {
        let Some((place, shown)) = contradiction(attributes, one, &object) else {
            continue;
        };
        let detail = format!(
            "`{}` is configured as {}, but the API returns {} at `{}`. No update can set it, so the state now has the \
             configured value and the object keeps its own. Change it outside Terraform, or replace the object with \
             `terraform apply -replace`.",
            one.path,
            exchange.shown(one.value),
            exchange.shown(&decode_quietly(&Kind::Dynamic, shown)),
            exchange.shown_text(&place),
        );
        let summary = "The object has another value than the configuration";
        diagnostics.attribute_warning(one.path.clone(), summary, detail);
    }
}

/// The configured values that the prior state lacks because no read returns them, and that no request has had.
fn stored_unsent<'a>(written: Written<'a>) -> Vec<Unsent<'a>> {
    let declaration = written.resource.declaration;
    let mut found = Vec::new();
    if !Kind::Object(declaration.attributes).has(|one| !one.returned || may_be_secret(one)) {
        return found;
    }
    let ledger = written.exchange.ledger().clone();
    written.decision.walk(&mut |attribute, chain, step| {
        let address = address(chain);
        let value = at(written.content.config, &address);
        if value.is_null() || attribute.write_only && may_be_secret(attribute) {
            return false;
        }
        if matches!(attribute.kind, Kind::Object(_)) {
            return true;
        }
        let is_secret = chain.iter().any(|one| may_be_secret(one));
        // The import has read a mask or a hash.
        let imported = at(written.content.prior, &address);
        let was_masked = is_secret && imported != value && is_unread(attribute, imported, value);
        let is_new = was_masked || step.prior.is_null() && chain.iter().any(|one| !one.returned);
        let is_sent = !attribute.replaces
            && ledger
                .accepted()
                .any(|one| write::had(declaration, one, chain));
        // The ids must be right, since the read found the object by them.
        let is_id = wire::identity(declaration).contains(&address.as_str());
        let is_comparable = !attribute.kind.has(may_be_secret) && !is_secret;
        let is_fixed_secret = is_secret
            && chain.iter().any(|one| one.replaces)
            && written.resource.private.get().was_imported();
        if is_new && !is_id && (is_fixed_secret || is_comparable && !is_sent) {
            found.push(Unsent {
                path: write_only_versions::path(&address),
                attribute,
                value,
                is_secret,
            });
        }
        false
    });
    found
}

/// The pointer and value of a property named like the argument. `None` if any such property has the configured value.
fn contradiction<'a>(
    attributes: &[Attribute],
    unsent: &Unsent<'_>,
    object: &'a Json,
) -> Option<(String, &'a Json)> {
    let configured = match (unsent.attribute.kind, unsent.value.as_str()) {
        (Kind::Json, Some(text)) => Json::parse(text).ok()?,
        _ => untyped::json(unsent.value).ok()?,
    };
    let wire = pointer::in_request(unsent.attribute);
    let names = [unsent.attribute.name, wire.rsplit('/').next()?].map(stem);
    let mut namesakes = Vec::new();
    search(object, "", &names, &mut namesakes);
    namesakes.retain(|(place, shown)| {
        may_be_at(attributes, unsent, place) && is_comparable(&configured, shown)
    });
    let is_shown = namesakes
        .iter()
        .any(|(_, shown)| agrees(&configured, shown));
    namesakes.into_iter().next().filter(|_| !is_shown)
}

/// Whether `place` can belong to `unsent`: not if it is another argument's, or another object's `type` or `name`.
fn may_be_at(attributes: &[Attribute], unsent: &Unsent<'_>, place: &str) -> bool {
    let owner = attributes
        .iter()
        .filter(|one| !one.inline)
        .find(|one| PropertyPath::new(place).is_within(&pointer::of_attribute(one)));
    let (steps, name) = (unsent.path.steps(), unsent.attribute.name);
    let is_own =
        |one: &Attribute| matches!(steps, [Step::Attribute(first), ..] if first == one.name);
    let is_generic =
        steps.len() > 1 && (id::KEYS.contains(&name) || matches!(name, "type" | "kind"));
    owner.is_some_and(is_own)
        || !is_generic && !owner.is_some_and(|one| one.is_argument() && one.returned)
}

/// `role` for `roles` and `roleName`, and `admin` for `is_admin`.
fn stem(name: &str) -> String {
    let name = fold(name.strip_prefix("is_").unwrap_or(name));
    let name = name.strip_suffix('s').unwrap_or(&name);
    let owner = name.strip_suffix("name").filter(|rest| !rest.is_empty());
    owner.unwrap_or(name).to_owned()
}

/// Collects the properties with one of `names`. A nested object with an id is a different object, so only the reference
/// to it counts, as `role_id` does for `role`.
fn search<'a>(json: &'a Json, at: &str, names: &[String; 2], found: &mut Vec<(String, &'a Json)>) {
    for (name, value) in json.as_object().into_iter().flatten() {
        let (own, place) = (stem(name), format!("{at}/{}", pointer::escape(name)));
        let id = id::OF_REFERENCES.iter().find_map(|id| value.get(id));
        if names.contains(&own) || id.is_some() && names.contains(&(own + "id")) {
            found.push((place, value));
        } else if id.is_none() && place.matches('/').count() < MAX_DEPTH {
            search(value, &place, names, found);
        }
    }
}

fn scalars(json: &Json) -> Vec<&Json> {
    match json {
        Json::Null => Vec::new(),
        Json::Array(all) => all.iter().flat_map(scalars).collect(),
        Json::Object(all) => all.values().flat_map(scalars).collect(),
        Json::String(text) if text.is_empty() || mask::is_mask(text) => Vec::new(),
        scalar => vec![scalar],
    }
}

/// Whether `shown` can contradict `configured`: not if it is empty, or if only one of them is a boolean.
fn is_comparable(configured: &Json, shown: &Json) -> bool {
    let is_flag = |json: &Json| matches!(json, Json::Bool(_));
    let is_scalar = configured.scalar_text().is_some();
    scalars(shown)
        .into_iter()
        .any(|one| !is_scalar || is_flag(one) == is_flag(configured))
}

/// Whether `shown` has every configured scalar, perhaps inside an object (`7` in `{id: 7}`), and no extra element.
fn agrees(configured: &Json, shown: &Json) -> bool {
    let has = |whole: &Json, part: &Json| {
        scalars(whole).into_iter().any(|one| {
            let texts = one.scalar_text().zip(part.scalar_text());
            texts.is_some_and(|(one, part)| Resemblance::of(&part, &one) == Resemblance::Equal)
        })
    };
    let is_wanted = |element| scalars(element).into_iter().any(|one| has(configured, one));
    scalars(configured).into_iter().all(|one| has(shown, one))
        && shown.as_array().unwrap_or_default().iter().all(is_wanted)
}
