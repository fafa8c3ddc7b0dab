//! Limits a run. jaq has no limits of its own, and `try` would catch an error, so an exhausted budget unwinds the
//! run's thread.
//!
//! Each term that is evaluated costs a step, and so does each small amount of memory that is allocated or visited. Steps
//! are too plentiful to bound memory, so the items that exist at one time and the bytes of all new texts have limits too.

use crate::value::Val;
use jaq_core::data::HasLut;
use jaq_core::{DataT, Lut};
use std::cell::Cell;
use std::panic::{AssertUnwindSafe, catch_unwind, resume_unwind};
use std::sync::mpsc;
use std::thread::LocalKey;
use std::time::{Duration, Instant};

/// What every run gets, and what each byte of its input adds.
struct Allowance {
    base: usize,
    per_byte: usize,
}

impl Allowance {
    fn for_input(&self, bytes: usize) -> usize {
        self.base
            .saturating_add(bytes.saturating_mul(self.per_byte))
    }
}

const STEPS: Allowance = Allowance {
    base: 1_000_000,
    per_byte: 64,
};
const ITEMS: Allowance = Allowance {
    base: 4_000_000,
    per_byte: 4,
};
const TEXT_BYTES: Allowance = Allowance {
    base: 128_000_000,
    per_byte: 512,
};
/// How often regular expressions may look at their texts.
const LOOKS: Allowance = Allowance {
    base: 10_000_000,
    per_byte: 64,
};
/// For the work that nothing counts, such as the scan that follows one look.
const MICROSECONDS: Allowance = Allowance {
    base: 30_000_000,
    per_byte: 30,
};

/// The clock is read once in so many steps or looks.
const CLOCK_INTERVAL: usize = 256;
const ELEMENTS_PER_STEP: usize = 4;
const ITEMS_PER_EVALUATION: usize = 8;
const BYTES_PER_STEP: usize = 128;

/// How far a run may descend. The rest of the stack is for compiling, and for freeing jaq's linked lists.
const USABLE_STACK: usize = 16 << 20;
const STACK: usize = 128 << 20;

/// A path can grow without end only by steps into null and by slices, and jaq frees it recursively.
const ENDLESS_PATH_STEPS: usize = 200_000;

thread_local! {
    static STEPS_LEFT: Cell<usize> = const { Cell::new(0) };
    static ITEMS_LEFT: Cell<usize> = const { Cell::new(0) };
    static TEXT_BYTES_LEFT: Cell<usize> = const { Cell::new(0) };
    static LOOKS_LEFT: Cell<usize> = const { Cell::new(0) };
    static DEADLINE: Cell<Option<Instant>> = const { Cell::new(None) };
    static PATH_STEPS_LEFT: Cell<usize> = const { Cell::new(ENDLESS_PATH_STEPS) };
    static STACK_START: Cell<usize> = const { Cell::new(0) };
    static HAS_FOUND_COLLECTION: Cell<bool> = const { Cell::new(false) };
    static HAS_ORDERED_NULL: Cell<bool> = const { Cell::new(false) };
    static HAS_ITERATED_NULL: Cell<bool> = const { Cell::new(false) };
}

/// The payload with which a run is unwound.
struct Exhausted(&'static str);

const TOO_LONG: &str = "it takes too long, and may never end";
pub(crate) const TOO_MUCH_WORK: &str =
    "it takes too many steps or too much memory, and may never end";

/// Runs `work` on a thread of its own, with a fresh budget for an input of this size.
pub(crate) fn isolated<T: Send + 'static>(
    input_bytes: usize,
    work: impl FnOnce() -> T + Send + 'static,
) -> Result<T, String> {
    let time = Duration::from_micros(MICROSECONDS.for_input(input_bytes) as u64);
    // Without a buffer, the thread cannot end while `receiver` exists and has not taken the outcome.
    let (sender, receiver) = mpsc::sync_channel(0);
    let thread = std::thread::Builder::new().stack_size(STACK);
    let started = thread.spawn(move || {
        renew(input_bytes);
        ITEMS_LEFT.set(ITEMS.for_input(input_bytes));
        DEADLINE.set(Instant::now().checked_add(time));
        STACK_START.set(stack_position());
        let outcome = catch_unwind(AssertUnwindSafe(work)).map_err(|payload| {
            let exhausted = payload.downcast_ref::<Exhausted>();
            exhausted.map_or("the interpreter has failed", |exhausted| exhausted.0)
        });
        // Nobody listens after the time limit.
        let _ = sender.send(outcome);
    });
    let thread = started.map_err(|error| format!("its thread cannot be started: {error}"))?;
    let Ok(outcome) = receiver.recv_timeout(time) else {
        // Detaches the thread before it can end.
        drop(thread);
        return Err(TOO_LONG.to_owned());
    };
    // Dropping the handle would detach the thread, and glibc may then read its stack after the thread has freed that.
    let _ = thread.join();
    outcome.map_err(str::to_owned)
}

/// Begins a run on this thread. The items that exist and the deadline are those of the thread.
pub(crate) fn renew(input_bytes: usize) {
    STEPS_LEFT.set(STEPS.for_input(input_bytes));
    TEXT_BYTES_LEFT.set(TEXT_BYTES.for_input(input_bytes));
    LOOKS_LEFT.set(LOOKS.for_input(input_bytes));
    PATH_STEPS_LEFT.set(ENDLESS_PATH_STEPS);
    HAS_FOUND_COLLECTION.set(false);
    HAS_ORDERED_NULL.set(false);
    HAS_ITERATED_NULL.set(false);
}

fn stack_position() -> usize {
    let marker = 0_u8;
    std::ptr::from_ref(std::hint::black_box(&marker)).addr()
}

/// Ends the run. Unlike a panic, this prints nothing.
pub(crate) fn stop(why: &'static str) -> ! {
    resume_unwind(Box::new(Exhausted(why)))
}

/// Ends a run for which nobody waits any more.
pub(crate) fn check_time() {
    if DEADLINE
        .get()
        .is_some_and(|deadline| Instant::now() >= deadline)
    {
        stop(TOO_LONG);
    }
}

/// Takes `amount` from an account, and returns the rest.
fn withdraw(account: &'static LocalKey<Cell<usize>>, amount: usize) -> usize {
    account.with(|account| {
        let Some(left) = account.get().checked_sub(amount) else {
            stop(TOO_MUCH_WORK);
        };
        account.set(left);
        left
    })
}

pub(crate) fn spend(steps: usize) {
    if withdraw(&STEPS_LEFT, steps) % CLOCK_INTERVAL < steps {
        check_time();
    }
}

pub(crate) fn spend_on_matching() {
    if withdraw(&LOOKS_LEFT, 1).is_multiple_of(CLOCK_INTERVAL) {
        check_time();
    }
}

/// Charges for a new string or number of this size.
pub(crate) fn spend_on_text(bytes: usize) {
    withdraw(&TEXT_BYTES_LEFT, bytes);
    spend_on_bytes(bytes);
}

fn release_items(count: usize) {
    ITEMS_LEFT.with(|left| left.set(left.get().saturating_add(count)));
}

/// The items of one collection, which count until it is freed.
#[derive(Default)]
pub(crate) struct HeldItems {
    count: usize,
    charged: usize,
}

impl HeldItems {
    pub(crate) fn grow_to(&mut self, count: usize) {
        let added = count.saturating_sub(self.count);
        withdraw(&ITEMS_LEFT, added);
        self.count += added;
        self.charged += added;
    }
}

/// A copy shares the contents of its items, so it costs less.
impl Clone for HeldItems {
    fn clone(&self) -> Self {
        let (count, charged) = (self.count, self.count / ELEMENTS_PER_STEP);
        withdraw(&ITEMS_LEFT, charged);
        Self { count, charged }
    }
}

impl Drop for HeldItems {
    fn drop(&mut self) {
        release_items(self.charged);
    }
}

pub(crate) fn spend_on_elements(count: usize) {
    spend(1 + count / ELEMENTS_PER_STEP);
}

pub(crate) fn spend_on_bytes(count: usize) {
    spend(1 + count / BYTES_PER_STEP);
}

pub(crate) fn spend_on_endless_path() {
    withdraw(&PATH_STEPS_LEFT, 1);
}

/// For an expression that cannot build an endless path.
pub(crate) fn lift_path_limit() {
    PATH_STEPS_LEFT.set(usize::MAX);
}

pub(crate) fn note_found_collection() {
    HAS_FOUND_COLLECTION.set(true);
}

pub(crate) fn note_iterated_null() {
    HAS_ITERATED_NULL.set(true);
}

pub(crate) fn note_ordered_null() {
    HAS_ORDERED_NULL.set(true);
}

/// Whether the run has asked if null is less or greater than something.
pub(crate) fn has_ordered_null() -> bool {
    HAS_ORDERED_NULL.get()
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
///
/// Each suspended evaluation has a copy, so the copies measure the memory of jaq itself.
pub(crate) struct Metered<'a>(&'a Lut<Machine>);

impl<'a> Metered<'a> {
    pub(crate) fn new(terms: &'a Lut<Machine>) -> Self {
        withdraw(&ITEMS_LEFT, ITEMS_PER_EVALUATION);
        Self(terms)
    }
}

impl Clone for Metered<'_> {
    fn clone(&self) -> Self {
        Self::new(self.0)
    }
}

impl Drop for Metered<'_> {
    fn drop(&mut self) {
        release_items(ITEMS_PER_EVALUATION);
    }
}

impl<'a> HasLut<'a, Machine> for Metered<'a> {
    fn lut(&self) -> &'a Lut<Machine> {
        spend(1);
        if STACK_START.get().abs_diff(stack_position()) > USABLE_STACK {
            stop("its recursion is too deep, and may never end");
        }
        self.0
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::pattern::Pattern;
    use std::sync::atomic::{AtomicBool, Ordering};

    #[test]
    fn the_thread_of_a_finished_run_is_joined() {
        static HAS_ENDED: AtomicBool = AtomicBool::new(false);
        struct SlowEnd;
        impl Drop for SlowEnd {
            fn drop(&mut self) {
                std::thread::sleep(Duration::from_millis(50));
                HAS_ENDED.store(true, Ordering::SeqCst);
            }
        }
        thread_local!(static END: SlowEnd = const { SlowEnd });
        assert_eq!(isolated(0, || END.with(|_| 7)), Ok(7));
        assert!(HAS_ENDED.load(Ordering::SeqCst));
    }

    #[test]
    fn a_search_ends_its_own_thread_after_the_deadline() {
        let outcome = isolated(0, || {
            let pattern = Pattern::compile(r"^(a|aa)+\1b", "", "").unwrap();
            DEADLINE.set(Some(Instant::now()));
            pattern.find(&"a".repeat(20)).count()
        });
        assert_eq!(outcome, Err(TOO_LONG.to_owned()));
    }

    #[test]
    fn suspended_evaluations_count_as_memory() {
        let outcome = |source| {
            let program = crate::Program::compile(source).unwrap();
            isolated(0, move || {
                ITEMS_LEFT.set(1000);
                program.evaluate("1", vec![Val::Null; 3]).is_ok()
            })
        };
        assert_eq!(outcome("first(reduce range(999) as $n (0; $n))"), Ok(true));
        assert!(outcome("first(reduce range(999) as $n (0; $n, 1))").is_err());
    }

    #[test]
    fn only_items_that_still_exist_count() {
        let outcome = |keeps_all: bool| {
            isolated(0, move || {
                ITEMS_LEFT.set(10);
                let arrays = (0..20).map(|_| Val::from_iter([Val::Null]));
                if keeps_all {
                    drop(Val::from_iter(arrays))
                } else {
                    arrays.for_each(drop)
                }
            })
        };
        assert_eq!(outcome(false), Ok(()));
        assert_eq!(outcome(true), Err(TOO_MUCH_WORK.to_owned()));
    }
}
