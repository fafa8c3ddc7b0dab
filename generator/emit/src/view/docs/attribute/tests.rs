//! Editing a description never moves text out of a code span, where it is not escaped.

use super::text;
use crate::view::docs::markdown::print_item;
use proptest::prelude::*;
use pulldown_cmark::{Event, Options, Parser};

fn item(description: &str) -> String {
    let mut blocks = text::blocks(description, &|_| true);
    text::append(&mut blocks, "Allowed values: `on`, `off`.");
    let mut item = "- ".to_owned();
    print_item(&mut item, 2, &blocks);
    item
}

fn has_html(markdown: &str) -> bool {
    Parser::new_ext(markdown, Options::ENABLE_TABLES)
        .any(|one| matches!(one, Event::Html(_) | Event::InlineHtml(_)))
}

#[test]
fn a_label_or_a_value_does_not_end_inside_code() {
    for description in ["`aB field. <b>`", "- \"`on\"' <b>`\n- off"] {
        assert!(!has_html(&item(description)), "{}", item(description));
    }
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 5_000, rng_seed: prop::test_runner::RngSeed::Fixed(59), ..ProptestConfig::default() })]

    #[test]
    fn no_edit_makes_html(parts in prop::collection::vec(prop::sample::select(&PARTS[..]), 0..12)) {
        let item = item(&parts.concat());
        prop_assert!(!has_html(&item), "{item}");
    }
}

const PARTS: [&str; 24] = [
    "`",
    "`",
    "<b>",
    "<b>`",
    "\n- ",
    "\n\n",
    " ",
    "on",
    "off",
    ": ",
    ". ",
    "\"",
    "'",
    "**",
    "\\",
    "|",
    "\n|-|-|\n",
    "maxRows",
    " field",
    "See ",
    "Deprecated",
    " oneof",
    ".The ",
    " is a ",
];
