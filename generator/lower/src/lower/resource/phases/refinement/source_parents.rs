//! Makes a parent computed if the object's source text names it: `POST /recipes` takes a document, and returns the
//! `folder` of `/recipes/{folder}/{id}`. An argument would reach no create, and could contradict the text.

use crate::infer;
use crate::lower::context::Subject;
use crate::lower::decided;
use crate::lower::field::per_body::Shapes;
use crate::model::{PlanRule, Presence, Resource, Sent, Topic, Whole};

pub fn settle(subject: Subject<'_>, shapes: &Shapes, resource: &mut Resource) {
    let create = &resource.operations.create;
    let (Some(Whole::Text(_)), Some(read), Some(created)) =
        (&create.content, &resource.operations.read, &shapes.created)
    else {
        return;
    };
    for name in read.path_parameters.values() {
        let is_sent = create.path_parameters.values().any(|own| own == name)
            || create
                .arguments()
                .any(|argument| argument.attribute() == Some(name));
        if !is_sent
            && !decided::has_attribute_entry(subject.entry, name)
            && let Some(attribute) = resource.attributes.get_mut(name)
            && attribute.presence == Presence::Required
            && created.property(&attribute.wire).is_some()
        {
            (attribute.presence, attribute.plan) = (Presence::Computed, PlanRule::KeepsPriorValue);
            (attribute.sent, attribute.replaces) = (Sent::Never, false);
            attribute.validators.clear();
            attribute.redecide(&[Topic::PRESENCE]);
            let because = "the create takes only source text, and returns it";
            attribute
                .reasons
                .push(infer::reason("presence.answer_only", because));
        }
    }
}
