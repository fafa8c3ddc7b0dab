//! `gen guide`: prints a part of the manual.

use super::{DONE, report};

const MAPPING: &str = include_str!("../../mapping.md");
const REVIEW: &str = include_str!("../../review.md");
const LIVE: &str = include_str!("../../live.md");
const END: &str = "<!-- end of gen guide -->";

#[derive(Debug, clap::Args)]
#[command(after_help = "Examples:\n  gen guide | less\n  gen guide review\n  gen guide live")]
pub struct Arguments {
    /// How to write a mapping, how to review a draft, or how to prove a provider on a real server
    #[arg(value_enum, default_value = "mapping")]
    topic: Topic,
}

#[derive(Clone, Copy, Debug, clap::ValueEnum)]
pub enum Topic {
    Mapping,
    Review,
    Live,
}

pub fn run(arguments: &Arguments) -> u8 {
    report::out(&text(arguments.topic));
    DONE
}

/// The part of the topic's page that needs no other page.
pub fn text(topic: Topic) -> String {
    let page = match topic {
        Topic::Mapping => MAPPING,
        Topic::Review => REVIEW,
        Topic::Live => LIVE,
    };
    let (guide, _) = page.split_once(END).unwrap_or((page, ""));
    format!("{}\n", guide.trim_end())
}
