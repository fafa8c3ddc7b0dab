//! `refresh: list`

use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::mapping::{Extent, Mapping, Refresh, ResourceMapping};
use crate::model::{Fact, Resource};

pub fn is_wanted(mapping: &Mapping, own: Option<&ResourceMapping>) -> bool {
    let own = own.and_then(|own| own.parts.refresh.as_ref());
    own.map_or(mapping.default_refresh(), |own| own.value) == Refresh::List
}

/// Follows the resource's list. The default applies only where it can; the resource's own key warns.
pub fn decide(
    mapping: &Mapping,
    own: Option<&ResourceMapping>,
    resource: &mut Resource,
    sink: &mut Sink,
) {
    if !is_wanted(mapping, own) {
        return;
    }
    let is_off = (mapping.generate.list == Extent::None).then_some("`generate.list` is `none`");
    match (
        resource.why_read_singly().or(is_off),
        own.and_then(|own| own.parts.refresh.as_ref()),
    ) {
        (None, _) => (resource.reasons)
            .push(Fact::RefreshesFromList.because("the mapping has `refresh: list`")),
        (Some(why), Some(own)) => {
            let message = format!("`refresh: list` has no effect on this resource: {why}");
            let warning = Diagnostic::warning(Code::RuleUnmatched, message);
            let warning = warning.at(&own.position, "each object gets its own read");
            sink.push(warning.help("remove `refresh`"));
        }
        (Some(_), None) => {}
    }
}
