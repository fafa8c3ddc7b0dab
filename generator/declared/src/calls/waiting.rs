//! A resource's waits, timeouts and lock, such as `.waits(&[status("state").done(&["READY"])])`.

use super::{declared, digits, reference, slice, text, texts};
use gen_model::model::{self, LifeStep, Sign};

pub fn with_waiting(mut built: declared::Binding, waiting: &model::Waiting) -> declared::Binding {
    set_nonempty!(built.waits(slice(waiting.waits.iter().map(wait))));
    set_if!(waiting.ignores_status, built.ignoring_status());
    let timeouts = waiting.timeouts.iter();
    let timeouts = timeouts.map(|(of, seconds)| (step(of), digits(*seconds)));
    set_nonempty!(built.timeouts(slice(timeouts)));
    if let Some(expected) = &waiting.consistency {
        let mut reads = call!(Consistency::read_retry(digits(expected.read_retry)));
        set_if!(expected.alike != 1, reads.alike(digits(expected.alike)));
        set!(built.consistency(reference(reads)));
    }
    set_nonempty!(built.lock(text(&waiting.lock)));
    built
}

pub fn wait(wait: &model::Wait) -> declared::Wait {
    let mut built = match &wait.sign {
        Sign::Attribute(name) => call!(status(text(name))),
        Sign::Gone => call!(until_gone()),
        Sign::Header(name) => call!(operation_in_header(text(name))),
        Sign::Answer(place) => call!(operation_in_answer(text(place))),
        Sign::Path(path) => call!(operation_at(text(path))),
    };
    if wait.after != default_steps(&wait.sign) {
        set!(built.after(slice(wait.after.iter().map(step))));
    }
    set_nonempty!(built.field(text(&wait.field)));
    set_nonempty!(built.message(text(&wait.message)));
    set_nonempty!(built.done(texts(&wait.done)));
    set_nonempty!(built.fail(texts(&wait.fail)));
    if !wait.outcome.is_empty() {
        set!(built.outcome(text(&wait.outcome), texts(&wait.success)));
    }
    set_nonempty!(built.error(text(&wait.error)));
    set_nonempty!(built.result(text(&wait.result)));
    set_some!(built.every(wait.every.map(digits)));
    set_some!(built.delay(wait.delay.map(digits)));
    built
}

/// The steps after which the runtime waits for `sign`, unless the declaration names others.
fn default_steps(sign: &Sign) -> &'static [LifeStep] {
    use LifeStep::{Create, Delete, Update};
    match sign {
        Sign::Attribute(_) => &[Create, Update],
        Sign::Gone => &[Delete],
        Sign::Header(_) | Sign::Answer(_) | Sign::Path(_) => &[Create, Update, Delete],
    }
}

fn step(step: &LifeStep) -> declared::Step {
    same_variant!(step, LifeStep => Step: Create Read Update Delete)
}
