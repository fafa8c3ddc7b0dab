//! Makes the calls of `calls`. The runtime takes `&'static` data, so their arguments are leaked until the program ends.

/// `call!(get(path))` is `declared::get(path)`.
macro_rules! call {
    ($($item:tt)+) => { $crate::backend::declared::$($item)+ };
}

/// `set!(built.wraps(name))` is `built = built.wraps(name)`.
macro_rules! set {
    ($built:ident.$($call:tt)+) => { $built = $built.$($call)+ };
}

pub mod declared {
    pub use tfsdk_rest::Beside;
    pub use tfsdk_rest::declaration::*;
    pub use tfsdk_rest::hooks::{BeforeRequest, PlanAttribute, Validate};

    pub type Attributes = &'static [Attribute];
}

pub type Text = &'static str;
pub type SourceCode = Text;
pub type Slice<T> = &'static [T];
pub type Reference<T> = &'static T;

pub fn text(text: &str) -> Text {
    text.to_owned().leak()
}

pub fn source_code(code: &str) -> SourceCode {
    text(code)
}

pub fn digits<T>(number: T) -> T {
    number
}

pub fn slice<T>(elements: impl IntoIterator<Item = T>) -> Slice<T> {
    Box::leak(elements.into_iter().collect())
}

pub fn reference<T>(value: T) -> Reference<T> {
    Box::leak(Box::new(value))
}
