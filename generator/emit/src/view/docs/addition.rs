//! Merges hand-written Markdown and examples into a generated page.

use super::fence::{self, Fence};

/// A `##` heading and the text below it. The first section of a text has no heading.
#[derive(Default)]
struct Section<'a> {
    heading: &'a str,
    text: String,
}

/// The sections, and the line of a code fence that is left open.
fn sections(markdown: &str) -> (Vec<Section<'_>>, Option<usize>) {
    let (mut all, mut current) = (Vec::new(), Section::default());
    let mut open: Option<(Fence, usize)> = None;
    let mut in_comment = false;
    for (line, number) in markdown.lines().zip(1..) {
        match &open {
            Some((fence, _)) if fence.is_closed_by(line) => open = None,
            Some(_) => {}
            None if in_comment || line.starts_with("<!--") => in_comment = !line.contains("-->"),
            None if line.starts_with("## ") => {
                all.push(std::mem::take(&mut current));
                current.heading = line.trim_end();
                continue;
            }
            None => open = Fence::opened_by(line).map(|fence| (fence, number)),
        }
        current.text.extend([line, "\n"]);
    }
    all.push(current);
    (all, open.map(|(_, number)| number))
}

/// The line of a code fence that would swallow the rest of the page.
pub fn unclosed_fence(markdown: &str) -> Option<usize> {
    sections(markdown).1
}

/// Appends each section of `addition` to the page's section with that heading, or else to the page.
pub fn merge(page: &str, addition: &str) -> String {
    let (mut all, _) = sections(page);
    for added in sections(addition).0 {
        let same = all
            .iter_mut()
            .find(|one| one.heading.eq_ignore_ascii_case(added.heading));
        match same {
            Some(section) => section.text = paragraphs([section.text.as_str(), &added.text]),
            None => all.push(added),
        }
    }
    paragraphs(all.iter().flat_map(|one| [one.heading, &one.text])) + "\n"
}

fn paragraphs<'a>(texts: impl IntoIterator<Item = &'a str>) -> String {
    let trimmed = texts.into_iter().map(|text| text.trim_matches('\n'));
    Vec::from_iter(trimmed.filter(|text| !text.is_empty())).join("\n\n")
}

/// The page with `own` in the code block that holds `generated`.
pub fn replace_example(page: &str, generated: &str, own: &str) -> Option<String> {
    ["terraform", "shell"].into_iter().find_map(|language| {
        let (before, after) = page.rsplit_once(&format!("```{language}\n{generated}\n```"))?;
        let (before, after) = (before.trim_end_matches('`'), after.trim_start_matches('`'));
        let fence = fence::around(own);
        Some(format!("{before}{fence}{language}\n{own}\n{fence}{after}"))
    })
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_heading_in_a_comment_starts_no_section() {
        let merged = super::merge("Top\n\n## Usage\n", "<!--\n## Usage\ndraft\n-->\n");
        assert_eq!(merged, "Top\n\n<!--\n## Usage\ndraft\n-->\n\n## Usage\n");
    }
}
