//! Links that lead nowhere from a provider's page, such as those to other pages of the API's own site, become text.

/// The folders of `docs/`, to which a mapping may link.
const FOLDERS: [&str; 6] = [
    "actions/",
    "data-sources/",
    "ephemeral-resources/",
    "guides/",
    "list-resources/",
    "resources/",
];
const HEADINGS: [&str; 3] = ["#example-usage", "#import", "#schema"];

/// One line of Markdown. Code spans stay as they are.
pub fn resolved(line: String) -> String {
    if !line.contains(']') {
        return line;
    }
    if definition(&line).is_some_and(|target| !resolves(target)) {
        return String::new();
    }
    let (mut text, mut rest) = (String::with_capacity(line.len()), line.as_str());
    let mut opened = Vec::new();
    while let Some(at) = rest.find(['[', ']', '`', '\\']) {
        text.push_str(&rest[..at]);
        rest = &rest[at..];
        let length = match rest.as_bytes()[0] {
            b'`' => super::prose::code_span(rest).unwrap_or(1),
            b'\\' => rest.chars().take(2).map(char::len_utf8).sum(),
            b'[' => {
                opened.push(text.len());
                1
            }
            _ => match opened.pop().zip(target(rest)) {
                Some((start, (target, length)))
                    if !resolves(target) && !is_index(&text[..start]) =>
                {
                    let is_image = text[..start].ends_with('!');
                    text.replace_range(start - usize::from(is_image)..=start, "");
                    rest = &rest[length..];
                    continue;
                }
                _ => 1,
            },
        };
        text.push_str(&rest[..length]);
        rest = &rest[length..];
    }
    text + rest
}

/// What follows a name, as in `matrix[0](x)`, is no link that its author meant.
fn is_index(before: &str) -> bool {
    before.ends_with(|one: char| one.is_alphanumeric())
}

/// The target in `](target)`, and the length of all of that.
fn target(text: &str) -> Option<(&str, usize)> {
    const LONGEST: usize = 500;
    let (inside, mut depth) = (text.strip_prefix("](")?, 1);
    let end = inside.bytes().take(LONGEST).position(|byte| {
        depth += i32::from(byte == b'(') - i32::from(byte == b')');
        depth == 0
    })?;
    Some((inside[..end].trim(), end + 3))
}

/// The target in a line `[label]: target`.
fn definition(line: &str) -> Option<&str> {
    let (label, target) = line.strip_prefix('[')?.split_once("]: ")?;
    let is_path = target.starts_with(['/', '#', '.']) && !target.contains(' ');
    (is_path && !label.contains(']')).then_some(target)
}

fn resolves(target: &str) -> bool {
    let lower = target.trim_start_matches('<').to_ascii_lowercase();
    let page = target.strip_prefix("../").unwrap_or_default();
    ["https://", "http://", "mailto:"]
        .iter()
        .any(|scheme| lower.starts_with(scheme))
        || FOLDERS.iter().any(|folder| page.starts_with(folder))
        || HEADINGS.contains(&target)
}

#[cfg(test)]
mod tests {
    use super::resolved;
    use proptest::prelude::*;

    #[test]
    fn links_into_the_site_of_the_api_become_text() {
        for (line, wanted) in [
            ("See [keys](/docs/keys#a).", "See keys."),
            ("[a](#tag/Beds) and [`b`](b.html \"B\")", "a and `b`"),
            ("![logo](img/logo_(1).png) [x]()", "logo x"),
            ("[outer [inner]](doc:beds)", "outer [inner]"),
            ("[1]: /docs/keys", ""),
        ] {
            assert_eq!(resolved(line.to_owned()), wanted);
        }
    }

    #[test]
    fn other_text_stays() {
        for line in [
            "[a](https://example.com/a) [b](mailto:b@example.com)",
            "[guide](../guides/authentication.md) [import](#import)",
            "`[a](b)` \\[a](b) rows[0](x) [a] (b) [open](",
            "[note]: anything else",
        ] {
            assert_eq!(resolved(line.to_owned()), line);
        }
    }

    proptest! {
        #[test]
        fn no_text_grows(line in "[\\[\\]()!`\\\\é/: a]{0,24}") {
            prop_assert!(resolved(line.clone()).len() <= line.len());
        }
    }
}
