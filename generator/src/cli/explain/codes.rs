//! `gen explain G403`: the section of the diagnostics reference for one code.

use crate::cli::arguments::Format;
use crate::cli::pages::DIAGNOSTICS;
use crate::cli::{DONE, report};
use crate::diagnostic::Code;
use crate::files::Problem;

/// Whether `subject` has the shape of a code, such as `G403`.
pub fn is_code(subject: &str) -> bool {
    let digits = subject.strip_prefix('G').unwrap_or_default();
    !digits.is_empty() && digits.bytes().all(|byte| byte.is_ascii_digit())
}

pub fn explain(code: &str, format: Format) -> u8 {
    let Some((title, text)) = section(code) else {
        let mut known = Vec::from_iter(Code::ALL.iter().map(|code| code.as_str()));
        known.sort_unstable();
        let problem = Problem {
            sentence: format!("there is no diagnostic code `{code}`"),
            help: format!("name one of {}", known.join(", ")),
        };
        return report::problem(&problem, format);
    };
    match format {
        Format::Json => {
            report::json(&serde_json::json!({"code": code, "title": title, "text": text}))
        }
        _ => report::out(&format!("{code}: {title}\n\n{text}\n")),
    }
    DONE
}

fn section(code: &str) -> Option<(&'static str, &'static str)> {
    let mut sections = DIAGNOSTICS.split("\n## ");
    let section = sections.find_map(|section| section.strip_prefix(code)?.strip_prefix(": "))?;
    let (title, text) = section.split_once('\n')?;
    Some((title.trim(), text.trim()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_reference_has_every_code_and_no_other() {
        for code in Code::ALL {
            let found = section(code.as_str());
            assert!(found.is_some_and(|(_, text)| !text.is_empty()), "{code:?}");
        }
        assert_eq!(DIAGNOSTICS.matches("\n## ").count(), Code::ALL.len());
    }
}
