//! The README's tour prints what the README shows.

use super::Project;
use std::process::{Child, Command, Stdio};
use std::time::Duration;
use tests::{build, real_server::free_ports};
use tfsdk_testing::terraform::require_terraform;

const README: &str = include_str!("../../../README.md");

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
        Some((first, rest)) if first.trim_start_matches([' ', '/']) == "…" => {
            (0..=text.len()).any(|skipped| matches(rest, &text[skipped..]))
        }
        Some((first, rest)) => text.first() == Some(first) && matches(rest, &text[1..]),
    }
}

#[track_caller]
fn assert_matches(sample: &str, text: &str) {
    let [sample, lines] = [sample, text].map(|all| Vec::from_iter(all.trim().lines()));
    assert!(matches(&sample, &lines), "{sample:#?} is not:\n{text}");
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
        .stdin(Stdio::null());
    command
}

#[test]
#[ignore = "needs Terraform"]
fn the_tour_prints_its_samples() {
    let project = Project::new(include_str!("../../../specs/prefect/openapi.yaml"));
    let port = free_ports();
    let tour = README.split_once("## Tour").expect("a tour").1;
    let tour = tour.replace("8080", &port.to_string());
    let (mut mock, mut checked) = (None, 0);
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
                    }
                }
            }
            // Installing `gen`, and the live test, which `live::real` runs.
            (language, _) => assert_eq!(language, "sh"),
        }
    }
    assert_eq!(checked, 7);
}
