//! Finds the body property for optimistic locking, such as `version`. The provider sends back the value that it last
//! read, so the attribute is computed.

use super::renamed_version::Inputs;
use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::infer::{self, server_fields::is_version};
use crate::lower::attribute::address;
use crate::lower::context::Subject;
use crate::lower::decided;
use crate::lower::field::Field;
use crate::lower::field::per_body::Shapes;
use crate::lower::reference::lookup::unmatched;
use crate::mapping::Etag;
use crate::model::{Attribute, AttributeMap, Fact, IfMatch, PlanRule, Presence, Resource, Sent};
use crate::openapi::Operation;

/// Picks the field that the mapping's `etag` names, or else an unambiguous one. Makes its attribute computed, and has
/// the update send it.
pub fn settle(
    subject: Subject<'_>,
    (update, shapes): (Option<&Operation>, &Shapes),
    resource: &mut Resource,
    sink: &mut Sink,
) {
    let (api, entry) = (subject.context.api, subject.entry);
    let renamed = update.map(|update| Inputs {
        api,
        entry,
        shapes,
        update,
        pinned: &subject.context.objects.pinned,
    });
    let (operations, attributes) = (&mut resource.operations, &mut resource.attributes);
    let etag = entry.and_then(|entry| entry.etag.as_ref());
    let (name, because) = match etag.map(|etag| (etag, &etag.value)) {
        Some((etag, Etag::Field(name))) => {
            let known = address::scalars(attributes);
            if !known.contains(name) {
                let text = format!("there is no scalar attribute `{name}`");
                return unmatched(sink, &etag.position.child("field"), text, name, known);
            }
            if operations.update.is_none() {
                let text = "`etag` does not apply: this resource has no update operation";
                return sink.push(
                    Diagnostic::error(Code::MappingUnmatched, text)
                        .at_value(&etag.position, "set here")
                        .help("remove `etag`"),
                );
            }
            if let Some(inputs) = &renamed {
                inputs.fill_property(Some(name), attributes, operations);
            }
            (name.clone(), "the mapping sets it".to_owned())
        }
        Some((_, Etag::Never | Etag::Required)) => return,
        Some((_, Etag::Auto)) | None => {
            let in_property = renamed
                .as_ref()
                .and_then(|inputs| inputs.fill_property(None, attributes, operations));
            let in_parameter = renamed
                .as_ref()
                .and_then(|inputs| inputs.fill_parameter(attributes, operations));
            if let Some(name) = in_parameter {
                make_computed(attributes, &name);
                resource
                    .reasons
                    .push(infer::reason("update.version_field", RENAMED));
            }
            let certain = |(name, attribute): &(&String, &Attribute)| {
                !decided::has_attribute_entry(entry, name)
                    && is_version(&attribute.wire)
                    && Field::named(shapes, &attribute.wire).is_only_for_updates()
            };
            let (name, because) = match attributes.iter().find(certain) {
                _ if let Some(name) = &in_property => (name.as_str(), RENAMED),
                Some((name, _)) => (
                    name.as_str(),
                    "updates require it, the create does not accept it, and responses return it",
                ),
                None if has_version_in_metadata(attributes) => (
                    IN_METADATA,
                    "the server maintains it, and refuses an update with an older one",
                ),
                None => return,
            };
            (name.to_owned(), because.to_owned())
        }
    };
    let Some(update) = &mut operations.update else {
        return;
    };
    make_computed(attributes, &name);
    update.if_match = Some(IfMatch::Field(name));
    let reason = infer::reason("update.version_field", because);
    resource.reasons.push(reason);
}

fn make_computed(attributes: &mut AttributeMap, name: &str) {
    if let Some(attribute) = address::find_mut(attributes, name) {
        attribute.presence = Presence::Computed;
        attribute.plan = PlanRule::ChangesOnUpdate;
        attribute.sent = Sent::Never;
        attribute.replaces = false;
        attribute.default = None;
        attribute.validators.clear();
    }
}

const RENAMED: &str = "updates require the version that responses return, under another name";
const IN_METADATA: &str = "metadata.resource_version";

/// Whether the object has Kubernetes-style metadata whose version is no argument.
fn has_version_in_metadata(attributes: &AttributeMap) -> bool {
    let metadata = attributes.get("metadata").and_then(|one| one.kind.object());
    let version = metadata.and_then(|members| members.get("resource_version"));
    version.is_some_and(|one| one.presence == Presence::Computed && one.is(Fact::ServerOwned))
}
