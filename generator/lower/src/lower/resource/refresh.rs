//! `refresh: list`

use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::mapping::{Mapping, Refresh, ResourceMapping};
use crate::model::{Fact, Resource};

/// Follows the resource's list. The default applies only where it can; the resource's own key warns.
pub fn decide(
    mapping: &Mapping,
    own: Option<&ResourceMapping>,
    resource: &mut Resource,
    sink: &mut Sink,
) {
    let own = own.and_then(|own| own.parts.refresh.as_ref());
    if own.map_or(mapping.default_refresh(), |own| own.value) != Refresh::List {
        return;
    }
    match (resource.why_read_singly(), own) {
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
