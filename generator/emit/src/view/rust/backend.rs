//! Prints the calls of `calls`: each gives an `Expression` in place of a value of the declaration.
//!
//! Names come only from the macros' tokens, and every string is printed as a literal, so no text of a document becomes code.

use super::expression::{self, Expression, atom};
use tfsdk_conventions::Safeguard;

/// `call!(get(path))` prints `get("/pets")`, and `call!(Body::Full)` prints `Body::Full`.
macro_rules! call {
    ($first:ident $(:: $name:ident)* ($($argument:expr),* $(,)?)) => {
        $crate::view::rust::expression::call(
            concat!(stringify!($first) $(, "::", stringify!($name))*),
            [$($crate::view::rust::backend::Print::print($argument)),*],
        )
    };
    ($first:ident $(:: $name:ident)*) => {
        $crate::view::rust::expression::atom(concat!(stringify!($first) $(, "::", stringify!($name))*))
    };
}

/// `set!(built.wraps(name))` appends `.wraps("pet")` to `built`.
macro_rules! set {
    ($built:ident.$method:ident($($argument:expr),* $(,)?)) => {
        $built = $built.method(
            stringify!($method),
            [$($crate::view::rust::backend::Print::print($argument)),*],
        )
    };
}

/// The types of the declaration that `calls` names.
pub mod declared {
    macro_rules! expressions {
        ($($name:ident)+) => { $(pub type $name = super::Expression;)+ };
    }

    expressions! {
        Action Argument Attribute Attributes Authentication BeforeRequest Beside Binding Body Change
        Clear Connection Constraint DataSource Element Ephemeral Equality Form Gone Grant HookArgument
        Hooks IfMatch Kind Layout Literal Login LoginOutput LoginRequest Mask Migration Operation
        Paging Parameter Part Placement PlanAttribute Provider Resource Server SoftDelete Step Then
        Told Validate Validator Variable Wait Whole
    }

    pub use tfsdk_conventions::Safeguard;
}

pub type Text = String;
pub type SourceCode = Expression;
pub type Slice<T> = Vec<T>;
pub struct Reference<T>(T);

pub use expression::source_code;

pub fn text(text: &str) -> Text {
    text.to_owned()
}

/// A number that may be long, with its digits in groups, as clippy asks for.
pub fn digits(number: impl Into<u64>) -> Expression {
    let text = number.into().to_string();
    let mut grouped = String::new();
    for (position, digit) in text.chars().enumerate() {
        if position > 0 && text.len() > 4 && (text.len() - position).is_multiple_of(3) {
            grouped.push('_');
        }
        grouped.push(digit);
    }
    atom(grouped)
}

pub fn slice<T>(elements: impl IntoIterator<Item = T>) -> Slice<T> {
    elements.into_iter().collect()
}

pub fn reference<T>(value: T) -> Reference<T> {
    Reference(value)
}

/// An argument of a call.
pub trait Print {
    fn print(self) -> Expression;
}

impl Print for Expression {
    fn print(self) -> Expression {
        self
    }
}

impl Print for Text {
    fn print(self) -> Expression {
        expression::string(&self)
    }
}

impl Print for Safeguard {
    fn print(self) -> Expression {
        atom(format!("Safeguard::{self:?}"))
    }
}

impl<T: Print> Print for Slice<T> {
    fn print(self) -> Expression {
        expression::slice(self.into_iter().map(Print::print).collect())
    }
}

impl<T: Print> Print for Reference<T> {
    fn print(self) -> Expression {
        expression::reference(self.0.print())
    }
}

impl Print for Reference<[Text; 2]> {
    fn print(self) -> Expression {
        Vec::from(self.0).print()
    }
}

impl<A: Print, B: Print> Print for (A, B) {
    fn print(self) -> Expression {
        expression::tuple([self.0.print(), self.1.print()])
    }
}

macro_rules! print_as_displayed {
    ($($scalar:ty),+) => {
        $(impl Print for $scalar {
            fn print(self) -> Expression {
                atom(self.to_string())
            }
        })+
    };
}

print_as_displayed!(bool, u16, u32, u64, i64, usize);
