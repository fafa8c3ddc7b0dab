//! Completes a resource's import ID: beside the path parameters, it must have every other value that the read needs.

use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::infer;
use crate::lower::context::Subject;
use crate::mapping::ParameterPlace;
use crate::model::{Argument, AttributeMap, Fact, Operations, Presence, Resource};
use tfsdk_conventions::suggestion::Suggestion;

/// Adds to `import` the required parameters of the read, and the attributes that select the object from a list.
pub fn complete(import: &mut Vec<String>, operations: &Operations, attributes: &AttributeMap) {
    let Some(read) = &operations.read else { return };
    let is_required = |name: &&String| {
        let shared = attributes
            .find(name)
            .filter(|one| one.is(Fact::SharedWithParameter));
        let attribute = attributes.get(name.as_str()).or(shared);
        attribute.is_some_and(|attribute| attribute.presence == Presence::Required)
    };
    let parameters = read
        .arguments()
        .filter_map(Argument::attribute)
        .filter(is_required);
    for name in parameters.chain(read.among.values()) {
        if !import.contains(name) {
            import.push(name.clone());
        }
    }
}

/// Adds the attributes in the path of a list that the read searches, unless the provider block supplies them. If the
/// mapping states the import ID or the identity, only warns of a format that lacks one.
pub fn add_path_of_list(subject: Subject<'_>, resource: &mut Resource, sink: &mut Sink) {
    let (Some(entry), Some(read)) = (subject.user_entry(), &resource.operations.read) else {
        return;
    };
    let provider = &subject.context.mapping.provider;
    let mut parameters = infer::parameters(&read.path);
    parameters.retain(|name| provider.default_for(name, ParameterPlace::Path).is_none());
    let is_missing = |name: &&String| {
        let attribute = resource.attributes.find_single(name);
        !resource.import.contains(name)
            && attribute.is_some_and(|one| one.presence != Presence::Constant && !one.write_only)
    };
    let names = parameters
        .iter()
        .filter_map(|one| read.path_parameters.get(one));
    let missing = Vec::from_iter(names.filter(is_missing).cloned());
    if entry.state.import.is_empty() && entry.state.identity.is_empty() {
        resource.import.splice(0..0, missing);
        return;
    }
    let formats = entry.state.import.iter();
    let lacks = |name: &&String| {
        formats
            .clone()
            .all(|one| !one.contains(&format!("{{{name}}}")))
    };
    if let Some(name) = missing.iter().find(lacks) {
        let format = format!(
            "{{{}}}",
            [&missing[..], &resource.import].concat().join("}/{")
        );
        let line = Suggestion::resource(subject.entry_name()).set("import", format);
        let message = format!("no import can work: `{}` needs `{name}`", read.call());
        let note = Diagnostic::note(Code::MappingKey, message).at(&entry.position, "");
        sink.push(note.help(format!("write {line}")));
    }
}
