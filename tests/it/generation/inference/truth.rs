//! Inference against the resources of hand-written providers. `docs/reference/measurements.md` defines the figures.

use super::{assert_listing_changes_nothing, model};
use generator::infer::{key, line, with_version_of};
use generator::model::{Confidence, Provider, Resource};
use generator::source::Sources;
use std::collections::BTreeMap;
use tests::build::{corpus, root};

type Row = BTreeMap<String, String>;

fn rows(path: &str) -> Vec<Row> {
    let text = std::fs::read_to_string(root().join("tests/corpus").join(path)).unwrap_or_default();
    let mut lines = text.lines().map(|line| line.split('\t').map(str::to_owned));
    let head: Vec<String> = lines.next().into_iter().flatten().collect();
    lines
        .map(|cells| head.iter().cloned().zip(cells).collect())
        .collect()
}

fn provider(api: &str, mapping: &str) -> Result<Provider, String> {
    let folders = match api {
        "digitalocean" => vec!["digitalocean-bundled"],
        // The table covers only these services.
        "stackit" => vec!["stackit/iaas", "stackit/dns"],
        _ => vec![api],
    };
    let (sources, index) = (Sources::default(), rows("specs.tsv"));
    let files = index.iter().map(|row| &row["file"]);
    let files = files.filter(|file| {
        folders
            .iter()
            .any(|folder| file.starts_with(&format!("{folder}/")))
    });
    let documents = files.map(|file| {
        sources
            .read(&corpus("specs").join(file))
            .expect("a document")
    });
    let documents: Vec<usize> = documents.collect();
    model(sources, &documents, &format!("version: 7\n{mapping}"))
}

fn manages(resource: &Resource, row: &Row) -> bool {
    let own = &resource.operations;
    let mut calls = [&own.read, &own.update, &own.delete].into_iter().flatten();
    calls.any(|call| {
        call.among.is_empty()
            && key(&with_version_of(&row["item_path"], &call.path)) == key(&call.path)
    })
}

/// Whether a resource has the item path of a row and one of its creates.
fn finds(provider: &Provider, row: &Row) -> bool {
    provider.resources.values().any(|resource| {
        let create = &resource.operations.create;
        let call = key(&format!("{} {}", create.method.as_str(), create.path));
        let mut wanted = row["create"].split(" + ");
        wanted.any(|wanted| key(&with_version_of(wanted, &create.path)) == call)
            && manages(resource, row)
    })
}

/// The supported rows with one of `patterns`, grouped by item path.
fn families<'a>(rows: &'a [Row], patterns: &[&str]) -> Vec<Vec<&'a Row>> {
    let mut families: BTreeMap<String, Vec<&Row>> = BTreeMap::new();
    for row in rows
        .iter()
        .filter(|row| row["supported_by_document"] == "yes")
    {
        if patterns
            .iter()
            .any(|pattern| row["notes"].starts_with(&format!("pattern={pattern}")))
        {
            families
                .entry(key(&row["item_path"]))
                .or_default()
                .push(row);
        }
    }
    families.into_values().collect()
}

/// A type name without the provider's prefix.
fn short(name: &str) -> &str {
    name.split_once('_').map_or(name, |(_, rest)| rest)
}

/// Mapping entries that may reach a row, the shortest first, with one key on each line.
fn entries(row: &Row) -> [String; 4] {
    let (name, at) = (short(&row["resource"]), &row["item_path"]);
    let main = |step: &str| row[step].split(" + ").next().unwrap_or_default();
    let entry = |lines: &[String]| format!("  {name}:\n    {}\n", lines.join("\n    "));
    [
        format!("  {}\n", line(name, at)),
        entry(&[line("at", at), line("create", main("create"))]),
        entry(&[
            line("at", at),
            format!("create: {{call: {:?}, wrap: /0}}", main("create")),
        ]),
        entry(&["create", "read", "delete"].map(|step| line(step, main(step)))),
    ]
}

/// How many of how many.
type Share = (usize, usize);

fn share<T>(all: impl IntoIterator<Item = T>, counts: impl FnMut(T) -> bool) -> Share {
    all.into_iter()
        .map(counts)
        .fold((0, 0), |(some, all), one| {
            (some + usize::from(one), all + 1)
        })
}

const COLUMNS: [&str; 6] = [
    "must-find recall",
    "should-find recall",
    "precision, high confidence",
    "precision",
    "strict precision",
    "same name",
];

struct Measured {
    /// In the order of `COLUMNS`.
    shares: [Share; 6],
    /// The entries that reach the remaining must-find rows.
    mapping: String,
    unreachable: Vec<String>,
}

fn measure(api: &str) -> Measured {
    let mut table = rows(&format!("truth/{api}.tsv"));
    table.retain(|row| row["kind"] == "resource");
    let unclaimed = rows(&format!("truth/unclaimed/{api}.tsv"));
    let inferred = provider(api, "").expect("a provider");
    let must = families(&table, &["crud"]);
    let should = families(&table, &["upsert", "composite", "singleton"]);
    let is_found = |family: &Vec<&Row>| family.iter().any(|row| finds(&inferred, row));
    let is_offered = |one: &Resource| table.iter().any(|row| manages(one, row));
    let all = inferred.resources.values();
    let judged = all
        .clone()
        .filter(|one| is_offered(one) || !unclaimed.iter().any(|row| manages(one, row)));
    let sure = judged
        .clone()
        .filter(|one| Confidence::despite(&one.doubts) == Confidence::High);
    let offered = inferred.resources.iter().filter(|(_, one)| is_offered(one));
    let names = share(offered, |(name, one)| {
        table
            .iter()
            .any(|row| short(&row["resource"]) == short(name) && manages(one, row))
    });
    let (mut mapping, mut unreachable) = (String::new(), Vec::new());
    for row in must
        .iter()
        .filter(|family| !is_found(family))
        .map(|family| family[0])
    {
        let reaches = |entry: &String| {
            let mapped = provider(api, &format!("resources:\n{mapping}{entry}"));
            mapped.is_ok_and(|mapped| finds(&mapped, row) && sends_something(&mapped, row))
        };
        match entries(row).into_iter().find(reaches) {
            Some(entry) => mapping += &entry,
            None => unreachable.push(row["resource"].clone()),
        }
    }
    Measured {
        shares: [
            share(&must, is_found),
            share(&should, is_found),
            share(sure, is_offered),
            share(judged, is_offered),
            share(all, is_offered),
            names,
        ],
        mapping,
        unreachable,
    }
}

/// An entry that names a create whose body was not understood reaches nothing.
fn sends_something(provider: &Provider, row: &Row) -> bool {
    use generator::model::{Presence, Sent};
    let resources = provider.resources.values().filter(|one| manages(one, row));
    let mut attributes = resources.flat_map(|one| one.attributes.values());
    attributes.any(|one| {
        one.presence != Presence::Computed && matches!(one.sent, Sent::Always | Sent::OnCreate)
    })
}

/// Prints the table of `measurements.md`, and returns the row of each API.
fn print_table(apis: &str) -> Vec<String> {
    println!(
        "| API | {} | mapping lines |\n| --- |{}",
        COLUMNS.join(" | "),
        " ---: |".repeat(7)
    );
    let (mut totals, mut mappings, mut unreachable) = ([(0, 0); 6], String::new(), Vec::new());
    let mut rows = Vec::new();
    for api in apis.split_whitespace() {
        let measured = measure(api);
        let cells = measured.shares.map(|(some, all)| format!("{some}/{all}"));
        let row = format!("| {api} | {} |", cells.join(" | "));
        println!("{row} {} |", measured.mapping.lines().count());
        rows.push(row);
        for (total, (some, all)) in totals.iter_mut().zip(measured.shares) {
            *total = (total.0 + some, total.1 + all);
        }
        mappings += &measured.mapping;
        unreachable.extend(measured.unreachable);
    }
    let cells = totals.map(|(some, all)| format!("{some}/{all} = {:.3}", some as f64 / all as f64));
    println!(
        "| all | {} | {} |",
        cells.join(" | "),
        mappings.lines().count()
    );
    println!("\nMapping lines:\n{mappings}\nUnreachable: {unreachable:?}");
    rows
}

mod corpus {
    use super::*;

    #[test]
    #[ignore = "needs the corpus"]
    fn the_documented_figures_hold_for_the_smaller_apis() {
        let page =
            std::fs::read_to_string(tests::build::root().join("docs/reference/measurements.md"))
                .expect("the page");
        // `scripts/measure/truth` names the others too.
        let apis = std::env::var("APIS");
        for row in print_table(
            apis.as_deref()
                .unwrap_or("grafana-cloud hcloud prefect stackit"),
        ) {
            assert!(
                page.contains(&row),
                "docs/reference/measurements.md lacks `{row}`; see scripts/measure/truth"
            );
        }
        assert_listing_changes_nothing(|mapping| provider("stackit", mapping).expect("a provider"));
    }
}
