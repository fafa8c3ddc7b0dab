//! `replace: false` keeps the meaning that it has in the lock, and a value that is no longer sent is a breaking change.

use super::attempt;
use crate::generation::inference::conventions::document;
use crate::language::lowered_after;
use generator::diagnostic::Severity;
use generator::evolve::diff;
use generator::model::{Provider, Sent};

const CALLS: &str = "post /trays name!,size,coating,lid@NewLid id,name,size,lid@Lid
    get /trays/{id} - id,name,size,lid@Lid
    patch /trays/{id} name,size,lid@Lid -
    delete /trays/{id} - -
    post /trays/{id}/polish NewLid=colour,glaze Lid=colour
    post /trays/{id}/dip coating -";
const OPTION: &str = "attributes: {coating: {replace: false}}";
const SENT: &str = "attributes: {coating: {replace: false, undocumented: true, read: never}}";
const FOLLOW_UP: &str = "then: [{when: update, call: 'POST /trays/{id}/dip'}]";

fn trays(previous: Option<&Provider>, entry: &str) -> Provider {
    let resources = format!("tray: {{{entry}}}");
    attempt(previous, &document(CALLS).to_string(), &resources).expect(entry)
}

fn sent(model: &Provider, address: &str) -> Sent {
    let attributes = &model.resources["garden_tray"].attributes;
    attributes.find(address).expect(address).sent
}

/// The help of the note about `coating`.
fn note(previous: Option<&Provider>, entry: &str) -> Option<String> {
    let mapping = format!("resources: {{tray: {{{entry}}}}}");
    let mut diagnostics = lowered_after(previous, &document(CALLS), &mapping)
        .1
        .into_iter();
    let note = diagnostics.find(|note| note.message.contains("send `coating`"))?;
    assert_eq!(note.severity, Severity::Note);
    note.help
}

/// The lock of an earlier mapping version, under which updates sent the options at `addresses`.
fn released(entry: &str, addresses: &[&str]) -> Provider {
    let mut model = trays(None, entry);
    let tray = model.resources.get_mut("garden_tray").expect("a tray");
    for address in addresses {
        tray.attributes.find_mut(address).expect(address).sent = Sent::Always;
    }
    model
}

#[test]
fn a_lock_keeps_sending_an_option() {
    let entry = "attributes: {coating: {replace: false}, lid.glaze: {replace: false}}";
    let options = ["coating", "lid.glaze"];
    let both = |model: &Provider| options.map(|address| sent(model, address));
    assert_eq!(both(&trays(None, entry)), [Sent::OnCreate; 2]);
    let locked = trays(Some(&released(entry, &options)), entry);
    assert_eq!(both(&locked), [Sent::Always; 2]);
}

#[test]
fn a_note_names_the_line_for_the_other_meaning() {
    let unsent = trays(None, OPTION);
    let help = note(None, OPTION).expect("a note");
    assert!(help.contains("undocumented: true, read: never"), "{help}");
    assert_eq!(sent(&trays(Some(&unsent), SENT), "coating"), Sent::Always);
    assert_eq!(note(Some(&unsent), SENT), None);

    let locked = trays(Some(&released(OPTION, &["coating"])), OPTION);
    let line = "update: {body: [lid, name, size]}";
    let help = note(Some(&locked), OPTION).expect("a note");
    assert!(help.contains(line), "{help}");
    let entry = format!("{OPTION}, {line}");
    assert_eq!(
        sent(&trays(Some(&locked), &entry), "coating"),
        Sent::OnCreate
    );
    assert_eq!(note(Some(&locked), &entry), None);
}

#[test]
fn a_value_that_is_no_longer_sent_is_breaking() {
    for (old, new, address) in [
        (SENT, OPTION, "coating"),
        ("", OPTION, "coating"),
        (FOLLOW_UP, OPTION, "coating"),
        ("", "attributes: {lid.glaze: {replace: false}}", "lid.glaze"),
        (
            "update: {body: [name, size]}",
            "update: {body: [name]}, attributes: {size: {replace: false}}",
            "size",
        ),
    ] {
        let mut changes = diff(&trays(None, old), &trays(None, new));
        changes.retain(|change| change.kind == "resource" && change.attribute == address);
        assert!(changes.iter().all(|change| change.breaking), "{changes:?}");
        let mut texts = changes.iter().map(|change| &change.what);
        assert!(
            texts.any(|what| what == "is no longer sent when it changes"),
            "{old} to {new}"
        );
    }
}

#[test]
fn a_value_that_another_request_sends_is_not() {
    for (old, new) in [
        (OPTION, SENT),
        (SENT, FOLLOW_UP),
        ("", FOLLOW_UP),
        (FOLLOW_UP, SENT),
    ] {
        let changes = diff(&trays(None, old), &trays(None, new));
        assert!(changes.iter().all(|change| !change.breaking), "{changes:?}");
    }
}
