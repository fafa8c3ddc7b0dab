//! Runs the jobs of a generated workflow on this machine, each in a clean checkout.
//!
//! Every `run` step runs as written. An action, condition or expression that is not known here fails the test.

use super::Repository;
use serde_json::Value as Json;

/// In place of the programs that need a network or another platform. Each notes its command line.
///
/// `cargo build` compiles for this machine and without optimisation, and so reuses the build of `cargo test`.
const STAND_INS: &str = r#"
    rustup() { echo "rustup $*" >>"$HOME/calls"; }
    sudo() { echo "sudo $*" >>"$HOME/calls"; }
    gh() { echo "gh $*" >>"$HOME/calls"; }
    cargo() {
        if [[ $1 != build ]]; then command cargo "$@"; return; fi
        echo "cargo $*" >>"$HOME/calls"
        env -u RUSTFLAGS cargo build --locked --message-format json-render-diagnostics
    }
    export -f rustup sudo gh cargo"#;

#[derive(Clone, Copy, PartialEq)]
pub enum Event {
    Push,
    /// From the current commit into `main`.
    PullRequest,
    Tag,
}

pub const TAG: &str = "v1.2.3-rc1";

/// A machine with a vendor's repository in `checkout`.
pub struct Runner {
    pub machine: Repository,
    /// Overrides of the workflow's `env`, and secrets, as lines of a script.
    pub settings: String,
}

impl Runner {
    /// Runs a script in the repository, as its owner would.
    #[track_caller]
    pub fn shell(&self, script: &str, code: i32) -> String {
        let target = tests::build::standalone_target();
        let environment = format!(
            r#"export CARGO_HOME=${{CARGO_HOME:-$HOME/.cargo}} RUSTUP_HOME=${{RUSTUP_HOME:-$HOME/.rustup}}
            export CARGO_TARGET_DIR={target:?} CARGO_INCREMENTAL=0 HOME=$PWD PATH=$PWD/.cargo/bin:$PATH
            export GIT_{{AUTHOR,COMMITTER}}_{{NAME=a,EMAIL=a@example.com}}
            unset RUSTC_WORKSPACE_WRAPPER GNUPGHOME XDG_CONFIG_HOME
            cd checkout"#
        );
        self.machine
            .shell(&format!("{environment}\n{script}"), code)
    }

    pub fn workflow(&self, name: &str) -> Json {
        let path = format!("checkout/.github/workflows/{name}.yml");
        serde_yaml::from_str(&self.machine.read(&path)).expect(name)
    }

    /// Runs a job, which must end with `code`. `variant` is the value from its matrix.
    #[track_caller]
    pub fn job(
        &self,
        workflow: &Json,
        name: &str,
        event: Event,
        variant: &str,
        code: i32,
    ) -> String {
        let job = &workflow["jobs"][name];
        let context = Context { event, variant };
        let mut script = format!(
            r#"{STAND_INS}
            set -o pipefail
            export GITHUB_REF_NAME={TAG} GITHUB_BASE_REF=main GITHUB_REPOSITORY=acme/terraform-provider-shop
            export GITHUB_PATH=$HOME/path GITHUB_STEP_SUMMARY=$HOME/summary
            : >"$GITHUB_STEP_SUMMARY"
            {}{}{}
            unset GEN
            "#,
            context.exports(&workflow["env"]),
            context.exports(&job["env"]),
            self.settings
        );
        for step in job["steps"].as_array().expect(name) {
            if step["if"].as_str().is_none_or(|test| context.holds(test)) {
                let commands = match step["run"].as_str() {
                    Some(commands) => commands.to_owned(),
                    None => context.action(step),
                };
                script += &format!("(\n{}{commands}\n)\n", context.exports(&step["env"]));
            }
        }
        self.shell(&script, code)
    }
}

struct Context<'a> {
    event: Event,
    variant: &'a str,
}

impl Context<'_> {
    fn holds(&self, condition: &str) -> bool {
        match condition {
            "steps.cache.outputs.cache-hit != 'true'" | "runner.os == 'Linux'" => true,
            "github.event_name == 'pull_request'" => self.event == Event::PullRequest,
            "github.event_name != 'pull_request'" => self.event != Event::PullRequest,
            "matrix.cli == 'terraform'" => self.variant == "terraform",
            "matrix.cli == 'tofu'" => self.variant == "tofu",
            _ if condition.contains("hashFiles('report.md')") => self.event == Event::PullRequest,
            _ if condition.contains("github.ref_type == 'branch'") => self.event == Event::Push,
            _ => panic!("unknown condition: {condition}"),
        }
    }

    /// The value as a word of a script.
    fn word(&self, value: &Json) -> String {
        let Some(text) = value.as_str() else {
            return value.to_string();
        };
        let Some(expression) = text.strip_prefix("${{ ") else {
            return format!("'{text}'");
        };
        match expression.trim_end_matches(" }}") {
            "matrix.cli" | "matrix.platform" => self.variant.to_owned(),
            "github.token" => "token".to_owned(),
            "github.event.number" => "7".to_owned(),
            "contains(github.ref_name, '-')" => TAG.contains('-').to_string(),
            "contains(github.event.pull_request.labels.*.name, 'breaking-change')" => {
                "false".to_owned()
            }
            other => match other.strip_prefix("secrets.") {
                Some(name) => format!("\"$SECRET_{name}\""),
                None => panic!("unknown expression: {other}"),
            },
        }
    }

    fn exports(&self, variables: &Json) -> String {
        let all = variables.as_object().into_iter().flatten();
        String::from_iter(all.map(|(name, value)| format!("export {name}={}\n", self.word(value))))
    }

    /// The commands that have an action's effect.
    fn action(&self, step: &Json) -> String {
        let action = step["uses"].as_str().expect("an action");
        let path = self.word(&step["with"]["path"]);
        let artifact = match &step["with"]["name"] {
            Json::Null => "*".to_owned(),
            name => self.word(name),
        };
        match action.split('@').next().unwrap_or_default() {
            "actions/checkout" => "git clean -qxdf && git reset -q --hard".to_owned(),
            "actions/upload-artifact" => format!(
                "mkdir -p ~/artifacts && cp -RT --no-preserve=mode {path} ~/artifacts/{artifact}"
            ),
            "actions/download-artifact" => {
                format!("for one in ~/artifacts/{artifact}; do cp -RT \"$one\" {path}; done")
            }
            "hashicorp/setup-terraform" => "command -v terraform".to_owned(),
            "opentofu/setup-opentofu" => "command -v tofu".to_owned(),
            "actions/cache/restore" | "actions/cache/save" => ":".to_owned(),
            _ => panic!("unknown action: {action}"),
        }
    }
}
