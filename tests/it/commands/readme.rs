//! The commands of the README and the tour print what their texts and the picture show.

use super::Project;
use std::process::{Child, Command, Stdio};
use std::time::Duration;
use tests::{build, real_server::free_ports};
use tfsdk_testing::terraform::require_terraform;

const README: &str = include_str!("../../../README.md");
const TOUR: &str = include_str!("../../../docs/start/tour.md");
const PICTURE: &str = include_str!("../../../docs/images/tour.svg");
const DOCUMENT: &str = include_str!("../../../specs/prefect/openapi.yaml");

/// The tour's `gen mock &`, which also ends when the test fails.
struct Background(Child);

impl Drop for Background {
    fn drop(&mut self) {
        let _ = (self.0.kill(), self.0.wait());
    }
}

/// Whether `text` has exactly the lines of `sample`, where a line with only `…` stands for any lines, or none.
fn matches(sample: &[&str], text: &[&str]) -> bool {
    match sample.split_first() {
        None => text.is_empty(),
        Some((first, rest)) if first.trim_start_matches([' ', '/', '#']) == "…" => {
            (0..=text.len()).any(|skipped| matches(rest, &text[skipped..]))
        }
        Some((first, rest)) => text.first() == Some(first) && matches(rest, &text[1..]),
    }
}

#[track_caller]
pub(super) fn assert_matches(sample: &str, text: &str) {
    let [sample, lines] = [sample, text].map(|all| Vec::from_iter(all.trim().lines()));
    assert!(matches(&sample, &lines), "{sample:#?} is not:\n{text}");
}

fn first_block(page: &'static str, language: &str) -> &'static str {
    let (_, rest) = page
        .split_once(&format!("```{language}\n"))
        .expect(language);
    rest.split_once("```").expect("the block's end").0
}

fn shell(project: &Project, line: &str) -> Command {
    let mut command = Command::new("bash");
    let programs =
        r#"gen() { exec "$GEN" "$@"; }; terraform() { exec "$TERRAFORM" "$@" -no-color; }"#;
    command
        .args(["-c", &format!("{programs}; {line} 2>&1")])
        .current_dir(project.0.path())
        .env("GEN", build::program("gen"))
        .env("TERRAFORM", require_terraform())
        .env("TF_CLI_CONFIG_FILE", "/dev/null")
        .env("CHECKPOINT_DISABLE", "1")
        .env("no_proxy", "127.0.0.1")
        .stdin(Stdio::null());
    command
}

#[test]
fn the_tour_quotes_its_document() {
    assert_matches(&format!("…\n{}…", first_block(TOUR, "yaml")), DOCUMENT);
}

#[test]
fn the_first_command_prints_its_sample_and_writes_a_crate_that_git_and_the_workspace_ignore() {
    let checkout = Project::new(DOCUMENT);
    checkout.write("Cargo.toml", include_str!("../../../Cargo.toml"));
    let line = first_block(README, "console")
        .lines()
        .next()
        .expect("a command");
    let folder = checkout.0.path().join("specs/prefect");
    std::fs::create_dir_all(&folder).expect("a folder");
    checkout.write("specs/prefect/openapi.yaml", DOCUMENT);
    let words = line.strip_prefix("cargo gen ").expect(line);
    let (_, below) = README.split_once(line).expect(line);
    let sample = below
        .split("```")
        .nth(2)
        .and_then(|block| block.strip_prefix("text\n"));
    let output = super::project::run(&checkout, "", words, 0).out;
    assert_matches(sample.expect("its output"), &output);
    let manifest = checkout.read("target/terraform-provider-prefect/Cargo.toml");
    super::assert_has(&manifest, &["\n[workspace]\n"]);
    assert!(
        include_str!("../../../.gitignore")
            .lines()
            .any(|line| line == "/target")
    );
}

#[test]
fn the_readme_quotes_lines_that_the_live_test_has_written() {
    let mapping = include_str!("../../servers/nautobot/whole/mapping.yaml");
    let sample = first_block(README, "yaml").lines();
    for line in sample.map(|line| line.trim_end_matches(" …")) {
        super::assert_has(mapping, &[line]);
    }
}

#[test]
fn the_help_begins_with_the_commands_of_the_tour_in_their_order() {
    let output = Command::new(build::program("gen")).arg("--help").output();
    let help = String::from_utf8(output.unwrap().stdout).unwrap();
    let (_, commands) = help.split_once("Commands:\n").expect("commands");
    let names = commands
        .lines()
        .map_while(|line| line.strip_prefix("  ")?.split(' ').next());
    let listed = Vec::from_iter(names.filter(|name| !name.is_empty()));

    let position = |name: &&str| TOUR.find(&format!("gen {name}"));
    let mut toured = listed.clone();
    toured.retain(|name| position(name).is_some());
    toured.sort_by_key(position);
    assert_eq!(listed[..12], toured);
}

#[test]
fn the_picture_shows_what_gen_prints() {
    // Each `text` element is a line of the terminal.
    let mut shown = String::new();
    for element in PICTURE.lines().filter(|line| line.starts_with("<text")) {
        shown.extend(element.split(['<', '>']).step_by(2));
        shown.push('\n');
    }
    let shown = shown
        .replace("&lt;", "<")
        .replace("&gt;", ">")
        .replace("&amp;", "&");
    let project = Project::new(DOCUMENT);
    let steps = Vec::from_iter(shown.split("$ gen ").skip(1));
    assert_eq!(steps.len(), 3);
    for step in steps {
        let (words, sample) = step.split_once('\n').expect(step);
        assert_eq!(
            super::project::run(&project, "", words, 0).out.trim(),
            sample.trim(),
            "run scripts/release/picture"
        );
    }
}

#[test]
#[ignore = "needs Terraform"]
fn the_tour_prints_its_samples() {
    let project = Project::new(DOCUMENT);
    let port = free_ports();
    let tour = TOUR.replace("8080", &port.to_string());
    let (mut mock, mut checked) = (None, 0);
    let mut plan = String::new();
    for block in tour.split("```").skip(1).step_by(2) {
        match block.split_once('\n').expect("a block") {
            ("hcl", text) => project.write("main.tf", text),
            ("rust", sample) => {
                let file = "terraform-provider-prefect/src/resources/concurrency_limit.rs";
                assert_matches(&format!("…\n{sample}"), &project.read(file));
            }
            ("console", session) => {
                for step in format!("\n{session}").split("\n$ ").skip(1) {
                    let (line, sample) = step.split_once('\n').unwrap_or((step, ""));
                    if let Some(line) = line.strip_suffix(" &") {
                        mock = Some(Background(
                            shell(&project, line).spawn().expect("bash runs"),
                        ));
                        let is_closed =
                            |_: &_| std::net::TcpStream::connect(("127.0.0.1", port)).is_err();
                        (0..600)
                            .take_while(is_closed)
                            .for_each(|_| std::thread::sleep(Duration::from_millis(100)));
                    } else if line.starts_with("kill %1") {
                        drop(mock.take().expect("a running mock"));
                    } else {
                        let output = shell(&project, line).output().expect("bash runs");
                        let text = String::from_utf8_lossy(&output.stdout);
                        assert!(output.status.success(), "{line}: {text}");
                        assert_matches(sample, &text);
                        checked += 1;
                        if line == "terraform plan" {
                            plan = text.into_owned();
                        }
                    }
                }
            }
            ("yaml", text) => assert_eq!(text, first_block(TOUR, "yaml")),
            // Preparing the folder, and the live test, which `live::real` runs.
            (language, _) => assert_eq!(language, "sh"),
        }
    }
    assert_eq!(checked, 11);
    assert_eq!(tour.matches("--spec").count(), 1);
    let mut words = tour.split([' ', '\n', '`', '=']);
    assert!(!words.any(|word| word == "--no-lock" || word == "--lock"));
    super::assert_has(&project.read("main.tf"), &[first_block(README, "hcl")]);
    super::assert_has(&plan, &["= 50 -> 2"]);
}
