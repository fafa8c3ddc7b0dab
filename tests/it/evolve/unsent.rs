//! `replace: false` keeps the meaning of each mapping version, and a value that is no longer sent is a breaking change.

use super::attempt_in;
use crate::inference::conventions::document;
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

fn trays(version: u8, previous: Option<&Provider>, entry: &str) -> Provider {
    let resources = format!("tray: {{{entry}}}");
    attempt_in(version, previous, &document(CALLS).to_string(), &resources).expect(entry)
}

fn sent(model: &Provider, address: &str) -> Sent {
    let attributes = &model.resources["garden_tray"].attributes;
    attributes.find(address).expect(address).sent
}

/// The help of the note about `coating` under version 5.
fn note(previous: Option<&Provider>, entry: &str) -> Option<String> {
    let mapping = format!("version: 5\nresources: {{tray: {{{entry}}}}}");
    let mut diagnostics = lowered_after(previous, &document(CALLS), &mapping)
        .1
        .into_iter();
    let note = diagnostics.find(|note| note.message.contains("send `coating`"))?;
    assert_eq!(note.severity, Severity::Note);
    note.help
}

#[test]
fn versions_1_to_4_send_an_option_and_their_lock_keeps_that() {
    let entry = "attributes: {coating: {replace: false}, lid.glaze: {replace: false}}";
    let both = |model: &Provider| ["coating", "lid.glaze"].map(|address| sent(model, address));
    let mut unsent = trays(5, None, entry);
    assert_eq!(both(&unsent), [Sent::OnCreate; 2]);
    for version in 1..=4 {
        let model = trays(version, None, entry);
        assert_eq!(both(&model), [Sent::Always; 2], "{version}");
        assert_eq!(both(&trays(5, Some(&model), entry)), [Sent::Always; 2]);
    }
    // As 0.1.5 wrote the lock of version 4.
    unsent.mapping_version = Some(4);
    assert_eq!(both(&trays(4, Some(&unsent), entry)), [Sent::Always; 2]);
}

#[test]
fn version_5_names_the_line_for_the_other_meaning() {
    let unsent = trays(5, None, OPTION);
    let help = note(None, OPTION).expect("a note");
    assert!(help.contains("undocumented: true, read: never"), "{help}");
    assert_eq!(
        sent(&trays(5, Some(&unsent), SENT), "coating"),
        Sent::Always
    );
    assert_eq!(note(Some(&unsent), SENT), None);

    let locked = trays(5, Some(&trays(4, None, OPTION)), OPTION);
    let line = "update: {body: [lid, name, size]}";
    let help = note(Some(&locked), OPTION).expect("a note");
    assert!(help.contains(line), "{help}");
    let entry = format!("{OPTION}, {line}");
    assert_eq!(
        sent(&trays(5, Some(&locked), &entry), "coating"),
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
        let mut changes = diff(&trays(5, None, old), &trays(5, None, new));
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
        let changes = diff(&trays(5, None, old), &trays(5, None, new));
        assert!(changes.iter().all(|change| !change.breaking), "{changes:?}");
    }
}
