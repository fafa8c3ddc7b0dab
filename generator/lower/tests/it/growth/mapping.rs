//! The mapping outranks the lock.

use super::bar::{Api, Run, SIZE, document, lower, with};
use crate::model::{Kind, Presence};
use gen_lower::evolve::Lock;
use gen_model::diagnostic::Code;

#[test]
fn the_mapping_outranks_the_lock_and_takes_no_other_offer() {
    let cups = |more: &str| {
        format!("cups: {{type: array, items: {{type: integer}}}}, size: {{type: string{more}}}")
    };
    let (before, after) = (cups(""), cups(", maxLength: 3"));
    let kept = Run::first(with(&before)).then(with(&after));
    for (entry, mapping, change) in [
        ("attributes: {cups: {rename: mugs}}", "", "cups was renamed"),
        (
            "attributes: {size: {rename: volume}}",
            "",
            "size was renamed",
        ),
        (
            "attributes: {cups: {type: set}}",
            "",
            "cups changed its type",
        ),
        ("attributes: {cups: {ignore: true}}", "", "cups was removed"),
        (
            "attributes: {cups: {required: true}}",
            "",
            "cups is now required",
        ),
        (
            "attributes: {cups: {computed: true}}",
            "",
            "cups is now read-only",
        ),
        (
            "attributes: {cups: {replace: true}}",
            "",
            "cups now replaces",
        ),
        (
            "attributes: {cups: {validate: {max_items: 1}}}",
            "",
            "cups is validated more strictly",
        ),
        ("update: {body: changed}", "", "changed `update.body`"),
        ("skip: [delete]", "", "now leaves the object"),
        ("id: name", "", "is no longer imported"),
        (
            "",
            "rules: [{match: '*:cups', ignore: true}]",
            "cups was removed",
        ),
        (
            "",
            "defaults: {order: {arrays: set}}",
            "cups changed its type",
        ),
        (
            "",
            "ignore: ['DELETE /drinks/{id}']",
            "now leaves the object",
        ),
    ] {
        let mapped = kept.then(Api {
            entry,
            mapping,
            ..with(&after)
        });
        assert!(
            mapped.breaks.iter().any(|one| one.starts_with(change)),
            "{change}: {:?}",
            mapped.breaks
        );
        assert!(
            !mapped
                .breaks
                .iter()
                .any(|one| one.contains("length at most")),
            "{change}: {:?}",
            mapped.breaks
        );
        // Without the line, inference decides again. The limit stays held back.
        let back = mapped.then(with(&after));
        let [own, first] = [&back, &kept].map(|one| {
            let mut drink = one.drink().clone();
            drink
                .attributes
                .values_mut()
                .for_each(|one| one.reasons.clear());
            (
                drink.attributes,
                drink.operations,
                drink.import,
                drink.on_destroy,
            )
        });
        assert_eq!(own, first, "{change}");
    }
}

#[test]
fn an_entry_still_reaches_an_attribute_that_inference_would_rename() {
    let reference = |more: &str| {
        format!(
            "shelf: {{type: object, required: [id], properties: {{id: {{type: string}}{more}}}}}"
        )
    };
    let (before, after) = (
        reference(""),
        reference(", name: {type: string}, size: {type: integer}"),
    );
    let first = Run::first(with(&before));
    let name = first
        .drink()
        .attributes
        .keys()
        .find(|name| name.starts_with("shelf"))
        .unwrap()
        .clone();
    assert!(
        !Run::first(with(&after))
            .drink()
            .attributes
            .contains_key(&name)
    );
    for keys in [
        "description: Its shelf.",
        "description: Its shelf., rename: rack",
    ] {
        let entry = format!("attributes: {{{name}: {{{keys}}}}}");
        let mapped = |both| Api {
            entry: &entry,
            ..with(both)
        };
        let run = Run::first(mapped(&before)).then(mapped(&after));
        let own = &run.drink().attributes[if keys.contains("rack") { "rack" } else { &name }];
        assert_eq!(
            (own.description.as_str(), &own.kind, &run.breaks[..]),
            ("Its shelf.", &Kind::String, &[][..])
        );
    }
}

#[test]
fn a_line_reaches_an_attribute_whose_type_is_held_back() {
    let grown = with("cup: {type: object, properties: {lid: {type: boolean}}}");
    let kept = Run::first(with("cup: {type: object}")).then(grown);
    let entry = "attributes: {cup: {required: true, sensitive: true, description: Its cup.}}";
    let run = kept.then(Api { entry, ..grown });
    let cup = &run.drink().attributes["cup"];
    assert_eq!((&cup.kind, cup.presence), (&Kind::Json, Presence::Required));
    assert_eq!(
        (cup.sensitive, cup.description.as_str()),
        (true, "Its cup.")
    );
    assert!(!run.then(grown).drink().attributes["cup"].sensitive);
}

const SHELF: &str = "shelf: {type: object, required: [id], properties: {id: {type: string}}}";

#[test]
fn an_unrelated_line_leaves_a_held_type_alone() {
    let sized =
        |shelf: &str| format!("{shelf}, {SIZE}, note: {{type: string}}, gone: {{type: boolean}}");
    let grown = sized(&SHELF.replace(
        "{id: ",
        "{name: {type: string}, rank: {type: integer}, id: ",
    ));
    let kept = Run::first(with(&sized(SHELF))).then(with(&grown));
    assert_eq!((kept.breaks.len(), kept.offers.len()), (0, 1));
    for (entry, mapping) in [
        ("protect: true", ""),
        ("read: {headers: {X-Team: bar}}", ""),
        ("update: {body: changed}", ""),
        ("relations: [{conflicts: [size, note]}]", ""),
        ("soft_delete: gone", ""),
        ("skip: [delete]", ""),
        ("id: name", ""),
        ("attributes: {size: {from: note}}", ""),
        ("", "defaults: {order: {arrays: set}}"),
        ("", "defaults: {timeouts: {create: 5m}}"),
    ] {
        let mapped = kept.then(Api {
            entry,
            mapping,
            ..with(&grown)
        });
        let back = mapped.then(with(&grown));
        for run in [&mapped, &back] {
            assert!(
                !run.breaks.iter().any(|one| one.contains("shelf")),
                "{entry}{mapping}: {:?}",
                run.breaks
            );
        }
        assert_eq!(back.drink().waiting, kept.drink().waiting);
    }
}

#[test]
fn a_correction_of_a_schema_comes_changes_and_goes_as_without_a_lock() {
    let site = "type: object, required: [slug], properties: {slug: {type: string}";
    let (sent, returned) = (
        format!("site: {{{site}}}}}"),
        format!("site: {{{site}, id: {{type: integer}}}}}}"),
    );
    let api = |(entry, mapping)| Api {
        sent: &sent,
        returned: &returned,
        entry,
        mapping,
        ..with(SIZE)
    };
    let attributes = |run: &Run| {
        let all = run.drink().attributes.iter();
        let all = all.map(|(name, one)| {
            let members = one
                .kind
                .object()
                .map(|all| Vec::from_iter(all.keys().cloned()));
            let places = (one.wire.clone(), one.sent_at.clone());
            (
                name.clone(),
                places,
                one.presence,
                one.clear,
                std::mem::discriminant(&one.kind),
                members,
            )
        });
        Vec::from_iter(all)
    };
    let lines = [
        ("", ""),
        ("attributes: {size: {type: 'object({a = string})'}}", ""),
        (
            "attributes: {size: {type: 'object({a = string, b = bool})'}}",
            "",
        ),
        ("attributes: {size: {type: list(string)}}", ""),
        ("attributes: {size: {default: null}}", ""),
        ("attributes: {ice: {undocumented: true, type: bool}}", ""),
        ("attributes: {site.zone: {undocumented: true}}", ""),
        ("attributes: {site_slug: {type: reference(slug)}}", ""),
        ("", "rules: [{match: '*:site', type: reference}]"),
    ];
    for before in lines {
        let first = Run::first(api(before));
        for after in lines {
            let wanted = attributes(&Run::first(api(after)));
            // A stored value of another type needs a step that the user writes.
            let (_, sink) = lower(
                &document(api(after)),
                api(after),
                Lock::of(first.model.clone()),
            );
            let stuck = sink
                .diagnostics()
                .iter()
                .filter(|one| one.code == Code::UpgradeUnderivable);
            let stuck =
                Vec::from_iter(stuck.flat_map(|one| one.message.split('`').skip(3).step_by(2)));
            let step = format!(
                "upgrades: {{'0': {{drop: [{}]}}}}, {}",
                stuck.join(", "),
                after.0
            );
            let entry = if stuck.is_empty() { after.0 } else { &step };
            let locked = first.then(Api {
                entry,
                ..api(after)
            });
            assert_eq!(attributes(&locked), wanted, "{before:?}, then {after:?}");
        }
    }
}
