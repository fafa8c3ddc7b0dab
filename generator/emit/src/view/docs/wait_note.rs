//! The note on a page that says what Terraform waits for.

use super::prose::{code, series};

use crate::model::{Action, LifeStep, Sign, Wait, Waiting};

const OPERATION: &str = "the API's asynchronous operation has finished";

const MOST_STATES: usize = 3;

pub fn resource(waiting: &Waiting) -> Option<String> {
    // Steps with the same condition share a sentence.
    let mut groups: Vec<(Vec<&str>, String)> = Vec::new();
    for step in [LifeStep::Create, LifeStep::Update, LifeStep::Delete] {
        let waits = waiting
            .waits
            .iter()
            .filter(|wait| wait.after.contains(&step));
        let mut conditions: Vec<_> = waits.map(|wait| condition(wait, step)).collect();
        conditions.dedup();
        let until = conditions.join(" and ");
        match groups.last_mut() {
            _ if until.is_empty() => {}
            Some((steps, same)) if *same == until => steps.push(step.as_str()),
            _ => groups.push((vec![step.as_str()], until)),
        }
    }
    let sentences = groups.iter().map(|(steps, until)| {
        format!(
            "On {}, Terraform waits until {until}.",
            series(steps, "and")
        )
    });
    let text = Vec::from_iter(sentences).join(" ");
    (!text.is_empty()).then(|| note(&text, !waiting.timeouts.is_empty()))
}

pub fn action(action: &Action) -> Option<String> {
    let text = format!("Terraform waits until {OPERATION}.");
    (!action.waits.is_empty()).then(|| note(&text, action.limit.is_some()))
}

fn note(text: &str, has_timeouts: bool) -> String {
    match has_timeouts {
        true => format!("-> {text} Use [`timeouts`](#nestedatt--timeouts) to set how long."),
        false => format!("-> {text}"),
    }
}

fn condition(wait: &Wait, step: LifeStep) -> String {
    let states =
        |states: &[String]| series(&Vec::from_iter(states.iter().map(|one| code(one))), "or");
    match &wait.sign {
        Sign::Attribute(name) if step != LifeStep::Delete => {
            // An inferred wait ends at every status that is not pending, and a list of those reads like advice.
            let done = match wait.done.len() {
                ..=MOST_STATES => format!("{} is {}", code(name), states(&wait.done)),
                _ => format!("{} has settled", code(name)),
            };
            match wait.fail.as_slice() {
                [] => done,
                fail => format!("{done} ({} is an error)", states(fail)),
            }
        }
        Sign::Attribute(_) | Sign::Gone => "the object is gone".to_owned(),
        Sign::Header(_) | Sign::Answer(_) | Sign::Path(_) => OPERATION.to_owned(),
    }
}
