//! The entry points of a generated crate's `tests/lifecycle.rs`.

mod runner;

use crate::sweep::{self, Mode};
use crate::{CASES, CHECKS, Cases, Checks, Report, Target, Test, overrides_for_mock};
use openapi_mock::Document;
use std::collections::BTreeMap;
use std::error::Error;
use std::io::Write as _;
use std::path::Path;
use std::sync::OnceLock;
use std::time::Duration;
use tfsdk_testing::Core;
use tfsdk_testing::terraform::{require_terraform, terraform_binary};

/// The provider developer's changes to the cases. The generator never writes this file.
pub const OVERRIDES: &str = "tests/overrides.yaml";
/// The failures that `gen test --record` has accepted: [`Report::signature`] by type name.
pub const KNOWN_FAILURES: &str = "tests/known_failures.yaml";
/// The bundled OpenAPI document.
pub const DOCUMENT: &str = "tests/openapi.json";

const LIMIT: Duration = Duration::from_secs(180);
/// Real objects may take as long as the provider's own timeouts allow.
const REAL_LIMIT: Duration = Duration::from_secs(2 * 60 * 60);

/// The tests of a generated crate. Its methods panic on failure, as tests do.
pub struct Suite<'a> {
    folder: &'a str,
    binary: &'a str,
    cases: OnceLock<Cases>,
    checks: OnceLock<Checks>,
    for_mock: OnceLock<(Cases, Checks)>,
    document: OnceLock<Document>,
}

impl<'a> Suite<'a> {
    /// For the crate in `folder`, whose provider is `binary`.
    pub const fn new(folder: &'a str, binary: &'a str) -> Self {
        Self {
            folder,
            binary,
            cases: OnceLock::new(),
            checks: OnceLock::new(),
            for_mock: OnceLock::new(),
            document: OnceLock::new(),
        }
    }

    fn read<T>(&self, file: &str, parse: impl FnOnce(&str) -> Result<T, Box<dyn Error>>) -> T {
        let bytes = std::fs::read(Path::new(self.folder).join(file));
        let bytes =
            bytes.unwrap_or_else(|error| panic!("{file}: {error}; run `gen provider --spec`"));
        let text = tfsdk_conventions::text::of_yaml(bytes);
        let text = text.unwrap_or_else(|error| panic!("{file}: {error}"));
        parse(&text).unwrap_or_else(|error| panic!("{file}: {error}"))
    }

    /// The cases, with [`OVERRIDES`] applied.
    pub fn cases(&self) -> &Cases {
        self.cases.get_or_init(|| self.read_cases(str::to_owned))
    }

    /// The checks, with [`OVERRIDES`] applied. Empty if the crate has no checks file.
    pub fn checks(&self) -> &Checks {
        self.checks.get_or_init(|| self.read_checks(str::to_owned))
    }

    pub(crate) fn for_mock(&self) -> &(Cases, Checks) {
        self.for_mock.get_or_init(|| {
            (
                self.read_cases(overrides_for_mock),
                self.read_checks(overrides_for_mock),
            )
        })
    }

    fn read_cases(&self, adapt: fn(&str) -> String) -> Cases {
        let cases: Cases = self.read(CASES, |text| Ok(serde_yaml::from_str(text)?));
        match self.has(OVERRIDES) {
            true => self.read(OVERRIDES, |text| Ok(cases.overridden(&adapt(text))?)),
            false => cases,
        }
    }

    fn read_checks(&self, adapt: fn(&str) -> String) -> Checks {
        if !self.has(CHECKS) {
            return Checks::default();
        }
        let checks: Checks = self.read(CHECKS, |text| Ok(serde_yaml::from_str(text)?));
        match self.has(OVERRIDES) {
            true => self.read(OVERRIDES, |text| Ok(checks.overridden(&adapt(text))?)),
            false => checks,
        }
    }

    fn has(&self, file: &str) -> bool {
        Path::new(self.folder).join(file).exists()
    }

    fn on_mock(&self, type_name: &str, target: Target<'_>) -> Report {
        let (cases, checks) = self.for_mock();
        let overrides = match self.has(OVERRIDES) {
            true => self.read(OVERRIDES, |text| {
                Ok(serde_yaml::from_str(&overrides_for_mock(text))?)
            }),
            false => serde_json::Value::Null,
        };
        let test = Test::new(cases, checks, type_name, LIMIT).generated_except(&overrides);
        test.on_mock(self.document(), target)
    }

    fn known_failure(&self, type_name: &str) -> Option<String> {
        if !self.has(KNOWN_FAILURES) {
            return None;
        }
        let mut known: BTreeMap<String, String> =
            self.read(KNOWN_FAILURES, |text| Ok(serde_yaml::from_str(text)?));
        known.remove(type_name)
    }

    /// The document that the mock serves.
    pub fn document(&self) -> &Document {
        self.document.get_or_init(|| {
            self.read(DOCUMENT, |text| {
                Ok(Document::new(serde_json::from_str(text)?)?)
            })
        })
    }

    /// Tests one resource with the harness, then with Terraform if it is installed and the case asks
    /// for it. `LIFECYCLE_TERRAFORM=all` or `none` decides that for every case.
    ///
    /// A `#[test]` that calls this passes after a skip or a known failure; [`Suite::main`] reports
    /// those as ignored.
    #[track_caller]
    pub fn lifecycle(&self, type_name: &str) {
        if let Some(reason) = self.with_harness(type_name) {
            return announce(&format!("{type_name}: {reason}"));
        }
        if !self.wants_terraform(type_name) {
            return;
        }
        match terraform_binary() {
            Some(_) => {
                if let Some(reason) = self.with_terraform(type_name) {
                    announce(&format!("{type_name}: {reason}"));
                }
            }
            None => announce(&format!(
                "{type_name}: not repeated with Terraform, which is not installed"
            )),
        }
    }

    /// Returns the reason if the test neither passed nor failed.
    #[track_caller]
    fn with_harness(&self, type_name: &str) -> Option<String> {
        let target = Target::Binary(Path::new(self.binary));
        let report = self.on_mock(type_name, target);
        let remarks = report.remarks();
        if report.outcome.skipped.is_some() {
            return Some(remarks.join("; "));
        }
        match (self.known_failure(type_name), report.signature()) {
            (Some(known), Some(found)) if known == found => {
                return Some(format!("KNOWN FAILURE: {}", remarks.join("; ")));
            }
            (Some(_), None) => announce(&format!(
                "{type_name}: no longer fails; remove it from {KNOWN_FAILURES}"
            )),
            _ => {}
        }
        assert_passed(type_name, "the harness", &report);
        for line in report.followed() {
            announce(&format!(
                "{type_name}: assumes the mapping is right: {line}"
            ));
        }
        for remark in remarks {
            announce(&format!("{type_name}: {remark}"));
        }
        None
    }

    fn wants_terraform(&self, type_name: &str) -> bool {
        match std::env::var("LIFECYCLE_TERRAFORM").as_deref() {
            Ok("all") => true,
            Ok("none") => false,
            Ok(other) => panic!("LIFECYCLE_TERRAFORM is `{other}`; expected `all` or `none`"),
            Err(_) => self.cases().resources[type_name].terraform,
        }
    }

    /// Returns the reason if the test was skipped.
    #[track_caller]
    fn with_terraform(&self, type_name: &str) -> Option<String> {
        let terraform = require_terraform().display();
        let target = Target::Terraform(Path::new(self.binary));
        let report = self.on_mock(type_name, target);
        if report.outcome.skipped.is_some() {
            return Some(report.remarks().join("; "));
        }
        assert_passed(type_name, "Terraform", &report);
        announce(&format!("{type_name}: also passed with {terraform}"));
        None
    }

    /// Returns the reason if the test did not run.
    #[track_caller]
    fn on_real_server(&self, type_name: &str) -> Option<String> {
        let test = Test::new(self.cases(), self.checks(), type_name, REAL_LIMIT);
        let report = test.on_real_server(Path::new(self.binary));
        let remarks = report.remarks();
        if report.outcome.skipped.is_some() {
            return Some(remarks.join("; "));
        }
        assert!(
            report.failure().is_none() && report.remaining.is_empty(),
            "{type_name} failed on the real server:\n  {}\n\
             Give other values under `resources.{type_name}` in {OVERRIDES}, or let `gen test --live` find the cause.",
            remarks.join("\n  "),
        );
        for remark in remarks {
            announce(&format!("{type_name}: {remark}"));
        }
        None
    }

    /// Lists the objects whose names start with `SWEEP_PREFIX` (default `tf-acc-`) in the account that
    /// the provider's environment variables select. Deletes them if `SWEEP_DELETE` repeats the prefix.
    pub fn sweep(&self) {
        let prefix = std::env::var("SWEEP_PREFIX").unwrap_or_else(|_| sweep::PREFIX.to_owned());
        let mode = match std::env::var("SWEEP_DELETE") {
            Ok(confirmed) if confirmed == prefix => Mode::Delete,
            _ => Mode::DryRun,
        };
        let report = crate::block_on(async {
            let mut core =
                Core::start_with(Path::new(self.binary), &[crate::WITHOUT_OLD_PROVIDER_ENV])
                    .await
                    .expect("the provider starts");
            sweep::run(&mut core, self.cases(), &prefix, mode).await
        });
        let report = report.expect("a runtime");
        for line in &report.not_swept {
            announce(&format!("not swept: {line}"));
        }
        let verb = if mode == Mode::Delete {
            "deleted"
        } else {
            "would delete"
        };
        for line in &report.objects {
            announce(&format!("{verb}: {line}"));
        }
        if mode == Mode::DryRun {
            announce(&format!(
                "This was a dry run. To delete, set SWEEP_DELETE={prefix}"
            ));
        }
        assert!(report.errors.is_empty(), "{}", report.errors.join("\n"));
    }
}

/// Unlike `eprintln!`, this is shown for a test that passes.
fn announce(line: &str) {
    let _ = std::io::stderr().write_all(format!("{line}\n").as_bytes());
}

#[track_caller]
fn assert_passed(type_name: &str, driver: &str, report: &Report) {
    assert!(
        report.failure().is_none(),
        "{type_name} failed with {driver}:\n  {}\nrequests:\n  {}\n\
         Correct the mapping, or give other values or `skip: REASON` under `resources.{type_name}` in {OVERRIDES}.\n\
         To accept all present failures, run `gen test --spec DOCUMENT --lock CRATE --record`.",
        report.remarks().join("\n  "),
        report.outcome.requests.join("\n  "),
    );
}
