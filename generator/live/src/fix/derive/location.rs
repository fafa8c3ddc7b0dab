//! Derives the mapping's `from` and `read` for arguments that responses have in another place than the model expects,
//! or not at all. The input is the responses that the live test recorded after sending a recognisable value, a
//! *tracer*.

use super::update::{in_create, in_update};
use super::{Facts, Fix, Need, is_stated, overlay};
use crate::body::{self, covers};
use crate::plan::{DEEPEST, TestPlan, arguments};
use crate::table::trace::{EACH, Trace, select};
use crate::table::{Argument, Table, Write};
use gen_lower::report::Analysis;
use gen_model::model::{Attribute, Kind, Presence, Sent};
use gen_search::tree::{self, Steps};
use serde_json::Value as Json;

/// A value that was sent for an argument, the read after it, and where that read has the value.
pub struct Sighting<'a> {
    pub path: String,
    pub attribute: &'a Attribute,
    pub value: &'a Json,
    pub read: &'a Json,
    pub trace: Trace,
}

impl Sighting<'_> {
    /// Whether the provider finds the value in the response.
    pub fn is_read(&self, facts: &Facts) -> bool {
        let decoded = facts.decoded(self.read);
        let found = body::get(&decoded, &self.path);
        let is_there = match &self.trace {
            Trace::Altered(_) => !found.is_null(),
            _ => covers(found, self.value) && (!found.is_null() || self.stored().is_null()),
        };
        self.attribute.is_readable() && self.unread_parents(facts).is_empty() && is_there
    }

    /// The paths of the enclosing objects that the provider does not read.
    fn unread_parents(&self, facts: &Facts) -> Vec<&str> {
        let around = body::parents(&self.path);
        let is_unread = |path: &&str| facts.attribute(path).is_some_and(|one| !one.is_readable());
        around.filter(is_unread).collect()
    }

    pub fn stored(&self) -> Json {
        self.trace
            .keys()
            .map(|keys| select(self.read, keys))
            .unwrap_or_default()
    }

    pub fn fix(&self, key: &str, value: impl Into<Json>, evidence: &str) -> Fix {
        Fix::attribute(&self.path, key, value, evidence)
    }
}

/// Finds the best evidence of where responses have the argument at `path`. An update is preferred to a create with a
/// tracer, and that to the first create.
pub fn sighting<'a>(facts: &Facts<'a>, path: &str) -> Option<Sighting<'a>> {
    let attribute = facts.attribute(path)?;
    let of = |value, read, trace| Sighting {
        path: path.to_owned(),
        attribute,
        value,
        read,
        trace,
    };
    let after = |write: &'a Option<Write>| Some(write.as_ref()?.reads()?.1);
    let traced = facts.table.arguments.get(path).into_iter().flat_map(|one| {
        let writes = [
            (in_update(facts, path, one), after(&one.update)),
            (in_create(facts, path, one), after(&one.create)),
        ];
        writes
            .into_iter()
            .filter_map(|(trace, read)| Some(of(&one.value, read?, trace?)))
    });
    // A boolean from the first create cannot be located: any property may have the same value.
    let configured = Some(body::get(facts.config(), path))
        .filter(|one| !body::is_empty(one) && !one.is_boolean());
    let first = configured.zip(facts.table.first_read());
    let first = first.map(|(value, read)| {
        of(
            value,
            read,
            facts.tracer(path, value).in_object(&Json::Null, read),
        )
    });
    traced
        .chain(first)
        .min_by_key(|one| (!one.trace.is_stored(), one.trace == Trace::Absent))
}

/// The [`sighting`] of each argument that the create or the update sends as a property of its own.
pub fn sightings<'a>(facts: &Facts<'a>) -> Vec<Sighting<'a>> {
    let all = arguments(&facts.resource.attributes, DEEPEST).into_iter();
    let is_supplied = |path: &str| {
        facts
            .resource
            .operations
            .then
            .iter()
            .flat_map(|one| one.supplied())
            .any(|name| body::root(path) == name)
    };
    let all = all.filter(|(path, one)| {
        !one.inline
            && !one.whole
            && !one.write_only
            && one.sent != Sent::Never
            && !is_supplied(path)
    });
    all.filter_map(|(path, _)| sighting(facts, &path)).collect()
}

/// Whether responses represent some of the argument's values differently, such as `1` for `true`.
pub fn has_wire_form(facts: &Facts, path: &str) -> bool {
    let form = facts
        .table
        .arguments
        .get(path)
        .and_then(Argument::wire_form);
    form.is_some_and(|form| form.table.iter().any(|(value, shown)| value != shown))
}

/// Proposes `from` or `read` for each argument whose value the provider does not find in responses.
pub fn locations(facts: &Facts) -> Vec<Need> {
    let mut all = sightings(facts);
    all.retain(|one| !is_stated(one.attribute, &["read"]) || one.attribute.is_readable());
    let found = all.iter().filter_map(|one| match &one.trace {
        _ if has_wire_form(facts, &one.path) => None,
        Trace::At(keys) if !one.is_read(facts) => relocation(facts, one, keys),
        Trace::Altered(keys) if !one.is_read(facts) => {
            expanded_id_path(one, keys).and_then(|keys| relocation(facts, one, &keys))
        }
        Trace::Absent => unreturned(facts, one).map(Need::from),
        _ => None,
    });
    let untraced = arguments(&facts.resource.attributes, 0)
        .into_iter()
        .filter(|(path, _)| all.iter().all(|one| one.path != *path));
    found
        .chain(untraced.filter_map(|(path, attribute)| filled_reference(facts, &path, attribute)))
        .collect()
}

fn expanded_id_path(sighting: &Sighting, keys: &[String]) -> Option<Steps> {
    ids_in(&sighting.stored(), &sighting.attribute.kind)
        .map(|steps| [keys, &steps].concat())
        .filter(|keys| covers(&select(sighting.read, keys), sighting.value))
}

fn ids_in(stored: &Json, kind: &Kind) -> Option<Steps> {
    match (kind, stored) {
        (Kind::List(element) | Kind::Set(element), Json::Array(all)) => {
            Some([vec![EACH.to_owned()], ids_in(all.first()?, element)?].concat())
        }
        (Kind::Integer, Json::Object(_)) if stored["id"].is_number() => Some(vec!["id".to_owned()]),
        (Kind::String, Json::Object(_)) if stored["id"].is_string() => Some(vec!["id".to_owned()]),
        // A choice with its label.
        (Kind::String, Json::Object(_)) if stored["value"].is_string() => {
            Some(vec!["value".to_owned()])
        }
        (Kind::Integer, Json::Object(_)) if stored["value"].is_number() => {
            Some(vec!["value".to_owned()])
        }
        _ => None,
    }
}

/// Locates a reference that had no tracer and that the server filled in, such as the owners of a new object.
fn filled_reference(facts: &Facts, path: &str, attribute: &Attribute) -> Option<Need> {
    let read = facts
        .table
        .first_read()
        .filter(|_| !attribute.replaces && attribute.sent != Sent::Never)?;
    let keys = facts
        .tracer(path, &Json::Null)
        .own_keys(read)
        .filter(|keys| {
            facts
                .without_envelope(keys)
                .is_some_and(|own| own.len() == 1)
        })?;
    let keys = [keys.clone(), ids_in(&select(read, &keys), &attribute.kind)?].concat();
    let value = select(read, &keys);
    let sighting = Sighting {
        path: path.to_owned(),
        attribute,
        value: &value,
        read,
        trace: Trace::At(keys.clone()),
    };
    (!sighting.is_read(facts) && !is_stated(attribute, &["read"]))
        .then(|| relocation(facts, &sighting, &keys))?
}

/// The alternative entries that make the provider read the argument at `path` from `keys` of a raw response.
pub fn relocations(
    table: &Table,
    analysis: &Analysis,
    test_plan: &TestPlan,
    path: &str,
    keys: &[String],
) -> Vec<Fix> {
    let sighting = test_plan.attribute(path).map(|attribute| Sighting {
        path: path.to_owned(),
        attribute,
        value: &Json::Null,
        read: &Json::Null,
        trace: Trace::At(keys.to_vec()),
    });
    let need =
        sighting.and_then(|one| relocation(&Facts::new(table, analysis, test_plan), &one, keys));
    need.map(|need| need.0).unwrap_or_default()
}

/// Proposes the alternative `from`, `to` and `read` entries that make the provider read the argument from `keys` of the
/// response. `None` if another argument is read from there.
fn relocation(facts: &Facts, sighting: &Sighting, keys: &[String]) -> Option<Need> {
    let (path, inside) = (sighting.path.as_str(), facts.without_envelope(keys)?);
    let around = sighting.unread_parents(facts);
    let with_around = |fix: Fix| {
        let add = |fix: Fix, outer: &&str| fix.and(&["attributes", outer, "read"], "always");
        around.iter().fold(fix, add)
    };
    let always = |fix: Fix| with_around(fix.and(&["attributes", path, "read"], "always"));
    if inside == facts.test_plan.wire_keys(path) {
        let fix = sighting.fix(
            "read",
            "always",
            "responses have the value, although the document omits it",
        );
        let is_unread = !sighting.attribute.is_readable() || !around.is_empty();
        return is_unread.then(|| with_around(fix).into());
    }
    let mut others = arguments(&facts.resource.attributes, 1).into_iter();
    if others.any(|(other, one)| {
        other != path && one.is_readable() && facts.test_plan.wire_keys(&other) == inside
    }) {
        return None;
    }
    // A member is found below its object.
    let outer = facts.test_plan.parent_keys(path);
    let from = tree::spelled(
        inside
            .strip_prefix(&outer[..])
            .filter(|rest| !rest.is_empty())?,
    );
    let read = sighting.fix(
        "from",
        from.as_str(),
        &format!("responses have the value in `{}`", inside.join(".")),
    );
    let both = read.clone().and(
        &["attributes", path, "to"],
        tree::spelled(&sighting.attribute.request_path()),
    );
    Some(Need(vec![
        read.clone(),
        always(read),
        both.clone(),
        always(both),
    ]))
}

/// Proposes `read: never` if neither an update nor a create made the property appear, and no listed object has it.
fn unreturned(facts: &Facts, sighting: &Sighting) -> Option<Fix> {
    let (path, attribute) = (&sighting.path, sighting.attribute);
    let is_created = !body::get(facts.config(), path).is_null()
        || facts.table.arguments.get(path).is_some_and(|one| {
            one.create
                .as_ref()
                .is_some_and(|write| write.reads().is_some())
        });
    // Any other sample may have been dropped as invalid, or because another argument was missing.
    let is_valid = facts.test_plan.is_overridden(path)
        || attribute.presence == Presence::Required
        || facts.table.demanded.contains(path)
        || sighting
            .value
            .as_str()
            .is_some_and(|text| text.contains(' '));
    let applies = attribute.is_readable()
        && !is_stated(attribute, &["from"])
        && !attribute.sensitive
        && is_created
        && is_valid
        && !facts.table.selection.paths.contains(path)
        && !is_listed_for_others(facts, path);
    let is_address = facts.resource.import.contains(path)
        || facts
            .test_plan
            .references
            .get(path)
            .is_some_and(|one| one.is_parent);
    (applies && !is_address && !matches!(attribute.kind, Kind::Object(_))).then(|| {
        sighting.fix(
            "read",
            "never",
            "the server accepts the value and never returns it",
        )
    })
}

/// Whether some read, or the list element of somebody else's object, has the argument's property.
pub fn is_listed_for_others(facts: &Facts, path: &str) -> bool {
    let elements = facts
        .table
        .listing
        .iter()
        .flat_map(|one| body::elements(&one.first_page));
    let has_it = |one: &&Json| facts.tracer(path, &Json::Null).own_keys(one).is_some();
    let listed: Vec<_> = elements.filter(has_it).collect();
    // If the run's own element has it, only the read omits it.
    let is_own = listed
        .iter()
        .any(|one| body::mentions(one, &facts.table.token));
    facts.table.reads().any(|one| has_it(&one)) || !listed.is_empty() && !is_own
}

/// Documents the members that the server adds to a free-form object, where they would count as the user's.
pub fn server_members(facts: &Facts) -> Vec<Need> {
    let (Some(operation), Some(read)) = (&facts.resource.operations.read, facts.table.first_read())
    else {
        return Vec::new();
    };
    let decoded = facts.decoded(read);
    let open = arguments(&facts.resource.attributes, 1)
        .into_iter()
        .filter(|(_, one)| one.inline && matches!(one.kind, Kind::Map(_)));
    let added = open.flat_map(|(path, _)| {
        let around = facts.test_plan.parent_keys(&path);
        let names = body::get(&decoded, &path)
            .as_object()
            .into_iter()
            .flat_map(|all| all.keys());
        let names = names.filter(move |name| {
            body::get(facts.config(), &path)
                .get(name.as_str())
                .is_none()
        });
        names.map(move |name| [around.clone(), vec![name.clone()]].concat())
    });
    let need = |keys: Steps| {
        let pointer = facts.test_plan.envelope() + &tree::pointer(&keys);
        let member = body::members(read)
            .into_iter()
            .find(|one| one.pointer() == pointer)?;
        // Many servers let the client choose the id there.
        if facts
            .table
            .created
            .as_ref()
            .is_some_and(|one| one.id.is_some() && one.id == body::text(member.value))
        {
            return None;
        }
        let varies = facts
            .table
            .reads()
            .any(|other| other.pointer(&pointer) != Some(member.value));
        let evidence = format!("the server sets `{}` itself", keys.join("."));
        let action = overlay::property(facts, operation, read, &member.keys).filter(|_| varies)?;
        Some(Fix::new(&crate::draft::ACTIONS, action, &evidence).into())
    };
    added.filter_map(need).collect()
}
