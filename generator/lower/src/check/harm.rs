//! The last guard against inferred operations that could damage existing objects, such as a "create" that overwrites a
//! collection. `infer::safety` should have removed them. Resources with a mapping entry are the user's decision, and
//! are not checked.

use super::findings::Findings;
use crate::model::{
    Attribute, Fact, Kind, Method, Presence, Resource, Returned, Topic, crosses_parents,
};

/// Adds an error to `findings` if the inferred create may change other objects, or an inferred update or delete is
/// below another parent.
pub(super) fn check(name: &str, resource: &Resource, findings: &mut Findings) {
    // A stored model must keep opening as it did when it was released.
    if findings.file.is_some() || findings.has_entry(name) {
        return;
    }
    if let Some(doubt) = resource.doubts.iter().find(|one| one.is(Fact::Harmful)) {
        findings.add(name, "create", &doubt.because);
    }
    if let Some(harm) = changes_others(resource) {
        findings.add(name, "create", &format!("its create {harm}"));
    }
    let operations = &resource.operations;
    let writes = [
        ("update", Topic::UPDATE, &operations.update),
        ("delete", Topic::DELETE, &operations.delete),
    ];
    for (key, topic, write) in writes {
        let is_inferred = resource
            .reasons
            .iter()
            .any(|one| one.is_about(topic) && !one.is_mapped() || one.is(Fact::Paired));
        if write
            .as_ref()
            .is_some_and(|one| is_inferred && crosses_parents(&operations.create.path, &one.path))
        {
            findings.add(
                name,
                key,
                &format!("its {key} is below another parent than its create"),
            );
        }
    }
}

/// Why the create is a write on a whole collection, judging by the lowered resource alone.
pub(crate) fn changes_others(resource: &Resource) -> Option<&'static str> {
    let (create, name) = (&resource.operations.create, resource.key()?);
    let in_query = create.arguments().filter_map(|one| one.attribute());
    let mut addressed = create.path_parameters.values().chain(in_query);
    if create.method == Method::Post
        || resource.element.is_some()
        || addressed.any(|attribute| attribute == name)
    {
        return None;
    }
    if create.method == Method::Put && create.wraps.split('/').any(|step| step == "0") {
        return Some("puts a list of one in place of the collection");
    }
    let selects = |(attribute, one): (&String, &Attribute)| {
        matches!(one.kind, Kind::List(_) | Kind::Set(_))
            && one.presence != Presence::Computed
            && one.returned == Returned::Never
            && (*attribute == format!("{name}s") || one.wire == *name)
    };
    match resource.attributes.find(name)?.presence {
        Presence::Computed if create.method == Method::Patch => {
            Some("patches the collection, and names no object")
        }
        Presence::Computed if resource.attributes.iter().any(selects) => {
            Some("takes the ids of objects that exist")
        }
        _ => None,
    }
}
