//! Measures how deeply a Terraform file nests, without parsing it. Brackets in comments and in literal text do not count.

#[derive(Clone, Copy, PartialEq)]
enum Open<'a> {
    /// A bracket, or an interpolation in a template.
    Bracket,
    Quote,
    /// With its delimiter.
    Heredoc(&'a str),
}

/// The most brackets and templates that are open at once.
pub fn depth(text: &str) -> usize {
    let mut open = Vec::new();
    let mut deepest = 0;
    let mut rest = text;
    while !rest.is_empty() {
        rest = match open.last() {
            None | Some(Open::Bracket) => step_in_code(rest, &mut open),
            Some(template) => step_in_template(rest, *template, &mut open),
        };
        deepest = deepest.max(open.len());
    }
    deepest
}

/// Reads one token, and returns the text after it.
fn step_in_code<'a>(text: &'a str, open: &mut Vec<Open<'a>>) -> &'a str {
    if text.starts_with('#') || text.starts_with("//") {
        return &text[first_line(text).len()..];
    }
    if let Some(comment) = text.strip_prefix("/*") {
        return comment.split_once("*/").map_or("", |(_, rest)| rest);
    }
    if let Some(heredoc) = text.strip_prefix("<<") {
        let line = first_line(heredoc);
        open.push(Open::Heredoc(line.trim_start_matches('-').trim()));
        return &heredoc[line.len()..];
    }
    let mut letters = text.chars();
    match letters.next() {
        Some('(' | '[' | '{') => open.push(Open::Bracket),
        Some('"') => open.push(Open::Quote),
        Some(')' | ']' | '}') => drop(open.pop()),
        _ => {}
    }
    letters.as_str()
}

fn step_in_template<'a>(text: &'a str, template: Open<'a>, open: &mut Vec<Open<'a>>) -> &'a str {
    if let Some(rest) = text.strip_prefix("$${").or(text.strip_prefix("%%{")) {
        return rest;
    }
    if let Some(rest) = text.strip_prefix("${").or(text.strip_prefix("%{")) {
        open.push(Open::Bracket);
        return rest;
    }
    let mut letters = text.chars();
    match (template, letters.next()) {
        (Open::Quote, Some('\\')) => drop(letters.next()),
        (Open::Quote, Some('"')) => drop(open.pop()),
        (Open::Heredoc(end), Some('\n')) if first_line(letters.as_str()).trim() == end => {
            open.pop();
        }
        _ => {}
    }
    letters.as_str()
}

fn first_line(text: &str) -> &str {
    text.split('\n').next().unwrap_or_default()
}

#[cfg(test)]
mod tests {
    #[test]
    fn only_code_nests() {
        for (text, depth) in [
            ("a = [[1], [2]]", 2),
            ("# (((\n// [[[\n/* {{{ */ a = [1]", 1),
            ("# )))\na = [[[1]]]", 3),
            (r#"a = "(((\"[[[ $${ # " "#, 1),
            (r#"a = "${f(["x"])}""#, 5),
            ("a = <<-END\n  ((( \" ${[1]}\n  END\nb = [[[[1]]]]", 4),
        ] {
            assert_eq!(super::depth(text), depth, "{text}");
        }
    }
}
