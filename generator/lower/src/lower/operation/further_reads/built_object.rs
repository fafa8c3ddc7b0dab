//! Recognises a `from` expression that builds an object, whatever the documented response is.

use crate::lower::context::Subject;
use crate::mapping::OperationMapping;

/// The properties of the object that the `from` of `read` builds: `hottest` for `map(.degrees) | {hottest: max}`.
pub fn properties(subject: Subject<'_>, read: &OperationMapping) -> Option<Vec<String>> {
    let from = read.position.child("from");
    let mut expressions = subject.entry?.parts.expressions.iter();
    let source = expressions.find(|source| source.position == from)?;
    keys_of_result(&source.value)
}

fn keys_of_result(source: &str) -> Option<Vec<String>> {
    let last_stage = split_outermost(source, '|').pop()?.trim();
    let members = last_stage.strip_prefix('{')?.strip_suffix('}')?;
    let keys = split_outermost(members, ',')
        .into_iter()
        .filter_map(|member| member.split(':').next());
    Some(
        keys.map(|key| key.trim().trim_matches('"').to_owned())
            .collect(),
    )
}

/// Splits `source` at each `separator` outside brackets and strings.
fn split_outermost(source: &str, separator: char) -> Vec<&str> {
    let (mut parts, mut start) = (Vec::new(), 0);
    let (mut depth, mut is_in_string, mut is_escaped) = (0_usize, false, false);
    for (index, sign) in source.char_indices() {
        match sign {
            _ if is_escaped => is_escaped = false,
            '\\' => is_escaped = true,
            '"' => is_in_string = !is_in_string,
            _ if is_in_string => {}
            '(' | '[' | '{' => depth += 1,
            ')' | ']' | '}' => depth = depth.saturating_sub(1),
            _ if sign == separator && depth == 0 => {
                parts.push(&source[start..index]);
                start = index + 1;
            }
            _ => {}
        }
    }
    parts.push(&source[start..]);
    parts
}

#[cfg(test)]
mod tests {
    use super::keys_of_result;

    #[test]
    fn only_the_last_stage_counts() {
        let keys = |source| keys_of_result(source).map(|keys| keys.join(" "));
        assert_eq!(
            keys(r#"map(.a) | {most: (. | max), "text": "a, | b"}"#).as_deref(),
            Some("most text")
        );
        assert_eq!(keys("map({a: .b})"), None);
        assert_eq!(keys("{a: .} | .a"), None);
    }
}
