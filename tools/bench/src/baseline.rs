//! This build beside another one, whose programs are in the folder `BASELINE`. Runs of the two alternate.

use crate::api::Api;
use crate::process::{Cost, measure as run, medians};
use crate::workspace::{OBJECTS, Workspace};
use anyhow::Result;
use std::path::{Path, PathBuf};

const DOCUMENTS: [&str; 4] = ["cloudflare", "github", "kubernetes-swagger2", "stripe"];
const PROVIDER: &str = "terraform-provider-powerdns";
const RUNS: usize = 5;
const STEPS: [(&str, &[&str]); 3] = [
    ("create", &["terraform", "apply", "-auto-approve"]),
    ("refresh", &["terraform", "plan", "-detailed-exitcode"]),
    ("destroy", &["terraform", "destroy", "-auto-approve"]),
];

pub fn folder() -> Option<PathBuf> {
    std::env::var_os("BASELINE").map(PathBuf::from)
}

/// `gen provider` into a new folder, and again with the lock that it wrote.
pub fn generation(root: &Path, baseline: &Path) -> Result<()> {
    let documents = crate::corpus::documents()?;
    let programs = [baseline.join("gen"), crate::build::generator(root)?];
    // Nothing is deleted between runs: ext4 is slow to reuse inodes that were just freed.
    let scratch = tempfile::tempdir()?;
    println!("| Document | Baseline | This build | Ratios | With the lock | Ratio |");
    println!("| --- | ---: | ---: | ---: | ---: | ---: |");
    for (api, document) in documents
        .iter()
        .filter(|(api, _)| DOCUMENTS.contains(&api.as_str()))
    {
        let mut costs: [Vec<Cost>; 3] = Default::default();
        for round in 0..RUNS {
            for (costs, program) in costs.iter_mut().zip([0, 1, 1]) {
                let out = scratch.path().join(format!("{api}-{round}-{program}"));
                let [program, document, out] =
                    [&programs[program], document, &out].map(|path| path.to_string_lossy());
                let command = [
                    &*program, "provider", "--spec", &document, "--sdk", "0.1", "--out", &out,
                ];
                costs.push(run(1, root, &[], &command)?);
            }
        }
        let [old, new, locked] = costs.map(|costs| medians(&costs));
        let cell = |cost: Cost| format!("{:.2} s, {:.0} MB", cost.wall, cost.memory);
        println!(
            "| {api} | {} | {} | {:.2}, {:.2} | {} | {:.2} |",
            cell(old),
            cell(new),
            new.wall / old.wall,
            new.memory / old.memory,
            cell(locked),
            locked.wall / new.wall
        );
    }
    Ok(())
}

/// The provider's processor time and requests in each step.
pub fn lifecycle(root: &Path, baseline: &Path) -> Result<()> {
    let built = crate::build::provider(root, PROVIDER)?;
    let providers = [
        (Workspace::new(&baseline.join(PROVIDER))?, Api::start()?),
        (Workspace::new(&built)?, Api::start()?),
    ];
    println!("| Step of {OBJECTS} objects | Baseline | This build | Ratio |");
    println!("| --- | ---: | ---: | ---: |");
    for (step, command) in STEPS {
        let measure = |(workspace, api): &(Workspace, Api)| -> Result<(f64, usize)> {
            let share = workspace.run(&api.endpoint(), command)?;
            Ok((share.provider, api.requests()))
        };
        let (old, new) = (measure(&providers[0])?, measure(&providers[1])?);
        let cell = |(cpu, requests): (f64, usize)| format!("{cpu:.3} s, {requests} requests");
        println!(
            "| {} | {} | {} | {:.2} |",
            step,
            cell(old),
            cell(new),
            new.0 / old.0
        );
    }
    Ok(())
}

/// Cold release builds, beside those of the checkout `baseline`.
pub fn build(root: &Path, baseline: &Path) -> Result<()> {
    println!("| Package | Baseline | This build | Ratio of processor time |");
    println!("| --- | ---: | ---: | ---: |");
    for (package, program) in [(PROVIDER, PROVIDER), ("generator", "gen")] {
        let measure = |checkout: &Path| -> Result<(f64, String)> {
            let target = tempfile::tempdir()?;
            let folder = target.path().to_string_lossy();
            let environment = [("CARGO_TARGET_DIR", &*folder), ("CARGO_INCREMENTAL", "0")];
            let command = ["cargo", "build", "--release", "--package", package];
            let Cost { cpu, wall, .. } = run(1, checkout, &environment, &command)?;
            let binary = target.path().join("release").join(program);
            let size = binary.metadata()?.len() as f64 / 1e6;
            Ok((cpu, format!("{cpu:.0} s cpu, {wall:.0} s, {size:.1} MB")))
        };
        let (old, new) = (measure(baseline)?, measure(root)?);
        println!(
            "| {package} | {} | {} | {:.2} |",
            old.1,
            new.1,
            new.0 / old.0
        );
    }
    Ok(())
}
