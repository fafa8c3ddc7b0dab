//! Shows keys that only looked like secrets: a `writeOnly` path parameter, title or reference to another resource.
//! A sensitive key would also cost the resource its identity.

use crate::infer;
use crate::lexicon::secrets;
use crate::lower::context::Subject;
use crate::model::{Attribute, AttributeMap, Fact, Kind, Resource};
use tfsdk_conventions::{id, secret};

pub fn show(subject: Subject<'_>, resource: &mut Resource) {
    show_in(subject, &mut resource.attributes);
}

fn show_in(subject: Subject<'_>, attributes: &mut AttributeMap) {
    for (name, attribute) in attributes.iter_mut() {
        if is_hidden(attribute) && is_key(subject, name, attribute) {
            attribute.sensitive = false;
            attribute
                .reasons
                .retain(|one| !one.is(Fact::HiddenAsWriteOnly));
            let because = "it is write-only, but only names an object; `sensitive: true` hides it";
            attribute
                .reasons
                .push(infer::reason("sensitive.key", because));
        } else if attribute.kind.members().any(is_hidden)
            && let Some(members) = attribute.kind.object_mut()
        {
            show_in(subject, members);
        }
    }
}

fn is_hidden(attribute: &Attribute) -> bool {
    attribute.sensitive && attribute.is(Fact::HiddenAsWriteOnly)
}

fn is_key(subject: Subject<'_>, name: &str, attribute: &Attribute) -> bool {
    let description = &attribute.description;
    let may_be_secret = secret::is_masked_attribute(name, description)
        || secrets::is_named(name, description)
        || secrets::is_described(name, description);
    if attribute.kind != Kind::String || may_be_secret {
        return false;
    }
    if id::DISPLAYED.contains(&name)
        || name == "description"
        || attribute.is(Fact::FillsId)
        || attribute.is(Fact::FillsParent)
    {
        return true;
    }
    let noun = match name.rsplit_once('_') {
        Some((noun, last)) if id::OPAQUE.contains(&last) || matches!(last, "name" | "slug") => noun,
        // A `certificate` or a `key` may be the thing itself.
        _ if secrets::is_denied(name, description) => name,
        _ => return false,
    };
    subject.context.relatives.has_noun(noun)
}
