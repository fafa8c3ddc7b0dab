//! `gen install` for several people, branches and projects.

use super::install::{project, version, widgets};
use super::{Project, assert_has};
use crate::runtime::convergence::api::Store;
use fake_api::FakeApi;
use serde_json::Value as Json;
use std::fs;
use std::path::Path;
use std::process::{Command, Output};
use tfsdk_testing::terraform::require_terraform;

const INSTALL: &str = "install --mirror terraform.d/plugins --out versions.tf";
const LOCK: &str = "acme_acme.lock.yaml";

/// A checkout on a machine whose home is empty.
struct Machine {
    project: Project,
    home: tempfile::TempDir,
}

impl Machine {
    fn new() -> Self {
        Self {
            project: project("integer"),
            home: tempfile::tempdir().unwrap(),
        }
    }

    fn cloning(origin: &Self) -> Self {
        let machine = Self::new();
        machine.pull(origin);
        machine
    }

    /// Copies what is committed: the files at the top.
    fn pull(&self, origin: &Self) {
        let entries = fs::read_dir(origin.project.0.path()).unwrap().flatten();
        for entry in entries.filter(|one| one.path().is_file()) {
            fs::copy(entry.path(), self.project.0.path().join(entry.file_name())).unwrap();
        }
    }

    fn run(&self, command: &mut Command) -> Output {
        let path = std::env::var_os("PATH").unwrap_or_default();
        command
            .env_clear()
            .env("PATH", path)
            .env("CHECKPOINT_DISABLE", "1");
        command.env("HOME", self.home.path()).output().unwrap()
    }

    fn generate(&self, words: &str, code: i32) -> String {
        let output = self.run(&mut self.project.command(words));
        let text = String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned();
        assert_eq!(output.status.code(), Some(code), "{text}");
        text
    }

    fn install(&self, words: &str) -> Json {
        let text = self.generate(&format!("{words} --format json"), 0);
        let mut values = serde_json::Deserializer::from_str(&text).into_iter::<Json>();
        values
            .find(|one| one.as_ref().is_ok_and(|one| one.get("package").is_some()))
            .expect(&text)
            .unwrap()
    }

    fn terraform(&self, words: &str) {
        let mut command = Command::new(require_terraform());
        let output = self.run(
            command
                .args(words.split(' '))
                .arg("-no-color")
                .current_dir(self.project.0.path()),
        );
        let text = String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned();
        assert!(output.status.success(), "{words}: {text}");
    }

    fn change(&self, size: &str) {
        self.project.write("openapi.yaml", &widgets(size));
    }
}

#[test]
fn locked_fails_on_any_difference_and_changes_nothing() {
    let (machine, locked) = (Machine::new(), format!("{INSTALL} --locked"));
    assert_has(&machine.generate(&locked, 3), &["there is no lock"]);
    machine.install(INSTALL);
    let [lock, versions] = [LOCK, "versions.tf"].map(|file| machine.project.read(file));
    machine.project.write(LOCK, &lock.replace('\n', "\r\n"));
    machine.install(&locked);
    machine.project.write("versions.tf", "");
    assert_has(
        &machine.generate(&locked, 3),
        &["does not require the version"],
    );
    machine.project.write("versions.tf", &versions);
    machine.change("string");
    assert_has(&machine.generate(&locked, 3), &["has changed"]);
    assert_eq!(machine.project.read(LOCK).replace('\r', ""), lock);
    assert_eq!(machine.project.read("versions.tf"), versions);
}

#[test]
fn two_branches_never_share_a_version_and_their_merge_gets_a_higher_one() {
    let main = Machine::new();
    main.install(INSTALL);
    let (first, branch) = (main.project.read(LOCK), Machine::cloning(&main));
    let [ours, theirs] = [(&main, "string"), (&branch, "number")].map(|(machine, size)| {
        machine.change(size);
        version(&machine.install(INSTALL)).to_owned()
    });
    assert_ne!(ours, theirs);

    let [own, other] = [&main, &branch].map(|machine| machine.project.read(LOCK));
    main.change("number");
    main.project
        .write(LOCK, &format!("<<<<<<<\n{own}=======\n{other}>>>>>>>\n"));
    assert_has(&main.generate(INSTALL, 1), &["was edited or merged"]);
    main.project.write(LOCK, &first);
    assert_has(&main.generate(INSTALL, 1), &["requires version", &ours]);
    main.project.write(LOCK, &own);
    let merged = main.install(INSTALL);
    assert!(version(&merged) > ours.as_str().max(&theirs));
    assert_has(&main.project.read(LOCK), &["schema_version: 2"]);
}

#[test]
fn projects_in_one_home_keep_apart_and_an_install_can_be_undone() {
    let one = Machine::new();
    let first = one.install("install --out versions.tf");
    let other = Machine {
        project: project("string"),
        home: one.home,
    };
    let second = other.install("install --out versions.tf");
    assert_ne!(first["version"], second["version"]);
    assert_eq!(second["changes"], serde_json::json!([]));

    other
        .project
        .write("mapping.yaml", "provider: {registry: vendor/acme}");
    assert_has(
        &other.generate("install", 0),
        &["hides the registry's releases", "gen uninstall vendor/acme"],
    );
    for source in ["acme/acme", "vendor/acme"] {
        let mut command = Command::new(tests::build::program("gen"));
        assert!(
            other
                .run(command.args(["uninstall", source]))
                .status
                .success()
        );
    }
    assert_eq!(fs::read_dir(other.home.path()).unwrap().count(), 0);
}

#[test]
#[ignore = "needs Terraform"]
fn terraform_finds_an_install_in_the_xdg_folders() {
    let machine = Machine::new();
    let succeeds = |command: &mut Command| {
        let home = machine.home.path();
        command
            .env_clear()
            .env("HOME", home)
            .env("CHECKPOINT_DISABLE", "1");
        command
            .env("XDG_CONFIG_HOME", home.join("config"))
            .env("XDG_DATA_HOME", home.join("data"));
        let output = command
            .current_dir(machine.project.0.path())
            .output()
            .unwrap();
        assert!(output.status.success(), "{output:?}");
    };
    succeeds(&mut machine.project.command("install --out versions.tf"));
    assert!(!Path::new(machine.home.path()).join(".terraform.d").exists());
    succeeds(Command::new(require_terraform()).arg("init"));
}

#[test]
fn a_project_without_a_lock_brings_its_history_from_the_home_folder() {
    let machine = Machine::new();
    machine.install("install --out versions.tf");
    machine.change("string");
    let second = machine.install("install --out versions.tf");
    fs::remove_file(machine.project.0.path().join(LOCK)).unwrap();
    let versions = machine.project.read("versions.tf");
    machine
        .project
        .write("versions.tf", &versions.replace("\"0.0.", "\">= 0.0."));
    assert_has(
        &Machine::cloning(&machine).generate(INSTALL, 1),
        &["requires version"],
    );
    assert_eq!(machine.install(INSTALL)["version"], second["version"]);
    assert_has(&machine.project.read(LOCK), &["schema_version: 1"]);
    assert_eq!(machine.project.read("versions.tf"), versions);
}

mod exhaustive {
    use super::*;

    #[test]
    #[ignore = "needs Terraform"]
    fn terraform_serves_two_people_and_a_pipeline_through_three_versions() {
        let server = FakeApi::scripted_with(Store::default(), Store::respond);
        let shared = tempfile::tempdir().unwrap();
        let (ann, second) = (Machine::new(), format!("{INSTALL} --name second"));
        let blocks = ["acme", "second"].map(|name| {
        format!("provider \"{name}\" {{ endpoint = \"{}\" }}\nresource \"{name}_widget\" \"w\" {{\nname = \"{name}\"\n}}\n", server.url)
    });
        let backend = format!(
            "terraform {{\nbackend \"local\" {{ path = {:?} }}\n}}\n",
            shared.path().join("state")
        );
        ann.project.write("main.tf", &(backend + &blocks.concat()));
        let release = |author: &Machine| {
            let installed = author.install(INSTALL);
            author.install(&second);
            author.terraform("init -upgrade");
            author.terraform("apply -auto-approve");
            author.terraform("apply -refresh-only -auto-approve");
            let pipeline = Machine::cloning(author);
            assert_eq!(
                pipeline.install(&format!("{INSTALL} --locked"))["version"],
                installed["version"]
            );
            pipeline.install(&format!("{second} --locked"));
            pipeline.terraform("init -lockfile=readonly");
            pipeline.terraform("plan -detailed-exitcode");
            assert_eq!(pipeline.project.read(LOCK), author.project.read(LOCK));
        };
        release(&ann);
        let bob = Machine::cloning(&ann);
        release(&bob);
        ann.change("string");
        release(&ann);
        // Bob never installs the second version.
        bob.pull(&ann);
        bob.change("number");
        release(&bob);
        assert_has(&bob.project.read(LOCK), &["schema_version: 2"]);
        ann.pull(&bob);
        release(&ann);
        assert_eq!(
            ann.project.read(".terraform.lock.hcl"),
            bob.project.read(".terraform.lock.hcl")
        );
        let creates = server
            .take()
            .into_iter()
            .filter(|(line, _)| line == "POST /widgets");
        assert_eq!(creates.count(), 2);
    }
}
