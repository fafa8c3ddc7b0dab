//! Decides whether the read before a write must include the further reads. Each costs a request, so they are sent only
//! if the body replaces an attribute that the main read lacks, such as `owner` of `GET /pets/1/owner`.
//!
//! | The body has `owner` because | The further read is needed |
//! | --- | --- |
//! | The server resets what a body omits | Always |
//! | The plan changes it | If it may contain unmanaged properties |
//! | It repeats the value or some of its elements | If an expression converts it |
//! | It is a full body, and `owner` is unchanged | If the resource has no other further read |

use super::before::is_from_further_read;
use super::unmanaged::{has_full_body, may_contain_unmanaged, resets_omitted};
use crate::declaration::Attribute;
use crate::exchange::further_reads;
use crate::resource::members;
use crate::resource::read;
use crate::resource::write::{self, Write};
use crate::wire::request::{Effect, is_json_object};

/// Whether the main read is not enough, because the body replaces an attribute that only a further read returns.
pub(super) fn needs_further_reads(write: Write<'_>) -> bool {
    let (exchange, operation, decision) = (write.exchange, write.operation, write.decision);
    let declaration = write.resource.declaration;
    let is_further = |attribute: &Attribute| is_from_further_read(declaration, attribute);
    let is_unchanged = |attribute: &Attribute| decision.effect(attribute) == Effect::Keep;
    // A collection under `members` is changed by requests of its own, and not by this body.
    let is_sent_whole = |attribute: &Attribute| !members::has_members(declaration, attribute);
    let mut further_in_body =
        write::in_body(declaration, operation).filter(|attribute| is_further(attribute));

    // The server resets what a body omits, so the body repeats such an attribute.
    if resets_omitted(write) && further_in_body.next().is_some() {
        return true;
    }
    let may_erase_nested = read::has_further_reads(declaration)
        && is_json_object(operation)
        && decision.changes().any(|attribute| {
            is_further(attribute)
                && is_sent_whole(attribute)
                && may_contain_unmanaged(write, attribute)
        });
    if may_erase_nested {
        return true;
    }
    // The body repeats a value that an expression converts. Converting it back may round it, as from 1 GB to 1000 MB
    // where the server has 1500, so it must go back as it was read.
    for attribute in decision.replaced_by(operation) {
        let is_converted = exchange
            .transforms
            .is_some_and(|transforms| transforms.converts(attribute.name));
        let may_repeat_elements = attribute.kind.element().is_some() && is_sent_whole(attribute);
        let is_repeated = may_repeat_elements || is_unchanged(attribute);
        if is_further(attribute) && is_converted && is_repeated {
            return true;
        }
    }
    // A full body repeats an unchanged value that someone may have changed since the plan. Noticing that is worth one
    // further read, but not several.
    has_full_body(write)
        && is_json_object(operation)
        && further_reads::of(declaration).count() == 1
        && further_in_body.any(|attribute| is_sent_whole(attribute) && is_unchanged(attribute))
}
