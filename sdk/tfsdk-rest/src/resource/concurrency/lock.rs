//! Named locks that make writes run one at a time. They hold within this process, across provider blocks.
//!
//! With `lock: stand/{stand}` in the mapping, all drinks with `stand = "north"` take the lock `stand/north`. An update that
//! moves a drink to `south` takes both locks.

use crate::client::why;
use crate::declaration::Resource;
use crate::failure::Failure;
use crate::value::look_up;
use crate::wire::request::argument;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex, PoisonError, Weak};
use tfsdk::{Context, Value};
use tfsdk_conventions::Template;
use tokio::sync::{Mutex as AsyncMutex, OwnedMutexGuard};

/// The mutexes by name. One lives while a write holds it or waits for it.
static MUTEXES: Mutex<BTreeMap<String, Weak<AsyncMutex<()>>>> = Mutex::new(BTreeMap::new());

pub(crate) type Lock = OwnedMutexGuard<()>;

/// Takes the lock that the mapping declares, once for each distinct key among `objects`, such as the prior state and
/// the plan. The keys are sorted, so that two writes cannot wait for each other.
pub(crate) async fn lock(
    declaration: &'static Resource,
    context: &Context,
    objects: &[&Value],
) -> Result<Vec<Lock>, Failure> {
    let template = declaration.binding.lock;
    if template.is_empty() {
        return Ok(Vec::new());
    }
    let keys = objects.iter().map(|object| key(template, object));
    let mut locks = Vec::new();
    for key in keys.collect::<BTreeSet<_>>() {
        // The prefix keeps these names apart from the URLs by which `shared_object` locks.
        locks.push(acquire(&format!("lock {key}"), context).await?);
    }
    Ok(locks)
}

/// Fills in the lock key template, such as `stand/{stand}`. An unknown value is empty.
fn key(template: &str, object: &Value) -> String {
    let mut key = String::new();
    let mut rest = template;
    while let Some((before, name, after)) = Template::new(rest).split_first() {
        key.push_str(before);
        let value = look_up(object, name).and_then(argument).unwrap_or_default();
        // Without escaping, `{a}/{b}` would give the same key for `x/y` and `z` as for `x` and `y/z`.
        key.push_str(&value.replace('%', "%25").replace('/', "%2F"));
        rest = after;
    }
    key + rest
}

/// The lock `name`, if it is free.
pub(super) fn try_acquire(name: &str) -> Option<Lock> {
    mutex(name).try_lock_owned().ok()
}

/// Waits for the lock `name`.
///
/// # Errors
/// The RPC is cancelled or times out first.
pub(crate) async fn acquire(name: &str, context: &Context) -> Result<Lock, Failure> {
    let mutex = mutex(name);
    tokio::select! {
        biased;
        () = context.cancelled() => Err(Failure::new(format!(
            "Nothing was changed because {} while the provider was waiting for another change to \
             the same object or its parent. Apply again.",
            why(context)
        ))),
        mutex = mutex.lock_owned() => Ok(mutex),
    }
}

/// The mutex for `name`. Also drops the entries of those that nobody uses any more.
fn mutex(name: &str) -> Arc<AsyncMutex<()>> {
    let mut mutexes = MUTEXES.lock().unwrap_or_else(PoisonError::into_inner);
    mutexes.retain(|_, mutex| mutex.strong_count() > 0);
    if let Some(mutex) = mutexes.get(name).and_then(Weak::upgrade) {
        return mutex;
    }
    let mutex = Arc::<AsyncMutex<()>>::default();
    mutexes.insert(name.to_owned(), Arc::downgrade(&mutex));
    mutex
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::time::Duration;
    use tokio_util::sync::CancellationToken;

    #[test]
    fn a_key_has_the_values_of_its_attributes() {
        let object = Value::object([("stand", "n/1".into()), ("id", 7.into())]);
        assert_eq!(key("stand/{stand}", &object), "stand/n%2F1");
        assert_eq!(key("{id}", &object), "7");
        assert_eq!(key("all of {other}", &object), "all of ");
        assert_eq!(key("all", &object), "all");
    }

    #[tokio::test(start_paused = true)]
    async fn one_at_a_time_by_name() {
        let context = Context::default();
        let north = acquire("turns north", &context).await.unwrap();
        acquire("turns south", &context).await.unwrap();
        let soon = Duration::from_millis(50);
        let again = tokio::time::timeout(soon, acquire("turns north", &context)).await;
        assert!(again.is_err(), "two at once");
        drop(north);
        acquire("turns north", &context).await.unwrap();
    }

    #[tokio::test]
    async fn an_interrupt_ends_the_wait() {
        let stopping = CancellationToken::new();
        stopping.cancel();
        let failure = acquire("turns stopped", &Context::new(stopping)).await;
        let text = failure.unwrap_err().to_string();
        assert!(
            text.contains("Nothing was changed because Terraform was interrupted"),
            "{text}"
        );
    }
}
