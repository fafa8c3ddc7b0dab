//! Default values of attributes: static, or computed by a function.

use crate::Value;
use std::fmt;
use std::sync::Arc;

/// The value used when the attribute is not configured.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum DefaultValue {
    /// Always the same value.
    Static(Value),
    /// Computed on demand.
    Made(MadeDefault),
}

impl DefaultValue {
    pub(crate) fn value(&self) -> Value {
        match self {
            Self::Static(value) => value.clone(),
            Self::Made(made) => (made.make)(),
        }
    }
}

/// A default computed by a function.
#[derive(Clone)]
pub struct MadeDefault {
    make: Arc<dyn Fn() -> Value + Send + Sync>,
}

impl MadeDefault {
    pub(super) fn new(make: impl Fn() -> Value + Send + Sync + 'static) -> Self {
        Self {
            make: Arc::new(make),
        }
    }
}

/// Equal only if both share the same closure.
impl PartialEq for MadeDefault {
    fn eq(&self, other: &Self) -> bool {
        Arc::ptr_eq(&self.make, &other.make)
    }
}

impl Eq for MadeDefault {}

impl fmt::Debug for MadeDefault {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("MadeDefault")
    }
}
