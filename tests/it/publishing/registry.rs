//! The rules of `tfplugindocs validate`, which is not on hand as a program, and that every link has a target.

use generator::model::Provider;
use pulldown_cmark::{Event, Options, Parser, Tag};
use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use tests::build;

const FOLDERS: [&str; 7] = [
    "actions",
    "data-sources",
    "ephemeral-resources",
    "functions",
    "guides",
    "list-resources",
    "resources",
];
const LARGEST: usize = 500_000;

/// The files of a crate's `docs/`, by their path below it.
pub(crate) fn pages(folder: &Path) -> BTreeMap<String, String> {
    fn add(folder: &Path, prefix: &str, all: &mut BTreeMap<String, String>) {
        for entry in folder
            .read_dir()
            .expect("a folder")
            .map(|one| one.expect("readable"))
        {
            let name = format!("{prefix}{}", entry.file_name().to_string_lossy());
            match entry.path().is_dir() {
                true => add(&entry.path(), &format!("{name}/"), all),
                false => _ = all.insert(name, std::fs::read_to_string(entry.path()).expect("text")),
            }
        }
    }
    let mut all = BTreeMap::new();
    add(&folder.join("docs"), "", &mut all);
    all
}

/// The front matter and the Markdown after it.
pub(crate) fn split(page: &str) -> Option<(BTreeMap<String, String>, &str)> {
    let (front, body) = page.strip_prefix("---\n")?.split_once("\n---\n")?;
    Some((serde_yaml::from_str(front).ok()?, body))
}

pub(crate) fn events(markdown: &str) -> Parser<'_> {
    Parser::new_ext(
        markdown,
        Options::ENABLE_TABLES | Options::ENABLE_STRIKETHROUGH,
    )
}

/// What is wrong with the pages' paths, front matter and links. A page that is too large is `gen`'s warning G500.
pub(crate) fn faults(pages: &BTreeMap<String, String>) -> Vec<String> {
    let mut faults = Vec::new();
    for (path, page) in pages {
        let mut require =
            |holds: bool, rule: &str| faults.extend((!holds).then(|| format!("{path}: {rule}")));
        let folder = path.rsplit_once('/').map(|(folder, _)| folder);
        require(
            folder.map_or(path == "index.md", |one| FOLDERS.contains(&one)),
            "an unknown folder",
        );
        require(path.ends_with(".md"), "another extension");
        let Some((front, body)) = split(page) else {
            require(false, "no front matter");
            continue;
        };
        let allowed = |key: &String| {
            ["description", "page_title"].contains(&key.as_str())
                || key == "subcategory" && folder.is_some()
        };
        require(
            front.keys().all(allowed),
            "a forbidden key in the front matter",
        );
        require(front.contains_key("page_title"), "no title");
        for event in events(body) {
            if let Event::Start(Tag::Link { dest_url, .. }) = event {
                require(
                    resolves(&dest_url, path, pages),
                    &format!("the link to `{dest_url}`"),
                );
            }
        }
    }
    faults
}

fn resolves(target: &str, path: &str, pages: &BTreeMap<String, String>) -> bool {
    if let Some(anchor) = target.strip_prefix('#') {
        let is_heading = |line: &str| {
            line.strip_prefix("## ")
                .is_some_and(|title| title.to_lowercase().replace(' ', "-") == anchor)
        };
        return pages[path].contains(&format!("<a id=\"{anchor}\">"))
            || pages[path].lines().any(is_heading);
    }
    let relative = if path.contains('/') {
        target.strip_prefix("../")
    } else {
        Some(target)
    };
    target.contains(':') || relative.is_some_and(|one| pages.contains_key(one))
}

/// The pages that the provider's types need, as `tfplugindocs` derives their names.
fn expected(model: &Provider) -> BTreeSet<String> {
    let listed = model
        .resources
        .iter()
        .filter(|(_, one)| one.queryable_list().is_some())
        .map(|(name, _)| name);
    let all: [(&str, Vec<&String>); 6] = [
        (
            "resources",
            model
                .resources
                .keys()
                .chain(&model.custom.resources)
                .collect(),
        ),
        (
            "data-sources",
            model
                .data_sources
                .keys()
                .chain(&model.custom.data_sources)
                .collect(),
        ),
        ("actions", model.actions.keys().collect()),
        ("ephemeral-resources", model.ephemeral.keys().collect()),
        ("list-resources", listed.collect()),
        ("functions", model.custom.functions.iter().collect()),
    ];
    let prefix = format!("{}_", model.name);
    let paths = all
        .into_iter()
        .flat_map(|(folder, names)| names.into_iter().map(move |name| (folder, name)));
    paths
        .map(|(folder, name)| format!("{folder}/{}.md", name.strip_prefix(&prefix).unwrap_or(name)))
        .collect()
}

#[test]
fn the_committed_crates_follow_the_rules_of_tfplugindocs() {
    for name in ["kiosk", "powerdns", "prefect"] {
        let pages = pages(&build::root().join(format!("generated/terraform-provider-{name}")));
        assert_eq!(faults(&pages), [""; 0]);
        assert!(pages.values().all(|page| page.len() < LARGEST));
        let (document, mapping) = crate::generation::golden::inputs(name);
        let of_types = pages
            .keys()
            .filter(|path| path.contains('/') && !path.starts_with("guides/"));
        assert_eq!(
            BTreeSet::from_iter(of_types.cloned()),
            expected(&crate::generation::golden::model_of(
                document, mapping, name
            ))
        );
    }
}

#[test]
fn each_rule_finds_its_fault() {
    let page = |front: &str, body: &str| format!("---\npage_title: A\n{front}---\n{body}");
    let pages = [
        ("index.md", page("subcategory: A\n", "")),
        ("r/a.md", page("", "")),
        ("resources/a.html", page("", "")),
        ("resources/b.md", "# B".to_owned()),
        ("resources/c.md", page("layout: a\n", "")),
        (
            "resources/d.md",
            page(
                "",
                "[a](../resources/e.md) [b](#import) [c](../resources/c.md)",
            ),
        ),
    ];
    let faults = faults(&pages.map(|(path, page)| (path.to_owned(), page)).into());
    assert_eq!(faults.len(), 7, "{faults:#?}");
}
