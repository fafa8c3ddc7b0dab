//! Registry pages and examples agree with Terraform and with the provider.

use super::{Repository, assert_has};
use crate::generation::golden::sdk;
use generator::{declared, generate};
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use tests::{build, terraform_version};
use tfsdk::identity::ForImport;
use tfsdk::provider::Provider as _;
use tfsdk_rest::RestProvider;
use tfsdk_testing::terraform::Workspace;

fn entries(folder: &Path) -> Vec<PathBuf> {
    let entries = folder.read_dir().into_iter().flatten();
    entries
        .map(|entry| entry.expect("readable").path())
        .collect()
}

fn texts(path: &Path) -> Vec<String> {
    match path.is_dir() {
        true => entries(path).iter().flat_map(|path| texts(path)).collect(),
        false => vec![std::fs::read_to_string(path).expect("text")],
    }
}

fn snippets(page: &str) -> Vec<&str> {
    let starts = page.split("```terraform\n").skip(1);
    starts.filter_map(|rest| rest.split("```").next()).collect()
}

/// The `import` blocks of each resource after its example, as a page would have them.
fn imports(folder: &Path) -> Vec<String> {
    let as_page = |resource: &PathBuf| {
        let names = [
            "resource.tf",
            "import-by-string-id.tf",
            "import-by-identity.tf",
        ];
        let files = names.map(|name| std::fs::read_to_string(resource.join(name)));
        let blocks = files.into_iter().flatten().map(|file| {
            let (_, text) = file.split_once('\n').expect("the marker");
            format!("```terraform\n{text}```\n")
        });
        blocks.collect()
    };
    let resources = entries(&folder.join("examples/resources"));
    resources.iter().map(as_page).collect()
}

/// The syntax that Terraform 1.11 and OpenTofu do not have.
const NEWER_SYNTAX: &[&str] = &["  identity = {", "action \"", "list \""];

/// Gives blocks names of their own, so that all examples fit into one module.
fn numbered(text: &str, number: usize) -> String {
    let text = text
        .replace("\"example\" {", &format!("\"e{number}\" {{"))
        .replace("variable \"", &format!("variable \"e{number}_"))
        .replace(" var.", &format!(" var.e{number}_"))
        .replace("(var.", &format!("(var.e{number}_"));
    let lines = text.lines().map(|line| match line {
        _ if line.starts_with("provider \"") => format!("{line}\n  alias = \"e{number}\"\n\n"),
        _ if line.contains('"') => format!("{line}\n"),
        _ => line.replace(".example", &format!(".e{number}")) + "\n",
    });
    lines.collect()
}

#[test]
#[ignore = "needs Terraform"]
fn terraform_validates_the_basic_examples_and_leaves_their_format_alone() {
    validate_examples(NEWER_SYNTAX);
}

#[test]
#[ignore = "needs Terraform 1.14"]
fn newer_terraform_validates_every_example() {
    terraform_version::require(14);
    validate_examples(&[]);
}

/// Validates all examples of `pages` as one module, whose provider has this source `address`.
pub(crate) fn validate(
    workspace: &Workspace,
    pages: &[String],
    address: &str,
    unsupported: &[&str],
) {
    let pages: Vec<_> = pages.iter().map(|page| snippets(page)).collect();
    let all = pages.iter().flat_map(|page| {
        page.iter()
            .map(|snippet| match snippet.starts_with("import") {
                true => format!("{}\n{snippet}", page[0]),
                false => snippet.to_string(),
            })
    });
    for (number, text) in all.enumerate() {
        let ending = match &text {
            _ if unsupported.iter().any(|syntax| text.contains(syntax)) => continue,
            _ if text.lines().any(|line| line.starts_with("list ")) => "tfquery.hcl",
            _ => "tf",
        };
        let text = match text.lines().find(|line| line.starts_with("      source =")) {
            Some(source) => text.replace(source, &format!("      source = \"{address}\"")),
            None => numbered(&text, number),
        };
        workspace.write(&format!("e{number}.{ending}"), &text);
    }
    let mut validate = vec!["validate", "-no-color"];
    validate.extend(unsupported.is_empty().then_some("-query"));
    workspace.run(&validate).success();
    workspace
        .run(&["fmt", "-check", "-diff", "-recursive", "."])
        .success();
}

fn validate_examples(unsupported: &[&str]) {
    for folder in entries(&build::root().join("generated")) {
        let package = folder.file_name().expect("a name").to_string_lossy();
        let name = package.trim_start_matches("terraform-provider-");
        let workspace = Workspace::with_override(name, &build::program(&package));
        let pages = [texts(&folder.join("docs")), imports(&folder)].concat();
        validate(
            &workspace,
            &pages,
            &format!("example.com/test/{name}"),
            unsupported,
        );
        let format = [
            "fmt",
            "-check",
            "-diff",
            "-recursive",
            &folder.to_string_lossy(),
        ];
        workspace.run(&format).success();

        // So the files of `examples/` were validated too.
        let shown = BTreeSet::from_iter(pages.iter().flat_map(|page| snippets(page)));
        // The index page has more than this one, which `layout::blocks` validates.
        let mut kinds = entries(&folder.join("examples"));
        kinds.retain(|kind| !kind.ends_with("provider"));
        for file in kinds.iter().flat_map(|kind| texts(kind)) {
            let (_, text) = file.split_once('\n').expect("the marker");
            assert!(
                shown.contains(text) || text.contains("terraform import"),
                "{text}"
            );
        }
    }
}

#[test]
fn pages_show_the_identity_that_the_provider_has() {
    for lowered in crate::generation::cases::lowered() {
        let (case, model, sdk) = (&lowered.folder, &lowered.model, sdk());
        let types = RestProvider::new(declared::provider(model)).resource_types();
        for view in generator::view::Crate::new(model, &sdk).resources() {
            let served = types.iter().find(|one| one.type_name() == view.type_name);
            let served = served.expect("a resource").identity_schema();
            let shown = view
                .page
                .imports
                .first()
                .and_then(|import| import.identities.first());
            assert_eq!(
                shown.is_some(),
                served.is_some(),
                "{case:?}: {}",
                view.type_name
            );
            let Some((shown, served)) = shown.zip(served) else {
                continue;
            };
            let (required, optional) = shown
                .schema
                .split_once("#### Optional")
                .unwrap_or((&shown.schema, ""));
            for (name, attribute) in served.attributes {
                let group = if attribute.import == ForImport::Required {
                    required
                } else {
                    optional
                };
                assert_has(group, &[&format!("- `{name}` (")]);
            }
        }
    }
}

#[test]
fn examples_use_parents_and_the_values_of_the_document() {
    let model =
        crate::generation::golden::model_of(include_str!("teams.yaml").to_owned(), None, "club");
    let files = generate(&model, &sdk()).expect("files");
    // Teams and members need each other: the cycle ends at a variable.
    let expected = r#"resource "club_team" "example" {
  team_member_id = var.team_member_id
}

resource "club_team_member" "example" {
  nickname = "Ada"
  team_id  = club_team.example.id
}
"#;
    let example = |name| {
        files
            .get(&format!("examples/resources/{name}/resource.tf"))
            .expect("an example")
    };
    assert_has(example("club_team_member"), &[expected]);
    assert_has(
        example("club_team"),
        &["team_member_id = club_team_member.example.id"],
    );
    let lookup = files
        .get("docs/data-sources/team_member.md")
        .expect("a page");
    assert_has(lookup, &["= var.team_member_id", "team_id = var.team_id"]);
    assert!(!lookup.contains("resource \""), "{lookup}");
}

#[test]
fn examples_of_the_mapping_reach_the_page_and_the_folder() {
    let repository = Repository::new("version: 1");
    let own = "resource \"prefect_variable\" \"own\" {}\n";
    repository.write("own.tf", own);
    repository.regenerate(
        "resources: {variable: {examples: [own.tf], docs: {note: \"One.\\n\\nTwo.\"}}}",
    );
    assert_has(
        &repository.read("docs/resources/variable.md"),
        &[own, "One.\n\nTwo."],
    );
    assert_has(
        &repository.read("examples/resources/prefect_variable/resource.tf"),
        &[own],
    );
}

#[test]
fn a_page_says_what_is_waited_for_and_gives_each_timeout_once() {
    let mapping = "resources: {team_member: {timeouts: {create: 7m}, wait: {field: nickname, done: [up, idle], fail: [lost]}}}";
    let model = crate::generation::golden::model_of(
        include_str!("teams.yaml").to_owned(),
        Some(mapping.to_owned()),
        "club",
    );
    let files = generate(&model, &sdk()).expect("files");
    let page = |name| files.get(&format!("docs/{name}.md")).expect("a page");
    let member = page("resources/team_member");
    assert_has(
        member,
        &["waits until `nickname` is `up` or `idle` (`lost` is an error)"],
    );
    assert_eq!(member.matches("7m").count(), 1);
    assert!(!page("resources/team").contains("waits"));
    assert_has(page("index"), &["](guides/authentication.md)"]);
}

#[test]
fn a_page_says_whether_removing_an_argument_resets_it() {
    let document = "
openapi: 3.0.3
info: {title: Club, version: '1'}
paths:
  /halls:
    post: {requestBody: &body {content: {application/json: {schema: {$ref: '#/components/schemas/Hall'}}}}, responses: {201: *body}}
  /halls/{id}:
    get: {responses: {200: *body}}
    put: {requestBody: *body, responses: {200: *body}}
    delete: {responses: {204: {}}}
components:
  schemas:
    Hall: {properties: {id: {type: string, readOnly: true}, heated: {type: boolean}, seats: {type: integer}}}
";
    let page = |mapping: &str| {
        let model = crate::generation::golden::model_of(
            document.to_owned(),
            Some(mapping.to_owned()),
            "club",
        );
        let files = generate(&model, &sdk()).expect("files");
        let page = files.get("docs/resources/hall.md").expect("a page");
        page.to_owned()
    };
    assert_has(
        &page("{}"),
        &[
            "`heated` (Boolean)\n",
            "`seats` (Number, Computed until set)\n",
            "](../guides/resource-behavior.md)",
        ],
    );
    assert_has(
        &page("defaults: {server_defaults: all_optional}"),
        &[
            "`heated` (Boolean, Computed)\n",
            "`seats` (Number, Computed)\n",
        ],
    );
}
