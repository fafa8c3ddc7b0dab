//! A model read back: the same bytes when it is ours, a located error when it is broken.

use crate::generation::cases;
use crate::generation::golden::{root, sdk};
use generator::diagnostic::Sink;
use generator::evolve::{Lock, diff};
use generator::files::Destination;
use generator::model::Provider;
use generator::source::{Sources, canonical, to_yaml};
use generator::{Inputs, generate, replay, understand};
use serde_json::{Value as Json, json};
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use tfsdk_acceptance::DOCUMENT;

fn replayed(name: &str, text: String) -> Result<Provider, String> {
    let (sources, mut sink) = (Sources::default(), Sink::default());
    let number = sources.add(Path::new(name), text).expect("well formed");
    let model = replay::checked(&sources, number, &mut sink);
    assert!(sink.diagnostics().iter().all(|one| !one.labels.is_empty()));
    model.map_err(|_| format!("{:?}", sink.diagnostics()))
}

fn folders(parent: &str, with: &str) -> Vec<PathBuf> {
    let entries = std::fs::read_dir(root().join(parent)).expect("a folder");
    let paths = entries.map(|entry| entry.expect("readable").path());
    paths.filter(|path| path.join(with).is_file()).collect()
}

fn committed(folder: &Path) -> Provider {
    let text = std::fs::read_to_string(folder.join("model.yaml")).expect("readable");
    replayed("model.yaml", text).expect("a valid model")
}

#[test]
fn the_committed_models_give_the_committed_crates() {
    for folder in folders("generated", "model.yaml") {
        let mut files = generate(&committed(&folder), &sdk()).expect("files");
        // The one file that does not come from the model: `--model` keeps it.
        let document = std::fs::read_to_string(folder.join(DOCUMENT)).expect("a document");
        files
            .put(DOCUMENT.to_owned(), document)
            .expect("a marked file");
        assert_eq!(tests::crate_files::compare(&folder, &files), []);
    }
}

#[test]
fn shared_objects_cannot_loop_or_explode() {
    let plain = json!(super::drinks(None, "name: {type: string}", ""));
    let nested = |number: usize| json!({"wire": "a", "presence": "optional", "kind": {"object": format!("o{number}")}});
    for (count, last, expected) in [
        (3, json!({"a": nested(0)}), "is recursive"),
        (3, json!({"a": nested(9)}), "no shared object `o9`"),
        (60, json!({}), "too many attributes"),
        (3_000, json!({}), "levels deep"),
    ] {
        let mut model = plain.clone();
        model["resources"]["bar_drink"]["attributes"]["a"] = nested(0);
        for number in 0..count {
            model["objects"][format!("o{number}")] =
                json!({"a": nested(number + 1), "b": nested(number + 1)});
        }
        model["objects"][format!("o{count}")] = last;
        assert!(
            replayed("model.json", model.to_string()).is_err_and(|error| error.contains(expected)),
            "{expected}"
        );
    }
}

/// One pointer for each key that holds a text or a number somewhere.
fn leaves(json: &Json, at: &str, key: &str, found: &mut BTreeMap<String, String>) {
    match json {
        Json::Object(members) => {
            for (name, member) in members.iter().filter(|(name, _)| !name.contains('/')) {
                leaves(member, &format!("{at}/{name}"), name, found);
            }
        }
        Json::Array(all) => {
            for (index, element) in all.iter().enumerate() {
                leaves(element, &format!("{at}/{index}"), key, found);
            }
        }
        Json::String(_) | Json::Number(_) => {
            found.insert(key.to_owned(), at.to_owned());
        }
        _ => {}
    }
}

#[test]
fn a_hostile_value_anywhere_is_refused_or_stays_data() {
    const HOSTILE: &str = "../é\"\nfn injected() {}";
    let mut kiosk = json!(committed(
        &root().join("generated/terraform-provider-kiosk")
    ));
    let mut places = BTreeMap::new();
    leaves(&kiosk, "", "", &mut places);
    let whole = kiosk.clone();
    let sections = ["resources", "data_sources", "actions", "ephemeral"];
    sections
        .iter()
        .for_each(|section| kiosk[section] = json!({}));
    let mut accepted = 0;
    for place in places.values() {
        // Only the type in question is kept, so that a round is quick.
        let mut model = kiosk.clone();
        if let ["", section, name, ..] = place.split('/').collect::<Vec<_>>()[..]
            && sections.contains(&section)
        {
            let own = &whole[section][name];
            model[section][name] = own.clone();
            for owner in ["attributes", "hooks_of"]
                .iter()
                .filter_map(|key| own[key].as_str())
            {
                model["resources"][owner] = whole["resources"][owner].clone();
            }
        }
        let value = model.pointer_mut(place).expect("a leaf");
        *value = if value.is_string() {
            json!(HOSTILE)
        } else {
            json!(u64::MAX)
        };
        let Ok(model) = replayed("model.json", model.to_string()) else {
            continue;
        };
        accepted += 1;
        for (path, text) in generate(&model, &sdk()).expect(place).iter() {
            let is_code = [".rs", ".toml", ".tf"]
                .iter()
                .any(|end| path.ends_with(end));
            assert!(!(is_code && text.contains("é\"")), "{place} in {path}");
        }
    }
    assert!(accepted > 20, "{accepted} of {}", places.len());
}

mod exhaustive {
    use super::*;

    #[test]
    #[ignore = "slow"]
    fn every_case_reads_back_and_is_unchanged_under_its_own_lock() {
        let mut faults = Vec::new();
        let examples = folders("specs", "openapi.yaml").into_iter();
        for case in examples.chain(cases::all()) {
            let model = |lock| {
                let sources = Sources::default();
                let inputs = Inputs {
                    document: sources.read(&case.join("openapi.yaml")).ok()?,
                    mapping: sources.read(&case.join("mapping.yaml")).ok(),
                    fallback_name: "sample".to_owned(),
                    lock,
                    ..Inputs::default()
                };
                to_yaml(&understand(sources, &inputs, &mut Sink::default()).1.ok()?).ok()
            };
            let Some(first) = model(Lock::default()) else {
                continue;
            };
            let file = tempfile::NamedTempFile::new().expect("a file");
            std::fs::write(&file, &first).expect("written");
            let whole: Provider = canonical::read(file.path(), &mut |_, _, _| false).expect(&first);
            assert_eq!(to_yaml(&whole).as_ref(), Ok(&first));
            let baseline = replay::baseline(file.path()).expect("the fast path");
            match replayed("model.yaml", first.clone()) {
                Ok(read)
                    if diff(&baseline, &read).is_empty()
                        && model(Lock::of(baseline)).as_ref() == Some(&first)
                        && model(Lock::of(read.clone())) == Some(first) => {}
                other => faults.push(format!("{}: {:?}", case.display(), other.err())),
            }
        }
        assert!(faults.is_empty(), "{}", faults.join("\n"));
    }
}
