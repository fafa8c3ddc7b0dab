//! `gen guide`: prints a part of the manual.

use super::{DONE, pages, report};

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
    let guide = match topic {
        Topic::Mapping => start(pages::MAPPING).to_owned() + &recipe_titles(),
        Topic::Review => start(pages::REVIEW).to_owned(),
        Topic::Live => pages::section(pages::TEST, "## Test on a real server").join("\n"),
    };
    format!("{}\n", guide.trim_end())
}

fn start(page: &str) -> &str {
    page.split_once(END).map_or(page, |(start, _)| start)
}

fn recipe_titles() -> String {
    let titles = String::from_iter(pages::recipes().map(|(title, _)| format!("- {title}\n")));
    format!(
        "## Recipes\n\n`gen explain 'SOME WORDS'` prints the lines for a symptom, such as these:\n\n{titles}"
    )
}
