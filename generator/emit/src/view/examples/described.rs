//! Finds the example value in an argument's description: `passthrough` in `The type of the backend. Example: "passthrough"`.

/// The words before an example, or before a list of the valid values.
const CUES: [&str; 9] = [
    "e.g.",
    "example",
    "examples",
    "such as",
    "one of",
    "possible values are",
    "possible values",
    "valid values are",
    "valid values",
];
const QUOTES: [(char, char); 4] = [('"', '"'), ('`', '`'), ('\'', '\''), ('“', '”')];
const LONGEST: usize = 60;

/// The first quoted text that directly follows a cue. A URL or a mailbox may be somebody's, so it does not count.
pub fn value(description: &str) -> Option<&str> {
    let lower = description.to_ascii_lowercase();
    let after_cues = CUES.iter().flat_map(|cue| {
        let matches = lower.match_indices(cue);
        matches.map(|(start, cue)| start + cue.len())
    });
    // Later in a text, "set to" is mostly about another argument.
    let after_order = lower.starts_with("set to").then_some("set to".len());
    let (_, value) = after_cues
        .chain(after_order)
        .filter_map(|end| Some((end, quoted_at_start(&description[end..])?)))
        .min()?;
    let is_plain = |letter: char| letter.is_alphanumeric() || " -_./:*#+".contains(letter);
    let is_value = value.chars().all(is_plain) && value.trim() == value;
    (is_value && !value.contains("://")).then_some(value)
}

fn quoted_at_start(text: &str) -> Option<&str> {
    let text = text.trim_start_matches([' ', ':', ',']);
    QUOTES.iter().find_map(|(open, close)| {
        let rest = text.strip_prefix(*open)?;
        let mut letters = rest.char_indices().take(LONGEST);
        let (end, _) = letters.find(|(_, letter)| letter == close)?;
        Some(&rest[..end])
    })
}

#[test]
fn only_a_quoted_value_after_a_cue_is_an_example() {
    for (description, expected) in [
        ("The backend. Example: \"transit\"", Some("transit")),
        (
            "Name (e.g. “example.com.”) with a dot",
            Some("example.com."),
        ),
        ("One of `fast`, `slow`; for example `slow`.", Some("fast")),
        ("Set to “Zone”", Some("Zone")),
        ("Ignored if `mode` is set to \"off\".", None),
        ("The user's name, for example the owner's.", None),
        ("Such as `https://hooks.acme.io/a`", None),
        ("Such as `projects/{project}`", None),
    ] {
        assert_eq!(value(description), expected, "{description}");
    }
}
