//! A test runner that decides at run time which tests are ignored, as `#[ignore]` cannot.

use super::Suite;
use clap::Parser;
use libtest_mimic::{Arguments, Completion, Trial};
use std::ffi::OsString;
use std::process::ExitCode;
use tfsdk_testing::terraform::terraform_binary;

const SWEEP: &str = "sweep";

/// Runs the lifecycle tests of a generated provider.
#[derive(Parser)]
struct Options {
    #[command(flatten)]
    libtest: Arguments,
    /// Further filters; a test runs if it matches any
    more_filters: Vec<String>,
}

impl Options {
    fn filters(&self) -> impl Iterator<Item = &String> {
        self.libtest.filter.iter().chain(&self.more_filters)
    }

    fn matches(&self, name: &str) -> bool {
        self.filters().any(|filter| match self.libtest.exact {
            true => name == filter,
            false => name.contains(filter),
        })
    }

    fn runs_ignored(&self) -> bool {
        self.libtest.ignored || self.libtest.include_ignored
    }

    /// `test` returns the reason if it is ignored.
    fn trial(
        &self,
        name: &str,
        expect_ignored: bool,
        test: impl FnOnce() -> Option<String> + Send + 'static,
    ) -> Trial {
        // A flagged test prints no reason, so the flag only serves `--ignored`, and nextest's listing.
        Trial::ignorable_test(name, || Ok(test().map_or(Completion::Completed, ignored)))
            .with_ignored_flag(expect_ignored && self.libtest.ignored)
    }
}

fn ignored(reason: String) -> Completion {
    Completion::ignored_with(reason.replace(char::is_control, " "))
}

impl Suite<'static> {
    /// The `main` of a test target with `harness = false`; `arguments` are those of the process.
    ///
    /// The tests are `TYPE`, `TYPE::terraform` and `sweep`, and with `TF_ACC=1` also `TYPE::live`, which
    /// uses the server and credentials of the provider's environment variables. Skipped cases, known failures and
    /// Terraform repeats that cannot run are reported as ignored, with the reason.
    pub fn main(&'static self, arguments: impl IntoIterator<Item = OsString>) -> ExitCode {
        let mut options = Options::parse_from(arguments);
        let mut trials = Vec::new();
        let is_live = std::env::var("TF_ACC").is_ok_and(|value| value == "1");
        for (name, case) in &self.cases().resources {
            let is_ignored = self.ignore_reason(name).is_some();
            trials.push(options.trial(name, is_ignored, || self.with_harness(name)));
            if case.terraform || self.wants_terraform(name) {
                trials.push(self.terraform_trial(name, &options));
            }
            if is_live && self.checks().resources.contains_key(name) {
                let test = || self.on_real_server(name);
                trials.push(options.trial(&format!("{name}::live"), case.skip.is_some(), test));
            }
        }
        trials.push(self.sweep_trial(&options));
        // Cargo's own runner takes several filters, `libtest_mimic` only one.
        if !options.more_filters.is_empty() {
            trials.retain(|trial| options.matches(trial.name()));
            options.libtest.filter = None;
        }
        libtest_mimic::run(&options.libtest, trials).exit_code()
    }

    /// Why the case is not expected to pass.
    fn ignore_reason(&self, type_name: &str) -> Option<String> {
        match &self.cases().resources[type_name].skip {
            Some(reason) => Some(format!("SKIPPED: {reason}")),
            None => Some(format!("KNOWN FAILURE: {}", self.known_failure(type_name)?)),
        }
    }

    fn terraform_trial(&'static self, type_name: &'static str, options: &Options) -> Trial {
        let ignore_reason = match self.wants_terraform(type_name) {
            true => self.ignore_reason(type_name),
            false => Some("LIFECYCLE_TERRAFORM is `none`".to_owned()),
        };
        let (is_missing, is_forced) = (terraform_binary().is_none(), options.runs_ignored());
        let name = format!("{type_name}::terraform");
        options.trial(&name, is_missing || ignore_reason.is_some(), move || {
            if ignore_reason.is_some() {
                return ignore_reason;
            }
            if is_missing && !is_forced {
                return Some("needs Terraform".to_owned());
            }
            self.with_terraform(type_name)
        })
    }

    /// The sweeper must be named, so that a run of all ignored tests reaches no real account.
    fn sweep_trial(&'static self, options: &Options) -> Trial {
        let is_requested = options.runs_ignored() && options.filters().any(|name| name == SWEEP);
        options.trial(SWEEP, true, move || {
            if !is_requested {
                let command = "cargo test --test lifecycle -- --ignored sweep";
                return Some(format!("uses a real account: {command}"));
            }
            self.sweep();
            None
        })
    }
}
