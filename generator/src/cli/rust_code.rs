//! Reads hand-written Rust modules without their comments, indentation and tests, to tell whether they have changed. In
//! doubt it keeps a text, which at worst asks for a needless test.

use std::path::Path;

/// Links may form a cycle.
const DEEPEST: usize = 8;

/// The code of these modules of `folder` and of their submodules; `None` if there is no such file.
pub fn of_modules(folder: &Path, modules: &[String]) -> Option<String> {
    let mut files = Vec::new();
    for module in modules {
        read(&folder.join(format!("{module}.rs")), 0, &mut files);
        read(&folder.join(module), 0, &mut files);
    }
    (!files.is_empty()).then(|| files.concat())
}

fn read(path: &Path, depth: usize, files: &mut Vec<String>) {
    if depth > DEEPEST || depth > 0 && path.file_stem().is_some_and(|name| name == "tests") {
        return;
    }
    if let Ok(entries) = path.read_dir() {
        let mut paths = Vec::from_iter(entries.flatten().map(|entry| entry.path()));
        paths.sort();
        for path in paths {
            read(&path, depth + 1, files);
        }
    } else if path.extension().is_some_and(|extension| extension == "rs")
        && let Ok(text) = std::fs::read_to_string(path)
    {
        files.push(essence(&text));
    }
}

fn essence(text: &str) -> String {
    let mut code = String::new();
    let mut is_in_test = false;
    let mut is_in_comment = false;
    for line in text.trim_start_matches('\u{feff}').lines() {
        let line = match line.split_once("//") {
            Some((before, _)) if !before.contains('"') && !before.ends_with(':') => {
                before.trim_end()
            }
            _ => line.trim_end(),
        };
        let text = line.trim_start();
        if is_in_comment || text.starts_with("/*") {
            let rest = text.split_once("*/").map(|(_, rest)| rest);
            is_in_comment = rest.is_none();
            code += &without_spaces(rest.unwrap_or_default());
        } else if is_in_test || line.starts_with("#[cfg(test)]") {
            is_in_test = text != line || !line.ends_with([';', '}']);
        } else {
            code += &without_spaces(text);
        }
    }
    code
}

/// Spaces between the first and the last quote may be data.
fn without_spaces(line: &str) -> String {
    let start = line.find(['"', '\'']).unwrap_or(line.len());
    let end = line.rfind(['"', '\'']).map_or(start, |last| last + 1);
    let [before, after] = [&line[..start], &line[end..]].map(|part| part.replace(' ', ""));
    format!("{before}{}{after}", &line[start..end])
}

#[cfg(test)]
mod tests {
    use super::essence;

    #[test]
    fn only_the_code_that_runs_counts() {
        let plain = "fn a() {\n    get(\"http://one\");\n}\nfn b() {}\n";
        let adorned = "/* B\n */\n//! A.\r\nfn a() { // Why.\r\n\tget(\"http://one\");\n}\n\n#[cfg(test)]\nmod t {\n    fn c() {}\n\n}\nfn b() {}";
        assert_eq!(essence(plain), essence(adorned));
        assert_ne!(essence(plain), essence(&plain.replace("one", "two")));
    }
}
