//! `gen install`: its time, and a plan of the installed provider beside one of the compiled crate.

use crate::process::{measure as run, medians, report};
use crate::share::{Share, StandIn};
use crate::takeover::server::output;
use anyhow::{Context, Result};
use serde_json::Value as Json;
use std::io::{BufRead as _, BufReader};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};

const RUNS: usize = 5;

struct Case {
    name: &'static str,
    /// From the root of the checkout.
    document: &'static str,
    resource: &'static str,
    body: &'static str,
}

impl Case {
    fn document(&self, root: &Path) -> Result<PathBuf> {
        match self.document.strip_prefix("$CORPUS/specs/") {
            Some(file) => Ok(crate::corpus::specs()?.join(file)),
            None => Ok(root.join(self.document)),
        }
    }
}

const CASES: [Case; 2] = [
    Case {
        name: "prefect",
        document: "specs/prefect/openapi.yaml",
        resource: "concurrency_limit",
        body: "name = \"c${count.index}\"\nlimit = 2",
    },
    Case {
        name: "kubernetes",
        document: "$CORPUS/specs/kubernetes-swagger2/swagger.json",
        resource: "config_map",
        body: "namespace = \"default\"\nmetadata = { name = \"c${count.index}\" }\ndata = { a = \"1\" }",
    },
];

pub fn measure(root: &Path) -> Result<()> {
    if crate::workspace::without_terraform("install") {
        return Ok(());
    }
    let generator = published(root)?;
    let scratch = tempfile::tempdir()?;
    let github = crate::corpus::specs()?.join("github/api.github.com.json");
    let [program, github] = [&generator, &github].map(|path| path.to_string_lossy());
    let install = |round: usize| {
        let (mirror, project) = ("mirror", scratch.path().join(round.to_string()));
        std::fs::create_dir(&project)?;
        run(
            1,
            &project,
            &[],
            &[&program, "install", "--spec", &github, "--mirror", mirror],
        )
    };
    let costs = (0..RUNS).map(install).collect::<Result<Vec<_>>>()?;
    report(
        "gen install of GitHub's document (aim 3 s)",
        medians(&costs),
    );
    CASES
        .iter()
        .try_for_each(|case| compare(root, &generator, case))
}

/// `gen` for the target of its archive and its wheel, which is static on Linux.
fn published(root: &Path) -> Result<PathBuf> {
    let target = output(Command::new(root.join("scripts/target")).current_dir(root))?;
    let mut cargo = Command::new("cargo");
    cargo.args([
        "build",
        "--release",
        "--package",
        "generator",
        "--bin",
        "gen",
    ]);
    cargo.args(["--message-format", "json", "--target", target.trim()]);
    let messages = output(cargo.current_dir(root))?;
    let mut messages = messages
        .lines()
        .filter_map(|line| serde_json::from_str::<Json>(line).ok());
    let path = messages.find_map(|one| one["executable"].as_str().map(PathBuf::from));
    path.context("no executable")
}

/// That of the package in the JSON output of `gen install`.
pub fn executable(installed: &Json, name: &str) -> Result<PathBuf> {
    let text = |key: &str| installed[key].as_str().context("no package");
    let file = format!("terraform-provider-{name}_v{}", text("version")?);
    Ok(Path::new(text("package")?).join(file))
}

fn compare(root: &Path, generator: &Path, case: &Case) -> Result<()> {
    let scratch = tempfile::tempdir()?;
    let document = case.document(root)?;
    let command = |words: &[&str]| {
        let mut command = Command::new(generator);
        command.args(words).args(["--name", case.name, "--spec"]);
        command.arg(&document).current_dir(scratch.path());
        command
    };
    let compiled = compile(root, case.name, command(&["provider", "--no-lock"]))?;
    let installed = output(&mut command(&[
        "install", "--mirror", ".", "--format", "json",
    ]))?;
    let installed: Json = serde_json::from_str(&installed)?;
    let installed = executable(&installed, case.name)?;
    let mock = Mock::start(command(&["mock", "--lenient"]))?;
    let Case {
        name,
        resource,
        body,
        ..
    } = case;
    let configuration = format!(
        "terraform {{\nrequired_providers {{\n{name} = {{ source = \"acme/{name}\" }}\n}}\n}}\n\
         provider \"{name}\" {{\nendpoint = \"{}\"\n}}\nresource \"{name}_{resource}\" \"it\" {{\ncount = 100\n{body}\n}}\n",
        mock.url
    );
    std::fs::write(scratch.path().join("main.tf"), configuration)?;
    let terraform =
        |provider: &Path, times, arguments| share(scratch.path(), name, provider, times, arguments);
    terraform(&installed, 1, &["terraform", "apply", "-auto-approve"])?;
    let plan = |provider| terraform(provider, RUNS, &["terraform", "plan", "-detailed-exitcode"]);
    let (compiled, installed) = (plan(&compiled)?, plan(&installed)?);
    println!(
        "{name}, no-op plan of 100 objects: compiled {:.3} s cpu, {:.1} MB; installed {:.3} s ({:.2}, aim 1.5), \
         {:.1} MB ({:.2}, aim 2)",
        compiled.provider / RUNS as f64,
        compiled.memory,
        installed.provider / RUNS as f64,
        installed.provider / compiled.provider,
        installed.memory,
        installed.memory / compiled.memory,
    );
    Ok(())
}

fn compile(root: &Path, name: &str, mut generate: Command) -> Result<PathBuf> {
    let target = crate::build::target(root);
    let folder = target.join("install").join(name);
    output(
        generate
            .arg("--sdk")
            .arg(root.join("sdk"))
            .arg("--out")
            .arg(&folder),
    )?;
    crate::build::standalone(root, &folder, name)
}

/// What `provider` uses in `times` runs of Terraform in `folder`.
fn share(
    folder: &Path,
    name: &str,
    provider: &Path,
    times: usize,
    command: &[&str],
) -> Result<Share> {
    let scratch = tempfile::tempdir()?;
    let stand_in = StandIn::new(provider, scratch.path())?;
    let file = scratch.path().join("terraform.rc");
    let overrides = format!(
        "dev_overrides {{ \"acme/{name}\" = {:?} }}",
        stand_in.folder()
    );
    std::fs::write(
        &file,
        format!("provider_installation {{\n{overrides}\n}}\n"),
    )?;
    let (file, own) = (file.to_string_lossy(), stand_in.environment());
    let mut environment = vec![("TF_CLI_CONFIG_FILE", &*file), ("CHECKPOINT_DISABLE", "1")];
    environment.extend(own.iter().map(|(name, value)| (*name, value.as_str())));
    run(times, folder, &environment, command)?;
    stand_in.taken()
}

/// `gen mock`, which stops when dropped.
struct Mock {
    child: Child,
    url: String,
}

impl Mock {
    fn start(mut command: Command) -> Result<Self> {
        let mut child = command
            .stdout(Stdio::piped())
            .stderr(Stdio::null())
            .spawn()?;
        let mut lines = BufReader::new(child.stdout.take().context("no pipe")?).lines();
        let first = lines.next().context("the mock has ended")??;
        std::thread::spawn(move || lines.for_each(drop));
        let url = first.split(' ').find(|word| word.starts_with("http://"));
        let url = url.context("the mock printed no URL")?.to_owned();
        Ok(Self { child, url })
    }
}

impl Drop for Mock {
    fn drop(&mut self) {
        let _ = self.child.kill().and_then(|()| self.child.wait());
    }
}
