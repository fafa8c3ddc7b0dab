//! Prints the result of `gen install`: warnings, the installed version, and the next steps.

use super::address::Address;
use super::mirror::{Installed, Mirror};
use super::required_providers::Entry;
use super::{Arguments, home, local_name};
use crate::cli::arguments::Format;
use crate::cli::runtime::LocalRuntime;
use crate::cli::{overview, regenerate, report};
use crate::evolve::Change;
use crate::model::Provider;
use std::path::Path;

/// Terraform and OpenTofu search this folder of the root module without configuration.
const IN_MODULE: &str = "terraform.d/plugins";

const MOST_NAMES: usize = 10;

pub struct Announcement<'a> {
    pub arguments: &'a Arguments,
    pub model: &'a Provider,
    pub address: &'a Address,
    pub mirror: &'a Mirror,
    pub installed: &'a Installed,
    pub changes: &'a [Change],
    pub lock: &'a Path,
    pub is_lock_written: bool,
    pub former_lock: Option<&'a Path>,
    /// Why no lock could be written.
    pub obstacle: Option<&'a std::io::Error>,
    /// Whether the project had no earlier install.
    pub is_first: bool,
}

impl Announcement<'_> {
    pub fn print(&self) {
        let (installed, block) = (self.installed, self.block());
        if self.arguments.input.format == Format::Json {
            return report::json(&serde_json::json!({
                "source": self.address.to_string(),
                "version": installed.version.to_string(),
                "mirror": self.mirror.root().to_string_lossy(),
                "package": installed.folder.to_string_lossy(),
                "written": installed.is_written,
                "changes": self.changes,
                "required_providers": block,
                "lock": self.lock.to_string_lossy(),
                "warnings": self.warnings(),
            }));
        }
        if installed.is_written
            && let Some(note) = LocalRuntime::get().note()
        {
            report::message("note", &note, Format::Text);
        }
        let warnings = self
            .warnings()
            .into_iter()
            .map(|text| format!("warning: {text}\n"));
        let text = String::from_iter(warnings) + &self.result() + &self.next_steps();
        report::err(&format!("{}\n", crate::diagnostic::harmless(&text)));
        if self.arguments.out.is_none() {
            report::out(&block);
        }
    }

    /// The `terraform` block to copy. Nothing updates a copied block, so it admits later versions.
    fn block(&self) -> String {
        let operator = if self.installed.is_newest { ">= " } else { "" };
        let constraint = format!("{operator}{}", self.installed.version);
        Entry {
            name: local_name(self.model),
            address: self.address,
            constraint,
        }
        .block()
    }

    fn warnings(&self) -> Vec<String> {
        let (address, installed, is_in_home) =
            (self.address, self.installed, self.mirror.is_in_home);
        let is_dynamic = cfg!(all(target_os = "linux", not(target_feature = "crt-static")));
        let warnings = [
            self.obstacle.map(|error| {
                format!(
                    "`{}` cannot be written: {error}. The mirror has the only history of this provider, so keep it, or \
                    run `gen install` once where the project is writable and commit the lock",
                    self.lock.display()
                )
            }),
            (is_in_home && !address.is_placeholder()).then(|| {
                format!(
                    "this install hides the registry's releases of `{address}` from all your projects. \
                    `gen uninstall {address}` undoes it, and `--mirror {IN_MODULE}` installs for one project"
                )
            }),
            (is_in_home && self.is_first && installed.has_predecessor).then(|| {
                format!(
                    "the home folder has other versions of `{address}`, and this project has no lock. If its state was \
                    written by one of them, install again with `--lock` and the folder of that package"
                )
            }),
            (!is_in_home && !installed.is_newest).then(|| {
                "the mirror has a later version. If that has written the state, restore its lock, and undo only the \
                changes of the document and the mapping"
                    .to_owned()
            }),
            (is_dynamic && !is_in_home).then(|| {
                "this `gen` is linked dynamically, so the package needs glibc and does not run on Alpine. The `gen` of the \
                archive and the wheel is static"
                    .to_owned()
            }),
            (self.model.extensions.beside.is_some() && address.is_placeholder()).then(|| {
                format!(
                    "existing states name the old provider's address, not `{address}`. Set `provider.registry` in the \
                    mapping to that address, or run `terraform state replace-provider OLD {address}`"
                )
            }),
            installed.is_of_other_build.then(|| {
                "another build of this release of `gen` wrote the package, which stays because a lock file may have its \
                checksum. Delete its folder to replace it"
                    .to_owned()
            }),
        ];
        warnings.into_iter().flatten().collect()
    }

    fn result(&self) -> String {
        let mut text = report::short_summary(self.model, &self.arguments.input);
        if !self.changes.is_empty() {
            text += &format!(
                "since the previous version: {}\n",
                regenerate::tally(self.changes)
            );
            text += &self.new_resources();
        }
        let state = match self.installed.is_written {
            true => "is installed",
            false => "is already installed",
        };
        let (version, folder) = (self.installed.version, self.installed.folder.display());
        text + &format!("{} {version} {state} in {folder}\n", self.address)
    }

    /// Inference may add one that the mapping does not name, and that nobody has reviewed.
    fn new_resources(&self) -> String {
        let new = self.changes.iter().filter(|change| change.adds_resource());
        let names: Vec<&str> = new.map(|change| change.name.as_str()).collect();
        if names.is_empty() {
            return String::new();
        }
        format!("  new: {}\n", overview::first_of(&names, MOST_NAMES))
    }

    fn next_steps(&self) -> String {
        let mut text = String::new();
        if self.is_lock_written {
            text += &format!(
                "Commit `{}`, which keeps schemas and state upgrades.\n",
                self.lock.display()
            );
        }
        if let Some(former) = self.former_lock {
            text += &format!(
                "It replaces `{}`, the lock of the former source address.\n",
                former.display()
            );
        }
        let is_new = self.is_lock_written && !self.is_first
            || self.installed.has_predecessor && !self.arguments.locked;
        let init = if is_new {
            "terraform init -upgrade"
        } else {
            "terraform init"
        };
        text += &match self.arguments.out {
            Some(_) => format!("Next, run `{init}`.\n"),
            None => format!("Put the `terraform` block into a .tf file, and run `{init}`.\n"),
        };
        let root = self.mirror.root();
        if !self.mirror.is_in_home && !root.ends_with(IN_MODULE) || home::has_explicit_mirrors() {
            text += &format!(
                "Pass it `-plugin-dir={}`, unless the CLI configuration (~/.terraformrc, OpenTofu's tofurc, or the file in \
                TF_CLI_CONFIG_FILE) has this:\n\n",
                root.display()
            );
            text += &self.mirror.configuration(self.address);
        }
        text
    }
}
