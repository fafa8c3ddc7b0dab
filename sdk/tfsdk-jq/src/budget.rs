//! Limits a run. jaq has no limits of its own, and `try` would catch an error, so an exhausted budget unwinds the
//! run's thread.
//!
//! Each term that is evaluated costs a step, and so does each small amount of memory that is allocated or visited.

use crate::value::Val;
use jaq_core::data::HasLut;
use jaq_core::{DataT, Lut};
use std::cell::Cell;
use std::panic::{AssertUnwindSafe, catch_unwind, resume_unwind};
use std::sync::mpsc;
use std::time::Duration;

const STEPS: usize = 1_000_000;
const STEPS_PER_INPUT_BYTE: usize = 4;
const ELEMENTS_PER_STEP: usize = 4;
const BYTES_PER_STEP: usize = 128;

/// How far a run may descend. The rest of the stack is for compiling, and for freeing jaq's linked lists.
const USABLE_STACK: usize = 16 << 20;
const STACK: usize = 128 << 20;

/// A path can grow without end only by steps into null and by slices, and jaq frees it recursively.
const ENDLESS_PATH_STEPS: usize = 200_000;

/// For the work that no step counts: a regular expression that backtracks.
const TIME: Duration = Duration::from_secs(30);

thread_local! {
    static STEPS_LEFT: Cell<usize> = const { Cell::new(STEPS) };
    static PATH_STEPS_LEFT: Cell<usize> = const { Cell::new(ENDLESS_PATH_STEPS) };
    static STACK_START: Cell<usize> = const { Cell::new(0) };
    static HAS_FOUND_COLLECTION: Cell<bool> = const { Cell::new(false) };
    static HAS_ITERATED_NULL: Cell<bool> = const { Cell::new(false) };
}

/// The payload with which a run is unwound.
struct Exhausted(&'static str);

const TOO_MUCH_WORK: &str = "it takes too many steps or too much memory, and may never end";

/// Runs `work` on a thread of its own, with a fresh budget.
pub(crate) fn isolated<T: Send + 'static>(
    work: impl FnOnce() -> T + Send + 'static,
) -> Result<T, String> {
    let (sender, receiver) = mpsc::channel();
    let thread = std::thread::Builder::new().stack_size(STACK);
    let started = thread.spawn(move || {
        STACK_START.set(stack_position());
        let outcome = catch_unwind(AssertUnwindSafe(work)).map_err(|payload| {
            let exhausted = payload.downcast_ref::<Exhausted>();
            exhausted.map_or("the interpreter has failed", |exhausted| exhausted.0)
        });
        // Nobody listens after the time limit.
        let _ = sender.send(outcome);
    });
    started.map_err(|error| format!("its thread cannot be started: {error}"))?;
    let outcome = receiver.recv_timeout(TIME);
    let outcome = outcome.unwrap_or(Err("it takes too long, and may never end"));
    outcome.map_err(str::to_owned)
}

fn stack_position() -> usize {
    let marker = 0_u8;
    std::ptr::from_ref(std::hint::black_box(&marker)).addr()
}

/// Ends the run. Unlike a panic, this prints nothing.
pub(crate) fn stop(why: &'static str) -> ! {
    resume_unwind(Box::new(Exhausted(why)))
}

/// Raises the budget for an input of this size.
pub(crate) fn allow_for(bytes: usize) {
    STEPS_LEFT.set(STEPS.saturating_add(bytes.saturating_mul(STEPS_PER_INPUT_BYTE)));
}

pub(crate) fn spend(steps: usize) {
    match STEPS_LEFT.get().checked_sub(steps) {
        Some(left) => STEPS_LEFT.set(left),
        None => stop(TOO_MUCH_WORK),
    }
}

pub(crate) fn spend_on_elements(count: usize) {
    spend(1 + count / ELEMENTS_PER_STEP);
}

pub(crate) fn spend_on_bytes(count: usize) {
    spend(1 + count / BYTES_PER_STEP);
}

pub(crate) fn spend_on_endless_path() {
    match PATH_STEPS_LEFT.get().checked_sub(1) {
        Some(left) => PATH_STEPS_LEFT.set(left),
        None => stop(TOO_MUCH_WORK),
    }
}

pub(crate) fn note_found_collection() {
    HAS_FOUND_COLLECTION.set(true);
}

pub(crate) fn note_iterated_null() {
    HAS_ITERATED_NULL.set(true);
}

pub(crate) fn has_found_collection() -> bool {
    HAS_FOUND_COLLECTION.get() && !HAS_ITERATED_NULL.get()
}

/// The types on which jaq runs.
pub(crate) struct Machine;

impl DataT for Machine {
    type V<'a> = Val;
    type Data<'a> = Metered<'a>;
}

/// A program's table of terms, which jaq asks for before each term that it evaluates.
#[derive(Clone)]
pub(crate) struct Metered<'a>(pub &'a Lut<Machine>);

impl<'a> HasLut<'a, Machine> for Metered<'a> {
    fn lut(&self) -> &'a Lut<Machine> {
        spend(1);
        if STACK_START.get().abs_diff(stack_position()) > USABLE_STACK {
            stop("its recursion is too deep, and may never end");
        }
        self.0
    }
}
