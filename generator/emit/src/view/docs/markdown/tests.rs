//! A description keeps its structure, and never becomes anything but text.

use super::{Links, parse, print, print_item, unformatted};
use crate::view::docs::prose::{line, own_block};
use proptest::prelude::*;
use pulldown_cmark::{Event, Options, Parser, Tag};

fn block(text: &str) -> String {
    print(&parse(text, Links::Resolvable))
}

#[test]
fn lists_tables_quotes_and_code_keep_their_structure() {
    for (text, wanted) in [
        (
            "Enable it.\n* one\n* two\n    * inner",
            "Enable it.\n\n- one\n- two\n  - inner",
        ),
        ("3. three\n4. four", "3. three\n4. four"),
        (
            "a|b\n-|-\n`x\\|y`|z",
            "| a | b |\n| --- | --- |\n| `x\\|y` | z |",
        ),
        ("> Take\n> care.", "> Take care."),
        (
            "One of:\n`a` - on\nB: off\n\nNote: c",
            "One of: `a` - on B: off\n\nNote: c",
        ),
        ("`1`: Low.\n\n`2`: High.", "`1`: Low.\n\n`2`: High."),
        ("Modes:\n    * a\n      * b", r"Modes: \* a \* b"),
        ("- # Import", "- Import"),
        ("Use:\n• one\n• two", "Use:\n\n- one\n- two"),
        (
            "So:\n\n```sh\n# run <x>\n```\n\n# Then <b>",
            "So:\n\n```sh\n# run <x>\n```\n\n### Then &lt;b>",
        ),
        ("~~~\n# a\n```\nb", "````\n# a\n```\nb\n````"),
        (
            "One\n===\ntext\n\nTwo\n---\n##### Deep",
            "### One\n\ntext\n\n#### Two\n\n###### Deep",
        ),
        (
            "A hive.\n\n    Its body is indented.",
            "A hive.\n\nIts body is indented.",
        ),
    ] {
        assert_eq!(block(text), wanted, "{text}");
    }
}

#[test]
fn html_is_text_wherever_it_hides() {
    assert_eq!(line(r"\`<b>\` `<i>`"), r"\`&lt;b>\` `<i>`");
    assert_eq!(line("`<b>``` x"), r"\`&lt;b>\`\`\` x");
    assert_eq!(line("日本<語<br/>"), "日本&lt;語");
    assert_eq!(
        line("One.<br/>Two.<BR >Three. <b>"),
        "One. Two. Three. &lt;b>"
    );
    assert_eq!(block("<name>\n- is *free*"), "&lt;name>\n\n- is *free*");
    assert_eq!(block("<!-- internal -->\nShown."), "Shown.");
    assert_eq!(block("---\nlayout: x\n---"), "#### layout: x");
    assert_eq!(
        own_block("[a](JavaScript:x) [b](/c?d&e) [c](javascript&amp;#58;x)"),
        "a [b](/c?d&e) c"
    );
}

#[test]
fn links_into_the_site_of_the_api_become_text() {
    for (text, wanted) in [
        ("See [keys](/docs/keys#a).", "See keys."),
        ("[a](#tag/Beds) and [`b`](b.html \"B\")", "a and `b`"),
        ("![logo](img/logo_(1).png) [x]()", "logo x"),
        ("[outer [inner] one](doc:beds)", "outer [inner] one"),
        ("[keys][1]\n\n[1]: /docs/keys", "keys"),
        (
            "[keys][1]\n\n[1]: https://example.com/a",
            "[keys](https://example.com/a)",
        ),
    ] {
        assert_eq!(block(text), wanted);
    }
}

#[test]
fn other_links_and_what_only_looks_like_markup_stay() {
    for text in [
        "[a](https://example.com/a) [b](mailto:b@example.com)",
        "[guide](../guides/authentication.md) [import](#import)",
        "`[a](b)` and snake_case at https://example.com/_a/~b",
        "-> **Note** Mind this.",
    ] {
        assert_eq!(block(text), text);
    }
    for text in ["rows[0](x)", "^[a-z]([a-z0-9]+)?$", "2*3*4"] {
        assert_eq!(unformatted(&block(text)), text);
    }
}

#[test]
fn lines_end_where_a_reader_sees_them_end() {
    for end in [
        "\n", "\r\n", "\r", "\u{b}", "\u{c}", "\u{85}", "\u{2028}", "\u{2029}",
    ] {
        assert_eq!(block(&format!("one{end}- two")), "one\n\n- two", "{end:?}");
        assert_eq!(line(&format!("one{end}two")), "one two", "{end:?}");
    }
}

#[test]
fn deep_nesting_is_flattened() {
    for marker in ["> ", "- ", "<a>\n"] {
        let printed = block(&(marker.repeat(20_000) + "end"));
        assert!(printed.ends_with("end"), "{marker}");
    }
}

#[test]
fn deep_emphasis_keeps_its_words_and_eight_levels() {
    let printed = block(&format!(
        "{}b{}",
        "*a ".repeat(20_000),
        " c*".repeat(20_000)
    ));
    assert_eq!(printed.matches('*').count(), 16);
    assert_eq!(printed.split(' ').count(), 40_001);
}

fn soup() -> impl Strategy<Value = String> {
    const PARTS: [&str; 38] = [
        "a",
        "B c",
        " ",
        "    ",
        "\n",
        "\n\n",
        "- ",
        "1. ",
        "> ",
        "# ",
        "---",
        "===",
        "`",
        "``",
        "```",
        "~~~",
        "*",
        "**",
        "_",
        "\\",
        "<b>",
        "<script>",
        "<!--",
        "-->",
        "&lt;",
        "&#27;",
        "&#10;",
        "[",
        "]",
        "](",
        "![",
        ")",
        ": ",
        "javascript:x",
        "https://e.com/",
        "|",
        "|-|\n",
        "\u{202e}",
    ];
    prop::collection::vec(prop::sample::select(&PARTS[..]), 0..24).prop_map(|parts| parts.concat())
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 2_000, rng_seed: prop::test_runner::RngSeed::Fixed(59), ..ProptestConfig::default() })]

    #[test]
    fn no_description_becomes_html_or_swallows_its_page(text in soup()) {
        let mut item = "- ".to_owned();
        print_item(&mut item, 2, &parse(&text, Links::Resolvable));
        for printed in [block(&text), own_block(&text), item, format!("x {}", line(&text))] {
            let page = format!("{printed}\n\n## The end");
            prop_assert!(!page.contains(['\u{1b}', '\u{202e}']), "{page}");
            let events = Vec::from_iter(Parser::new_ext(&page, Options::ENABLE_TABLES | Options::ENABLE_STRIKETHROUGH));
            for event in &events {
                prop_assert!(!matches!(event, Event::Html(_) | Event::InlineHtml(_)), "{page}");
                if let Event::Start(Tag::Link { dest_url, .. } | Tag::Image { dest_url, .. }) = event {
                    prop_assert!(!dest_url.starts_with("javascript:"), "{page}");
                }
            }
            prop_assert_eq!(&events[events.len() - 2], &Event::Text("The end".into()), "{}", page);
        }
    }

    #[test]
    fn what_is_taken_as_literal_parses_as_itself(text in "[a-c][a-c_ #|>!.:1()-]{0,12}") {
        let slow = parse(&format!("{text}\n"), Links::Resolvable);
        prop_assert_eq!(parse(&text, Links::Resolvable), slow);
    }
}
