//! Takes objects of a real server through their lifecycle with Terraform.
//!
//! All objects of a server exist at once, so that one Terraform command takes each through a step: create, updates, drift,
//! import, outside deletion, replace and destroy.

mod coverage;
mod object;
mod steps;
mod terraform;

pub use object::{Gone, Object};
pub use steps::Steps;
pub use terraform::Faults;

use crate::real_provider::RealProvider;
use crate::real_server::RealServer;
use std::process::Command;
use tfsdk_testing::terraform::Workspace;

/// A server, its provider, and the objects on it.
#[derive(Debug)]
pub struct RealLifecycle<'a> {
    /// The server.
    pub server: &'a RealServer,
    /// The provider.
    pub provider: &'a RealProvider,
    /// Environment variables that configure the provider.
    pub environment: &'a [(&'a str, &'a str)],
    /// Headers of the requests that the test sends itself.
    pub headers: &'a [&'a str],
    /// In an order in which they can be created. They are deleted in reverse.
    pub objects: &'a [Object],
    /// Placeholders in the blocks, with their values in this run.
    pub words: &'a [(&'a str, String)],
}

impl RealLifecycle<'_> {
    /// Takes all objects through all steps.
    ///
    /// # Panics
    /// When an object is not clean, or an argument of the provider is never tried.
    pub fn run(&self) {
        let workspace = self.workspace();
        let steps = Steps::new(
            self.server,
            self.headers,
            self.objects,
            self.words,
            &workspace,
        );
        let (faults, updates) = steps.run();
        assert!(faults.is_empty(), "{faults:#?}");
        let gaps = coverage::gaps(&self.provider.model, self.objects, &updates);
        assert!(gaps.is_empty(), "{}", gaps.join("\n"));
    }

    /// A workspace that finds the provider and its configuration.
    pub fn workspace(&self) -> Workspace {
        let name = &self.provider.name;
        let mut workspace = Workspace::with_override(name, &self.provider.binary);
        for (name, value) in self.environment {
            workspace.env(name, value);
        }
        let text = format!(
            "terraform {{\n  required_providers {{\n    {name} = {{ source = \"example.com/test/{name}\" }}\n  }}\n}}\n"
        );
        workspace.write("provider.tf", &text);
        workspace
    }
}

/// The time in so many days, to the second.
///
/// # Panics
/// Where there is no program `date`.
pub fn in_days(days: u32) -> String {
    let output = Command::new("date")
        .args(["-u", "-d", &format!("+{days} days"), "+%Y-%m-%dT%H:%M:%SZ"])
        .output()
        .expect("date runs");
    String::from_utf8_lossy(&output.stdout).trim().to_owned()
}
