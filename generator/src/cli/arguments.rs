//! Defines the input options that most commands of `gen` share, and the options of `provider`, `model` and `completions`.

use clap::builder::{PossibleValuesParser, TypedValueParser};
use clap::{Args, ValueEnum};
use std::path::PathBuf;

/// The options that do not apply when a model is given.
pub const OF_DOCUMENTS: [&str; 8] = [
    "update",
    "spec",
    "overlay",
    "mapping",
    "name",
    "beside",
    "ref_root",
    "allow_remote",
];

#[derive(Debug, Args)]
pub struct InputArguments {
    /// The OpenAPI document, 2.0 to 3.2, YAML or JSON, or `-` for standard input; several make one provider [default: the project's, which `gen init` remembers]
    #[arg(long, value_name = "FILE")]
    pub spec: Vec<PathBuf>,

    /// An OpenAPI Overlay to apply first; several are applied in their order
    #[arg(long, value_name = "FILE")]
    pub overlay: Vec<PathBuf>,

    /// The mapping [default: the project's; with `--spec`, `<stem>.mapping.yaml` or `mapping.yaml` beside the document]
    #[arg(long, value_name = "FILE")]
    pub mapping: Option<PathBuf>,

    /// The provider's name, the prefix of all its types
    #[arg(long, value_parser = legal_name)]
    pub name: Option<String>,

    /// The executable of an old provider, which keeps its types until the mapping takes them over; `gen` runs it [default: `provider.beside` of the mapping]
    #[arg(long, value_name = "EXECUTABLE")]
    pub beside: Option<PathBuf>,

    /// A generated crate, or the lock file of `gen install`, whose decisions are kept; `gen test` runs a crate's hooks [default: the project's; see `gen explain projects`]
    #[arg(long, value_name = "PATH", value_parser = lock_path)]
    pub lock: Option<PathBuf>,

    /// Ignore the project's lock, and take the provider that the document and the mapping alone give
    #[arg(long, conflicts_with = "lock")]
    pub no_lock: bool,

    /// Take the breaking changes that the lock holds back, for one type or for all; may be repeated
    #[arg(long, value_name = "TYPE", num_args = 0..=1, default_missing_value = "")]
    pub update: Vec<String>,

    /// The folder that `$ref` must not leave [default: the document's folder]
    #[arg(long, value_name = "FOLDER")]
    pub ref_root: Option<PathBuf>,

    /// Fetch documents and `$ref`s that are `https` addresses [default: nothing is fetched]
    #[arg(long)]
    pub allow_remote: bool,

    /// Exit with 1 when there are warnings or anything of the document is left out
    #[arg(long)]
    pub strict: bool,

    /// Print all messages, and list everything that is left out
    #[arg(long, short)]
    pub verbose: bool,

    /// How to print messages and results
    #[arg(long, default_value = "text", value_parser = formats(&["text", "json"]))]
    pub format: Format,

    /// The project that has supplied the inputs, if the command line names no document.
    #[arg(skip)]
    pub(super) project: Option<super::project::Project>,

    #[arg(skip)]
    pub(super) found_lock: super::project::Found,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub enum Format {
    Text,
    Json,
    Markdown,
    Html,
}

/// The formats that a command offers.
pub fn formats(names: &[&'static str]) -> impl TypedValueParser<Value = Format> + use<> {
    PossibleValuesParser::new(names.iter().copied()).try_map(|name| Format::from_str(&name, false))
}

impl InputArguments {
    /// Whether there is a document or a mapping to read.
    pub(super) fn has_files(&self) -> bool {
        !self.spec.is_empty() || self.mapping.is_some()
    }

    /// The options that name the same input, for a command line in a message.
    pub fn spelled(&self) -> Vec<String> {
        let options = [
            ("spec", &self.spec[..]),
            ("overlay", &self.overlay),
            ("mapping", self.mapping.as_slice()),
            ("ref-root", self.ref_root.as_slice()),
        ];
        let words = options.into_iter().flat_map(|(option, paths)| {
            paths
                .iter()
                .map(move |path| match path.display().to_string() {
                    // An address may hold credentials.
                    text if text.contains("://") => format!("--{option} ADDRESS"),
                    text if text.contains(' ') => format!("--{option} '{text}'"),
                    text => format!("--{option} {text}"),
                })
        });
        words
            .chain(self.allow_remote.then(|| "--allow-remote".to_owned()))
            .collect()
    }
}

/// A folder with a `model.yaml`, or a file with a model. A `model.yaml` stands for its folder, which may have hooks.
fn lock_path(text: &str) -> Result<PathBuf, String> {
    let path = PathBuf::from(text);
    if path.join("model.yaml").is_file() {
        return Ok(path);
    }
    if path.is_dir() {
        return Err("this folder has no model.yaml".to_owned());
    }
    if !path.is_file() {
        return Err("there is no such file or folder".to_owned());
    }
    if path.ends_with("model.yaml") {
        return Ok(match path.parent() {
            Some(folder) if !folder.is_empty() => folder.to_owned(),
            _ => ".".into(),
        });
    }
    if super::install::is_lock(&path) {
        super::install::check_lock(&path).map_err(|problem| problem.to_string())?;
    } else if crate::source::top_level_value(&path, "registry").is_none() {
        return Err("expected a crate, or the NAME.lock.yaml that `gen install` wrote".to_owned());
    }
    Ok(path)
}

const EXAMPLES: &str = "\
Examples:
  gen provider
  gen provider --spec openapi.json --mapping mapping.yaml --out terraform-provider-acme
  gen provider --check
  gen provider --model terraform-provider-acme/model.yaml --out terraform-provider-acme

Exit codes: 0 done, 1 the input has errors, 2 usage, 3 `--check` found differences";

#[derive(Debug, Args)]
#[command(after_help = EXAMPLES)]
#[command(mut_arg("lock", |lock| lock.help("A generated crate, or the lock file of `gen install`, whose decisions are kept [default: the crate of `--out`, or else the project's lock]")))]
#[command(mut_arg("no_lock", |flag| flag.help("Start from the document alone, for a provider that nobody uses yet; warns of what that breaks, and keeps a copy of the lock")))]
pub struct ProviderArguments {
    #[command(flatten)]
    pub input: InputArguments,

    /// Generate from a `model.yaml` instead of a document
    #[arg(long, value_name = "FILE", conflicts_with_all = OF_DOCUMENTS)]
    pub model: Option<PathBuf>,

    /// Regenerate whenever the document or the mapping is saved
    #[arg(long, conflicts_with_all = ["check", "print", "model"])]
    pub watch: bool,

    /// The folder of the crate [default: without `--spec` the project's crate, else generated/terraform-provider-<name>]
    #[arg(long, value_name = "FOLDER")]
    pub out: Option<PathBuf>,

    /// Where the crate finds the SDK: `vendored`, `workspace`, a folder, a version or a git `URL#REVISION`;
    /// `auto` keeps the crate's choice, or else takes a workspace that has the SDK, or else the git commit of a released `gen`, or else vendors it
    #[arg(long, default_value = "auto")]
    pub sdk: String,

    /// Write nothing; exit with 3 when a file would change
    #[arg(long, conflicts_with = "print")]
    pub check: bool,

    /// Write nothing; print all files
    #[arg(long)]
    pub print: bool,

    #[command(flatten)]
    pub proofs: super::proofs::ProofArguments,
}

#[derive(Debug, Args)]
#[command(after_help = "Example:\n  gen model > model.yaml")]
pub struct ModelArguments {
    #[command(flatten)]
    pub input: InputArguments,
}

#[derive(Debug, Args)]
#[command(
    after_help = "Example:\n  gen completions bash > ~/.local/share/bash-completion/completions/gen"
)]
pub struct CompletionArguments {
    /// The shell
    #[arg(value_enum)]
    pub shell: clap_complete::Shell,
}

fn legal_name(text: &str) -> Result<String, String> {
    // Existing crates may have underscores; new ones are refused later.
    match crate::naming::is_provider_name(text) || crate::naming::is_legal(text) {
        true => Ok(text.to_owned()),
        false => Err(format!("expected {}", crate::naming::PROVIDER_NAME)),
    }
}
