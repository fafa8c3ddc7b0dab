//! Parses the property paths that every mapping key uses: `a.b.0`, `a.b[0]` or `/a/b/0`. A step is a property, an
//! index, `*` or `{attribute}`.

use super::Pointer;

/// The steps of a path.
pub fn steps(text: &str) -> Vec<String> {
    if text.starts_with('/') {
        return Pointer::parse(text).segments().collect();
    }
    let mut is_in_braces = false;
    let names = text.split(|one| {
        is_in_braces = one == '{' || is_in_braces && one != '}';
        one == '.' && !is_in_braces
    });
    names.flat_map(with_indices).map(str::to_owned).collect()
}

/// The path as a JSON pointer. Between dots, a slash separates steps too.
pub fn pointer(text: &str) -> String {
    match text.is_empty() || text.starts_with('/') {
        true => text.to_owned(),
        false => steps(text).iter().map(|step| format!("/{step}")).collect(),
    }
}

/// Whether the path may also be meant as the name of one property, such as `odata.value`.
pub fn is_ambiguous(text: &str) -> bool {
    !text.starts_with('/') && (steps(text) != [text] || text.starts_with(['{', '*']) || text == "0")
}

/// `rows[0][*]` as three steps.
fn with_indices(mut name: &str) -> Vec<&str> {
    let is_index = |index: &str| index == "*" || index.parse::<u32>().is_ok();
    let mut steps = Vec::new();
    while let Some((before, index)) = name
        .strip_suffix(']')
        .and_then(|open| open.rsplit_once('['))
        && is_index(index)
    {
        steps.insert(0, index);
        name = before;
    }
    if !name.is_empty() || steps.is_empty() {
        steps.insert(0, name);
    }
    steps
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_spelling_of_every_short_path_has_the_same_steps() {
        const STEPS: [&str; 6] = ["a", "page[size]", "0", "12", "*", "{spec.name}"];
        for number in 0..6_usize.pow(4) {
            let path = Vec::from_iter(
                (0..=number % 4).map(|at| STEPS[number / 6_usize.pow(at as u32) % 6]),
            );
            let bracketed = path
                .iter()
                .map(|step| match step.starts_with(['0', '1', '*']) {
                    true => format!("[{step}]"),
                    false => format!(".{step}"),
                });
            let (bracketed, slashed) =
                (String::from_iter(bracketed), format!("/{}", path.join("/")));
            for text in [&path.join("."), bracketed.trim_start_matches('.'), &slashed] {
                assert_eq!(steps(text), path, "{text}");
                assert_eq!(pointer(text), slashed, "{text}");
            }
        }
    }
}
