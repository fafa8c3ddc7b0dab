//! A plan without changes, by an official provider and by the one drafted from its schema, on the same server.

pub mod server;

use self::server::{Server, output};
use crate::process::measure as run;
use crate::share::StandIn;
use anyhow::{Context, Result, ensure};
use serde_json::{Value as Json, json};
use std::path::{Path, PathBuf};
use std::process::Command;

const COUNTS: [usize; 2] = [100, 1000];
const TIMES: usize = 3;
const PLAN: [&str; 3] = ["terraform", "plan", "-detailed-exitcode"];

struct Case {
    name: &'static str,
    /// The resource that is planned, without the provider's prefix, and its arguments.
    resource: &'static str,
    body: &'static str,
    /// Its list, if that has whole objects.
    list: Option<&'static str>,
}

const CASES: [Case; 2] = [
    Case {
        name: "vault",
        resource: "policy",
        body: "name = \"p${count.index}\"\npolicy = \"# a\"",
        list: None,
    },
    Case {
        name: "kubernetes",
        resource: "config_map_v1",
        body: "metadata {\nname = \"c${count.index}\"\nnamespace = \"default\"\n}\ndata = { a = \"1\" }",
        list: Some("GET /api/v1/namespaces/{namespace}/configmaps"),
    },
];

pub fn measure(root: &Path) -> Result<()> {
    CASES.iter().try_for_each(|case| compare(root, case))
}

fn compare(root: &Path, case: &Case) -> Result<()> {
    let suite = std::fs::read(root.join(format!("tests/it/upgrades/takeover/{}.yaml", case.name)))?;
    let suite: Json = serde_yaml::from_slice(&suite)?;
    let text = |key: &str| {
        suite[key]
            .as_str()
            .context("the suite of the takeover test has changed")
    };
    let server = Server::start(root, case.name)?;
    let official = Contender::new(
        case,
        &server.official(root, text("version")?)?,
        server.fill(text("official")?),
    )?;
    official.configure(0)?;
    let mut mapping = draft(root, &official, &server)?;
    merge(&mut mapping, &suite["edits"]);
    let mut one = mapping.clone();
    let resources = one["resources"]
        .as_object_mut()
        .context("the draft has no resources")?;
    let all = format!("generated, {} resources", resources.len());
    resources.retain(|name, _| name == case.resource);
    one["data_sources"] = json!({});
    let mut mappings = vec![("generated, 1 resource", one), (&all, mapping.clone())];
    if let Some(list) = case.list {
        let edits = json!({"list": list, "refresh": "list"});
        merge(&mut mapping["resources"][case.resource], &edits);
        mappings.push(("the same, refresh: list", mapping));
    }
    let mut generated = Vec::new();
    for (label, mapping) in &mappings {
        let binary = build(
            root,
            case.name,
            &official.folder().join("document.json"),
            mapping,
        )?;
        generated.push((
            label,
            Contender::new(case, &binary, server.fill(text("generated")?))?,
        ));
    }
    for count in COUNTS {
        official.configure(count)?;
        official.terraform(&["apply", "-auto-approve"])?;
        let theirs = official.plan(&server)?;
        theirs.report(case.name, count, "official", &theirs);
        for (label, contender) in &generated {
            contender.configure(count)?;
            let [from, to] =
                [&official, contender].map(|one| one.folder().join("terraform.tfstate"));
            std::fs::copy(from, to)?;
            contender.terraform(&["apply", "-auto-approve", "-refresh-only"])?;
            contender
                .plan(&server)?
                .report(case.name, count, label, &theirs);
        }
    }
    Ok(())
}

fn draft(root: &Path, official: &Contender<'_>, server: &Server) -> Result<Json> {
    let [schema, document] =
        ["schema.json", "document.json"].map(|name| official.folder().join(name));
    std::fs::write(
        &schema,
        official.terraform(&["providers", "schema", "-json"])?,
    )?;
    std::fs::write(&document, server.document()?)?;
    let mut init = Command::new(crate::build::generator(root)?);
    init.args(["init", "--print", "--spec"])
        .arg(document)
        .arg("--from")
        .arg(schema);
    Ok(serde_yaml::from_str(&output(&mut init)?)?)
}

fn merge(base: &mut Json, edits: &Json) {
    match edits.as_object() {
        Some(members) => members
            .iter()
            .for_each(|(key, value)| merge(&mut base[key], value)),
        None => base.clone_from(edits),
    }
}

/// Generates and compiles a provider.
fn build(root: &Path, name: &str, document: &Path, mapping: &Json) -> Result<PathBuf> {
    let (target, file) = (
        crate::build::target(root),
        document.with_file_name("mapping.json"),
    );
    let folder = target.join("takeover");
    let mut mapping = mapping.clone();
    merge(
        &mut mapping,
        &json!({"generate": {"docs": false, "tests": "none"}}),
    );
    std::fs::write(&file, mapping.to_string())?;
    let mut generate = Command::new(crate::build::generator(root)?);
    generate
        .args(["provider", "--no-lock", "--sdk"])
        .arg(root.join("sdk"));
    generate
        .arg("--spec")
        .arg(document)
        .arg("--mapping")
        .arg(file);
    output(generate.arg("--out").arg(folder.join(name)))?;
    crate::build::standalone(root, &folder.join(name), name)
}

/// A provider with a workspace of its own. Both have the official address, so that they can read the same state.
struct Contender<'a> {
    case: &'a Case,
    scratch: tempfile::TempDir,
    stand_in: StandIn,
    provider_block: String,
}

/// What the provider's processes use for one plan.
struct Figures {
    cpu: f64,
    memory: f64,
    requests: usize,
}

impl<'a> Contender<'a> {
    fn new(case: &'a Case, binary: &Path, provider_block: String) -> Result<Self> {
        let scratch = tempfile::tempdir()?;
        let copy = scratch
            .path()
            .join(format!("terraform-provider-{}", case.name));
        std::fs::copy(binary, &copy)?;
        let stand_in = StandIn::new(&copy, scratch.path())?;
        let (name, folder) = (case.name, stand_in.folder());
        let overrides = format!(
            "provider_installation {{\ndev_overrides {{ \"hashicorp/{name}\" = {folder:?} }}\n}}\n"
        );
        std::fs::write(scratch.path().join("terraform.rc"), overrides)?;
        Ok(Self {
            case,
            scratch,
            stand_in,
            provider_block,
        })
    }

    fn folder(&self) -> &Path {
        self.scratch.path()
    }

    fn configure(&self, count: usize) -> Result<()> {
        let (
            Case {
                name,
                resource,
                body,
                ..
            },
            provider,
        ) = (self.case, &self.provider_block);
        let text = format!(
            "provider \"{name}\" {{\n{provider}}}\nresource \"{name}_{resource}\" \"it\" {{\ncount = {count}\n{body}\n}}\n"
        );
        Ok(std::fs::write(self.folder().join("main.tf"), text)?)
    }

    fn environment(&self) -> Vec<(&'static str, String)> {
        let file = self
            .folder()
            .join("terraform.rc")
            .to_string_lossy()
            .into_owned();
        let own = [
            ("TF_CLI_CONFIG_FILE", file),
            ("CHECKPOINT_DISABLE", "1".to_owned()),
        ];
        own.into_iter().chain(self.stand_in.environment()).collect()
    }

    fn terraform(&self, arguments: &[&str]) -> Result<String> {
        output(
            Command::new("terraform")
                .args(arguments)
                .envs(self.environment())
                .current_dir(self.folder()),
        )
    }

    /// Fails if a plan has changes.
    fn plan(&self, server: &Server) -> Result<Figures> {
        let environment = self.environment();
        let environment: Vec<_> = environment
            .iter()
            .map(|(name, value)| (*name, value.as_str()))
            .collect();
        self.stand_in.taken()?;
        let before = server.requests()?;
        run(TIMES, self.folder(), &environment, &PLAN)?;
        let share = self.stand_in.taken()?;
        ensure!(share.starts >= TIMES, "the provider's use was not recorded");
        Ok(Figures {
            cpu: share.provider / TIMES as f64,
            memory: share.memory,
            requests: (server.requests()? - before) / TIMES,
        })
    }
}

impl Figures {
    fn report(&self, name: &str, count: usize, label: &str, official: &Self) {
        println!(
            "{name:<10} {count:>4} objects, {label:<24} {:>6.2} s cpu ({:.2}) {:>6.1} MB ({:.2}) {:>5} requests ({:.3})",
            self.cpu,
            self.cpu / official.cpu,
            self.memory,
            self.memory / official.memory,
            self.requests,
            self.requests as f64 / official.requests as f64,
        );
    }
}
