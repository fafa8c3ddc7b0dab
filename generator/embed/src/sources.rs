//! Reads source trees without their test modules. It relies on rustfmt's layout, which CI enforces.

use std::collections::BTreeMap;
use std::path::Path;
use std::{fs, io};

/// Texts by their path below `root`. Symbolic links are followed.
pub fn read(root: &Path) -> io::Result<BTreeMap<String, String>> {
    let mut files = BTreeMap::new();
    collect(root, "", &mut files)?;
    let mut test_modules = Vec::new();
    for (path, text) in &mut files {
        if let Some(module) = ["/lib.rs", "/mod.rs", ".rs"]
            .iter()
            .find_map(|end| path.strip_suffix(end))
        {
            let (code, names) = without_tests(text);
            test_modules.extend(names.iter().map(|name| format!("{module}/{name}")));
            *text = code;
        }
    }
    files.retain(|path, _| {
        let mut rests = test_modules
            .iter()
            .filter_map(|module| path.strip_prefix(module));
        !rests.any(|rest| rest == ".rs" || rest.starts_with('/'))
    });
    Ok(files)
}

fn collect(folder: &Path, prefix: &str, files: &mut BTreeMap<String, String>) -> io::Result<()> {
    for entry in fs::read_dir(folder)? {
        let entry = entry?;
        let (path, name) = (
            entry.path(),
            entry.file_name().to_string_lossy().into_owned(),
        );
        // Editors and merges leave other files beside the sources.
        let is_source = prefix.is_empty() || name.ends_with(".rs") || name.ends_with(".md");
        if path.is_dir() {
            collect(&path, &format!("{prefix}{name}/"), files)?;
        } else if is_source && !name.starts_with('.') {
            files.insert(format!("{prefix}{name}"), fs::read_to_string(path)?);
        }
    }
    Ok(())
}

/// The code without its test modules, and the names of those that have files of their own.
fn without_tests(source: &str) -> (String, Vec<&str>) {
    let (mut kept, mut attributes, mut names) = (Vec::new(), Vec::new(), Vec::new());
    for line in source.lines() {
        if line.starts_with("#[") || line.starts_with("///") {
            attributes.push(line);
            continue;
        }
        let is_test = attributes
            .iter()
            .any(|line| matches!(*line, "#[cfg(test)]" | "#[cfg(doctest)]"));
        let module = if is_test {
            line.split_once("mod ")
        } else {
            None
        };
        match module {
            // Clippy allows no item after it.
            Some((_, "tests {")) => break,
            Some((_, rest)) if rest.ends_with([';', '}']) => names.extend(rest.strip_suffix(';')),
            _ => kept.extend(attributes.iter().copied().chain([line])),
        }
        attributes.clear();
    }
    (kept.join("\n").trim_end().to_owned() + "\n", names)
}

#[cfg(test)]
mod tests {
    #[test]
    fn test_modules_go_with_their_attributes_and_other_items_stay() {
        let code = "/// Kept.\nmod client;\n#[cfg(test)]\nfn probe() {}\n";
        let source = format!(
            "/// Gone.\n#[cfg(test)]\npub(crate) mod mock;\n{code}\n#[cfg(test)]\nmod tests {{\n}}\n"
        );
        assert_eq!(
            super::without_tests(&source),
            (code.to_owned(), vec!["mock"])
        );
    }
}
