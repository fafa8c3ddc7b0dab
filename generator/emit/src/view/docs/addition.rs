//! Merges hand-written Markdown and examples into a generated page.

use super::fence;
use pulldown_cmark::{Event, Parser, Tag, TagEnd};

/// A `##` heading and the text below it. The first section of a text has no heading.
struct Section<'a> {
    heading: &'a str,
    text: String,
}

fn sections(markdown: &str) -> Vec<Section<'_>> {
    let (mut all, mut heading, mut start) = (Vec::new(), "", 0);
    for (event, range) in Parser::new(markdown).into_offset_iter() {
        let (before, source) = (&markdown[..range.start], &markdown[range.clone()]);
        // A heading in a quote or list does not start its line.
        if matches!(event, Event::Start(Tag::Heading { .. }))
            && source.starts_with("## ")
            && (before.is_empty() || before.ends_with('\n'))
        {
            let text = before[start..].to_owned();
            all.push(Section { heading, text });
            (heading, start) = (source.trim_end(), range.end);
        }
    }
    let text = markdown[start..].to_owned();
    all.push(Section { heading, text });
    all
}

/// The line of a code fence that would swallow the rest of the page.
pub fn unclosed_fence(markdown: &str) -> Option<usize> {
    let page = format!("{markdown}\n\nThe rest of the page.");
    let (last, range) = Parser::new(&page).into_offset_iter().last()?;
    (last == Event::End(TagEnd::CodeBlock)).then(|| page[..range.start].split('\n').count())
}

/// Appends each section of `addition` to the page's section with that heading, or else to the page.
pub fn merge(page: &str, addition: &str) -> String {
    let mut all = sections(page);
    for added in sections(addition) {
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

/// Adds a hand-written `import` block to the page, which shows no generated one.
pub(crate) fn add_import_block(page: &str, own: &str) -> String {
    let fence = fence::around(own);
    merge(
        page,
        &format!("## Import\n\n{fence}terraform\n{own}\n{fence}\n"),
    )
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_fence_in_a_list_item_is_closed_by_an_indented_one() {
        assert_eq!(super::unclosed_fence("- ```\n  a\n  ```\n"), None);
        assert_eq!(super::unclosed_fence("a\n\n````\n```\n"), Some(3));
    }

    #[test]
    fn a_heading_in_a_comment_starts_no_section() {
        let merged = super::merge("Top\n\n## Usage\n", "<!--\n## Usage\ndraft\n-->\n");
        assert_eq!(merged, "Top\n\n<!--\n## Usage\ndraft\n-->\n\n## Usage\n");
    }
}
