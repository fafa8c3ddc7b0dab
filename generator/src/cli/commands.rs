//! Lists the subcommands of `gen` for clap.

use super::arguments::{CompletionArguments, ModelArguments, ProviderArguments};
use clap::{Parser, Subcommand};

const TOUR: &str = "\
Examples:
  gen init --spec openapi.yaml   # draft mapping.yaml, and remember the document
  gen review                     # compare each resource with the document
  gen test                       # test each resource on a mock, or with --live URL
  gen guide                      # learn to correct the mapping
  gen explain pet                # see why, and what to write to change it
  gen coverage                   # see what is used and what is not
  gen install                    # use the provider with Terraform, without Rust
  gen report                     # see in a browser whether it is ready for a release
  gen package --version 1.0.0    # write a release for a registry or a mirror
  gen provider                   # write the crate
  gen diff --spec new.yaml       # see what a new document would change";

/// Turns an OpenAPI document into a complete Terraform provider.
#[derive(Debug, Parser)]
#[command(name = "gen", version, arg_required_else_help = true, after_help = TOUR)]
pub struct Arguments {
    #[command(subcommand)]
    pub command: Command,
}

#[derive(Debug, Subcommand)]
pub enum Command {
    /// Write, compare or print a provider crate
    Provider(ProviderArguments),
    /// Serve the provider to Terraform without compiling it
    Preview(super::preview::Arguments),
    /// Write import blocks and configuration for the objects on a server
    Import(super::import::Arguments),
    /// Draft a mapping, or convert another generator's configuration
    Init(super::init::Arguments),
    /// Show why a resource or an attribute is as it is and how to change it, or what a mapping key, a diagnostic code or a question's id means
    Explain(super::explain::Arguments),
    /// Serve a stateful mock of the API, from the document and the mapping
    Mock(super::mock::Arguments),
    /// Report which operations are used, ignored and unused
    Coverage(super::coverage::Arguments),
    /// Compare two generations of a provider and report breaking changes
    Diff(super::diff::DiffArguments),
    /// Run the lifecycle of every resource against a mock of the API or a real server, without compiling
    Test(super::test::Arguments),
    /// Print what the provider would be: every resource, attribute and decision
    Model(ModelArguments),
    /// Print the JSON Schema of the mapping file, for editors
    #[command(after_help = "Example:\n  gen schema > mapping.schema.json")]
    Schema,
    /// Print or write the man pages
    Man(super::manual::Arguments),
    /// Print the script that completes `gen` in a shell
    Completions(CompletionArguments),
    /// Install the provider for `terraform init`, without Rust
    Install(super::install::Arguments),
    /// Write a release for registries and mirrors, without Rust
    Package(super::package::Arguments),
    /// Remove the packages of a provider that `gen install` wrote
    Uninstall(super::install::uninstall::Arguments),
    /// Print a short guide to writing a mapping, or to reviewing a draft
    Guide(super::guide::Arguments),
    /// Show what each resource will do, beside what the document says
    Review(super::review::Arguments),
    /// Write one HTML page that shows whether the provider is ready for a release, with all sheets
    Report(super::html_report::Arguments),
    /// Merge a line into the mapping or the overrides, and show what changes
    Set(super::set::Arguments),
    /// Write the instructions with which a coding assistant reviews a draft
    Skill(super::skill::Arguments),
}
