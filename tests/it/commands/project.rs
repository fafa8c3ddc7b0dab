//! Commands find the project's files, and a command line that names its inputs takes none from the project.

use super::{Project, assert_has};
use std::process::Command;
use tests::build;

const DOCUMENT: &str = r"
openapi: 3.0.3
info: {title: Acme, version: '1'}
paths:
  /trays:
    post:
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/Tray'}}}}
      responses: {'201': {$ref: '#/components/responses/Tray'}}
  /trays/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get: {responses: {'200': {$ref: '#/components/responses/Tray'}}}
    delete: {responses: {'204': {description: Deleted}}}
components:
  responses:
    Tray: {description: A tray, content: {application/json: {schema: {$ref: '#/components/schemas/Tray'}}}}
  schemas:
    Tray: {type: object, required: [name], properties: {id: {type: string, readOnly: true}, name: {type: string}}}
";
const RENAMING: &str = "resources: {platter: {at: /trays}}";
const DELETE: &str = "destroy  DELETE /trays/{id}";

pub(super) struct Printed {
    pub out: String,
    pub err: String,
}

/// Runs exactly `words` in a `folder` of the project.
#[track_caller]
pub(super) fn run(project: &Project, folder: &str, words: &str, code: i32) -> Printed {
    let folder = project.0.path().join(folder);
    std::fs::create_dir_all(&folder).expect("a folder");
    let mut command = Command::new(build::program("gen"));
    command.args(words.split(' ')).current_dir(folder);
    let output = command.output().expect("gen runs");
    let out = String::from_utf8_lossy(&output.stdout).into_owned();
    let err = String::from_utf8_lossy(&output.stderr).into_owned();
    assert_eq!(output.status.code(), Some(code), "gen {words}: {out}{err}");
    Printed { out, err }
}

fn drafted() -> Project {
    let project = Project::new(DOCUMENT);
    assert_has(&project.text("init"), &["Next: gen review tray\n"]);
    project
}

/// The lock that `command` writes has no delete, and the document has gained one since.
fn locked_without_delete(command: &str) -> Project {
    let project = Project::new(&DOCUMENT.replace("    delete:", "    x-delete:"));
    project.write("mapping.yaml", "resources: {tray: {at: /trays}}");
    run(&project, "", command, 0);
    project.write("openapi.yaml", DOCUMENT);
    project
}

#[test]
fn a_command_in_a_subfolder_prints_what_it_prints_with_the_document() {
    let project = drafted();
    for words in ["model", "review tray", "coverage", "test"] {
        let printed = run(&project, "infra/prod", words, 0);
        assert_eq!(printed.out, project.text(words));
        assert_has(
            &printed.err,
            &["using `../../openapi.yaml`, `../../mapping.yaml`"],
        );
    }
    assert_eq!(run(&project, "", "review tray", 0).err, "");
    run(&project, "infra", "review --accept tray", 0);
    project.text("review --check tray");
}

#[test]
fn the_crate_is_found_and_regenerated_from_inside() {
    let project = drafted();
    run(&project, "", "provider --out crates/acme --sdk 1", 0);
    run(&project, "crates/acme/src", "provider --check", 0);
    assert_has(&run(&project, "crates/acme", "diff", 0).out, &["0 changes"]);

    run(&project, "", "provider --out copy --sdk 1", 0);
    assert_has(&run(&project, "", "provider", 1).err, &["several crates"]);
    project.write(
        "gen.project.yaml",
        &(project.read("gen.project.yaml") + "crate: copy\n"),
    );
    assert_has(
        &run(&project, "", "provider", 0).out,
        &["in copy\n", "  0 files written"],
    );
}

#[test]
fn a_named_document_is_not_merged_with_the_remembered_inputs() {
    let project = Project::new(DOCUMENT);
    let overlay = "{overlay: 1.0.0, info: {title: Fix, version: '1'}, actions: \
        [{target: $.components.schemas.Tray.properties, update: {colour: {type: string}}}]}";
    project.write("fix.yaml", overlay);
    project.text("init --overlay fix.yaml --mapping config/acme.yaml");
    for words in ["model", "model --mapping acme.yaml"] {
        assert_has(&run(&project, "config", words, 0).out, &["colour"]);
    }
    project.write("new.yaml", &DOCUMENT.replace("/trays", "/bowls"));
    let named = run(&project, "", "model --spec new.yaml", 0);
    assert!(!named.out.contains("/trays") && !named.out.contains("colour"));
    assert_has(&named.err, &["--mapping config/acme.yaml"]);
}

#[test]
fn a_second_draft_leaves_the_project_alone() {
    let project = drafted();
    let manifest = project.read("gen.project.yaml");
    let second = project.text("init --name other --mapping other/mapping.yaml");
    assert_has(
        &second,
        &["Next: gen review tray --spec openapi.yaml --mapping other/mapping.yaml\n"],
    );
    assert_has(&run(&project, "other", "model", 0).out, &["other_tray"]);
    run(&project, "infra", "init --force", 0);
    assert_eq!(project.read("gen.project.yaml"), manifest);
}

#[test]
fn a_sheet_describes_the_locked_provider_and_a_fresh_one_reports_the_difference() {
    for (command, lock) in [
        ("provider --sdk 1", "generated/terraform-provider-acme"),
        ("provider --sdk 1 --out .", "."),
        ("install --mirror plugins", "acme_acme.lock.yaml"),
    ] {
        let project = locked_without_delete(command);
        for words in ["review tray", "explain tray --requests"] {
            let locked = project.text(&format!("{words} --lock {lock}"));
            assert_ne!(project.text(&format!("{words} --no-lock")), locked);
            assert_eq!(project.text(words), locked);
            assert_eq!(run(&project, "infra", words, 0).out, locked);
        }
        for words in ["model --no-lock", "test --no-lock"] {
            let notes = run(&project, "", words, 0).err;
            assert_has(
                &notes,
                &["differs from the project's lock", "omit `--no-lock`"],
            );
        }
    }
}

#[test]
fn an_install_continues_the_lock_of_a_root_module() {
    let project = drafted();
    run(
        &project,
        "infra",
        "install --mirror ../plugins --out versions.tf",
        0,
    );
    run(&project, "", "install --mirror plugins --locked", 0);
}

#[test]
fn a_damaged_lock_fails_every_command_line_without_no_lock() {
    let project = locked_without_delete("provider --sdk 1");
    project.write("generated/terraform-provider-acme/model.yaml", "name: [");
    for words in ["review tray", "review tray --spec openapi.yaml"] {
        assert_has(
            &run(&project, "", words, 1).err,
            &["model.yaml", "--no-lock"],
        );
        assert_has(
            &run(&project, "", &format!("{words} --no-lock"), 0).out,
            &[DELETE],
        );
    }
}

#[test]
fn a_mapping_with_the_short_extension_is_used_or_named() {
    let project = Project::new(DOCUMENT);
    project.write("mapping.yml", RENAMING);
    let named = run(&project, "", "model --spec openapi.yaml", 0);
    assert!(!named.out.contains("platter"));
    assert_has(&named.err, &["--mapping mapping.yml"]);
    assert_has(&run(&project, "", "model", 0).out, &["acme_platter"]);
}

#[test]
fn a_remembered_url_needs_consent_and_its_mapping_is_named() {
    const URL: &str = "http://127.0.0.1:1/openapi.yaml";
    let project = drafted();
    project.write(
        "gen.project.yaml",
        &format!("{{specs: ['{URL}'], mapping: mapping.yaml}}"),
    );
    assert_has(
        &run(&project, "infra", "review", 1).err,
        &["--allow-remote"],
    );
    let named = run(&project, "", &format!("review --spec {URL}"), 1);
    assert_has(&named.err, &["--mapping mapping.yaml"]);
}

#[test]
fn the_overrides_beside_the_mapping_apply_only_without_a_named_document() {
    let project = drafted();
    project.write("overrides.yaml", "resources: {acme_tray: {skip: no stock}}");
    assert_has(&run(&project, "infra", "test", 0).out, &["1 skipped"]);
    assert_has(&project.text("test"), &["0 skipped"]);
}

#[test]
fn a_missing_or_wrong_project_is_reported() {
    let project = Project::new(DOCUMENT);
    assert_has(&run(&project, "", "review", 2).err, &["gen init --spec"]);
    for (manifest, error) in [
        (
            "{spec: [openapi.yaml], mapping: mapping.yaml}",
            "unknown field `spec`",
        ),
        (
            "{specs: [moved.yaml], mapping: mapping.yaml}",
            "names `moved.yaml`",
        ),
        ("specs: [", "line"),
    ] {
        project.write("gen.project.yaml", manifest);
        assert_has(
            &run(&project, "", "review", 1).err,
            &["gen.project.yaml", error],
        );
        project.text("model");
    }
}

#[test]
fn explain_lists_its_topics_and_has_each() {
    let project = drafted();
    let index = run(&project, "", "explain", 0).out;
    assert_has(&index, &["logins", "versions", "overrides", "soft_delete"]);
    for (subject, parts) in [
        ("project", ["`ref_root`", "--no-lock"]),
        ("project-files", ["mapping.yml", "`crate`"]),
        ("login", ["expires_in", "POST /login"]),
        ("versions", ["If-Match", "`etag` ("]),
        ("overrides", ["not_applicable", "`excludes`"]),
        ("needs", ["(overrides)", "needs: ["]),
        ("overrides.create", ["(overrides)", "create: {"]),
        ("tray", ["acme_tray", "/trays"]),
    ] {
        assert_has(
            &run(&project, "", &format!("explain {subject}"), 0).out,
            &parts,
        );
    }
}

#[test]
fn a_resource_hides_a_topic_but_no_mapping_key() {
    let project = drafted();
    project.write("mapping.yaml", "resources: {project: {at: /trays}}");
    assert_has(
        &run(&project, "", "explain project", 0).out,
        &["acme_project"],
    );
    assert_has(
        &run(&project, "", "explain gen.project.yaml", 0).out,
        &["# Projects"],
    );
    project.write(
        "mapping.yaml",
        "{provider: {name: acme}, resources: {token: {at: /trays}}}",
    );
    let key = run(&project, "", "explain token", 0);
    assert_has(&key.out, &["It takes"]);
    assert_has(&key.err, &["gen explain acme_token"]);
}

#[test]
fn the_skill_is_copied_for_the_assistants_with_folders_of_their_own() {
    let project = Project::new(DOCUMENT);
    std::fs::create_dir(project.0.path().join(".kiro")).expect("a folder");
    let file = |folder: &str| format!("{folder}/skills/terraform-provider-from-openapi/SKILL.md");
    let printed = run(&project, "", "skill", 0);
    for copy in [file(".claude"), file(".kiro")] {
        assert_eq!(project.read(&copy), project.read(&file(".agents")));
        assert_has(&printed.err, &[&copy]);
    }
    assert!(!project.0.path().join(".roo").exists());

    project.write(&file(".claude"), "my own");
    assert_has(&run(&project, "", "skill", 0).err, &["did not write it"]);
    assert_eq!(project.read(&file(".claude")), "my own");
}

#[test]
fn a_wrong_crate_does_not_bypass_the_generated_one() {
    let project = locked_without_delete("provider --sdk 1");
    project.write(
        "gen.project.yaml",
        "{specs: [openapi.yaml], mapping: mapping.yaml, crate: typo}",
    );
    let both = [
        "`crate` names `typo`",
        "`generated/terraform-provider-acme`",
    ];
    let review = run(&project, "", "review tray", 0);
    assert!(!review.out.contains(DELETE));
    assert_has(&review.err, &both);
    assert_has(&run(&project, "", "provider --sdk 1", 1).err, &both);
    assert!(!project.0.path().join("typo").exists());
}

#[test]
fn a_diff_compares_with_the_lock_that_is_passed() {
    for (command, lock) in [
        ("provider --sdk 1 --out first", "first"),
        ("install --mirror plugins", "acme_acme.lock.yaml"),
    ] {
        let project = locked_without_delete(command);
        let expected = project.text(&format!("diff {lock}"));
        assert_has(&expected, &["0 breaking"]);
        assert_eq!(project.text(&format!("diff --lock {lock}")), expected);
    }
}

#[test]
fn a_command_says_why_it_uses_no_lock() {
    let with_two = locked_without_delete("provider --sdk 1 --out first");
    run(&with_two, "", "provider --sdk 1 --out second", 0);
    let renamed = |command: &str| {
        let project = locked_without_delete(command);
        project.write("mapping.yaml", "provider: {name: other}");
        (project, "its provider is not named `other`")
    };
    for (project, cause) in [
        (with_two, "several, such as `first` and `second`"),
        renamed("provider --sdk 1"),
        renamed("install --mirror plugins"),
    ] {
        for (words, code) in [("review", 0), ("diff", 2)] {
            assert_has(&run(&project, "", words, code).err, &[cause]);
        }
    }
}

#[test]
fn sheets_and_the_check_say_that_the_locked_provider_is_behind() {
    for command in ["provider --sdk 1", "install --mirror plugins"] {
        let project = locked_without_delete(command);
        project.write(
            "mapping.yaml",
            "resources: {tray: {at: /trays, delete: 'DELETE /trays/{id}'}}",
        );
        let note = "the existing provider lacks destroy";
        assert_has(&project.text("review tray"), &[DELETE, note]);
        project.text("review --accept --all");
        assert_has(
            &project.text("review provider tray"),
            &["differs in the types tray", note],
        );
        let warning = "differs from these sheets: tray\n";
        assert_has(&run(&project, "", "review --check", 0).err, &[warning]);

        run(&project, "", command, 0);
        assert!(
            !project
                .text("review provider tray")
                .contains("existing provider")
        );
        assert!(
            !run(&project, "", "review --check", 0)
                .err
                .contains("differs")
        );
    }
}

#[test]
fn an_existing_mapping_leads_to_the_project_file() {
    let project = Project::new(DOCUMENT);
    let folder = project.0.path();
    std::fs::rename(folder.join("openapi.yaml"), folder.join("trays.yaml")).expect("a document");
    project.write("mapping.yaml", RENAMING);
    let advice = "`{specs: [FILE], mapping: mapping.yaml}` into `gen.project.yaml`";
    for (words, code) in [("review", 2), ("init --spec trays.yaml", 1)] {
        assert_has(&run(&project, "", words, code).err, &[advice]);
    }
    let manifest = "{specs: [trays.yaml], mapping: mapping.yaml}";
    project.write("gen.project.yml", manifest);
    assert_has(
        &run(&project, "", "review", 1).err,
        &["`gen.project.yml`", "rename"],
    );
    project.write("gen.project.yaml", manifest);
    project.write(
        "overrides.yml",
        "resources: {acme_platter: {skip: no stock}}",
    );
    assert_has(&run(&project, "", "test", 0).out, &["1 skipped"]);
}

#[test]
fn an_unknown_subject_is_a_usage_error_unless_the_command_line_names_a_file() {
    let project = drafted();
    for subject in ["nothing", "tray.nothing", "gone --requests"] {
        run(&project, "", &format!("explain {subject}"), 2);
        project.output(&format!("explain {subject}"), 1);
    }
    run(&project, "", "explain nothing --mapping mapping.yaml", 1);
}

#[test]
fn an_operation_that_the_lock_keeps_out_fails_strict() {
    let project = locked_without_delete("provider --sdk 1.0.0 --out crate");
    for words in ["review tray", "explain tray", "coverage --format html"] {
        let strict = format!("{words} --strict");
        project.output(&strict, 1);
        project.output(&format!("{strict} --no-lock"), 0);
        run(&project, "", &strict, 1);
    }
}

#[test]
fn a_name_that_only_the_lock_lacks_needs_no_lock() {
    let project = Project::new(DOCUMENT);
    project.write("mapping.yaml", RENAMING);
    project.text("provider --sdk 1.0.0");
    project.write("mapping.yaml", "{}");
    for words in ["review tray", "explain tray.name"] {
        project.output(words, 1);
        project.text(&format!("{words} --no-lock"));
    }
    project.text("review platter");
    project.output("review nothing", 1);
}
