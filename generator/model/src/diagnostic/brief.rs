//! Shortens the text that diagnostics quote from documents, and keeps it on one line.

/// Quoted text of more characters is shortened.
const LONGEST: usize = 120;
const START: usize = 50;
const END: usize = 30;

/// `message` without line breaks, and with the middle of long backtick-quoted parts elided, except mapping lines.
pub fn brief(message: &str) -> String {
    let mut brief = String::with_capacity(message.len().min(1_000));
    for (index, part) in message.split('`').enumerate() {
        if index > 0 {
            brief.push('`');
        }
        // Quoted text may contain backticks itself, so very long unquoted parts are shortened too.
        let longest = if index % 2 == 1 { LONGEST } else { 4 * LONGEST };
        if part.chars().nth(longest).is_none() || index % 2 == 1 && is_mapping_line(part) {
            brief.push_str(part);
            continue;
        }
        brief.extend(part.chars().take(START));
        brief.push('…');
        let end = part.char_indices().rev().nth(END - 1);
        brief.push_str(&part[end.map_or(0, |(place, _)| place)..]);
    }
    brief.replace('\r', "\\r").replace('\n', "\\n")
}

/// Whether the text starts like YAML for a mapping, which is of use only if it can be pasted whole.
fn is_mapping_line(text: &str) -> bool {
    let key = text
        .trim_start_matches(['{', '[', '-', ' '])
        .split_once(": ");
    key.is_some_and(|(key, _)| key.split('.').all(crate::naming::is_legal))
}

#[cfg(test)]
mod tests {
    use super::brief;
    use proptest::prelude::*;

    #[test]
    fn quotes_are_short_and_words_stay() {
        let long = format!("`{}` leads nowhere", "é".repeat(5_000));
        let expected = format!("`{}…{}` leads nowhere", "é".repeat(50), "é".repeat(30));
        assert_eq!(brief(&long), expected);
        assert_eq!(brief("cannot read `a\n  b`"), "cannot read `a\\n  b`");
        let line = format!("write `ignore: [{}]`", "name, ".repeat(200));
        assert_eq!(brief(&line), line);
        let odd = format!("`a`{}` leads nowhere", "b".repeat(5_000));
        assert!(brief(&odd).len() < 200, "{}", brief(&odd));
    }

    proptest! {
        #[test]
        fn any_text_is_one_line(text: String) {
            prop_assert!(!brief(&text).contains(['\n', '\r']));
        }
    }
}
