//! The `model.yaml` of a package: a line with a checksum, and the model.

use gen_model::model::{FORMAT_KEY, FORMAT_VERSION, Provider};
use gen_model::source::{from_yaml, top_level_value};
use std::fs::File;
use std::io::{self, BufRead as _, BufReader};
use std::path::Path;
use tfsdk::Diagnostics;

pub const MODEL: &str = "model.yaml";

/// The first line, up to the CRC-32 of the other lines. A truncated model would still be valid YAML.
const HEADER: &str = "# Written by `gen install`. Do not edit. CRC-32: ";

const REINSTALL: &str = "Restore the package from a copy, or delete the folder `.terraform` and run `terraform init`. If \
    `gen install` wrote it, run that again, follow its advice, and run `terraform init -upgrade`.";

/// The file's text, for a model that is printed as `yaml`.
pub fn text(yaml: &str) -> String {
    format!("{HEADER}{:08x}\n{yaml}", crc32fast::hash(yaml.as_bytes()))
}

/// Whether the model in `folder` is as it was written.
///
/// # Errors
/// The file cannot be read.
pub fn is_intact(folder: &Path) -> io::Result<bool> {
    let mut file = BufReader::with_capacity(1 << 16, File::open(folder.join(MODEL))?);
    let mut header = Vec::new();
    file.read_until(b'\n', &mut header)?;
    let mut checksum = crc32fast::Hasher::new();
    while let chunk @ [_, ..] = file.fill_buf()? {
        checksum.update(chunk);
        let length = chunk.len();
        file.consume(length);
    }
    Ok(header == format!("{HEADER}{:08x}\n", checksum.finalize()).as_bytes())
}

pub(crate) fn load(folder: &Path) -> Result<Provider, Diagnostics> {
    let path = folder.join(MODEL);
    let failed = |summary: &str, what: String| {
        Diagnostics::from_error(summary, format!("{} {what}. {REINSTALL}", path.display()))
    };
    let damaged = |what: String| failed("The installed provider is damaged", what);
    let is_intact = is_intact(folder);
    if let Ok(true) = is_intact
        && let Some(model) = read(&path)
    {
        return Ok(model);
    }
    let format = top_level_value(&path, FORMAT_KEY).and_then(|text| text.parse::<u64>().ok());
    Err(match (format, is_intact) {
        (Some(format), _) if format > FORMAT_VERSION => failed(
            "The provider's model is too new",
            format!(
                "has format version {format}, and the executable beside it reads up to {FORMAT_VERSION}. Upgrade gen"
            ),
        ),
        (_, Err(error)) => damaged(format!("cannot be read: {error}")),
        (_, Ok(false)) => damaged("has changed since it was installed".to_owned()),
        (_, Ok(true)) => failed(
            "The provider's model is too new",
            "was written by another version of gen than the executable beside it".to_owned(),
        ),
    })
}

/// Reads the model without checks, which ran when it was packaged. Terraform starts a provider several times in a run,
/// so the file is streamed, skipping the parts that only documentation needs.
fn read(path: &Path) -> Option<Provider> {
    let streamed = gen_stored::stream(path, &mut |owner, field, depth| match field {
        "references" | "pages" | "candidates" | "skipped" => depth == 1,
        "example" => owner == "Attribute",
        _ => false,
    });
    let parsed = || from_yaml::<Provider>(&std::fs::read_to_string(path).ok()?).ok();
    let mut model = streamed.or_else(parsed)?;
    model.link().ok().map(|()| model)
}
