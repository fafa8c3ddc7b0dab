//! `gen guide`: the first part of the manual's page on mappings.

use super::{DONE, report};

const PAGE: &str = include_str!("../../mapping.md");
const END: &str = "<!-- end of gen guide -->";

pub fn run() -> u8 {
    let (guide, _) = PAGE.split_once(END).unwrap_or((PAGE, ""));
    report::out(&format!("{}\n", guide.trim_end()));
    DONE
}
