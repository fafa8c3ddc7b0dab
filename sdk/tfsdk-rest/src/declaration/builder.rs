//! Declares a struct with its constructor and its `const` setters, so that each field is written once.
//!
//! ```text
//! builder! {
//!     pub struct Operation {
//!         pub path: &'static str,                               // an argument of `Operation::new`
//!     }
//!     defaults {
//!         pub wraps: &'static str = "" => wraps(_),             // `.wraps("pet")` stores its argument
//!         pub mask: Option<Mask> = None => mask(Some(Mask)),    // `.mask(mask)` stores `Some(mask)`
//!         pub scim: bool = false => scim(),                     // `.scim()` stores `true`
//!         pub supplies: &'static [&'static str] = &[],          // no setter, or a hand-written one
//!     }
//! }
//! ```

macro_rules! builder {
    (
        $(#[$meta:meta])*
        pub struct $name:ident {
            $($(#[$required_doc:meta])* $required_vis:vis $required:ident: $required_type:ty,)*
        }
        defaults {
            $($(#[$doc:meta])* $vis:vis $field:ident: $type:ty = $default:expr $(=> $method:ident $stored:tt)?,)*
        }
    ) => {
        $(#[$meta])*
        pub struct $name {
            $($(#[$required_doc])* $required_vis $required: $required_type,)*
            $($(#[$doc])* $vis $field: $type,)*
        }

        impl $name {
            /// Takes the fields that have no default.
            #[allow(clippy::new_without_default, reason = "a `static` cannot call `Default::default`")]
            pub const fn new($($required: $required_type),*) -> Self {
                Self { $($required,)* $($field: $default,)* }
            }

            $(setter! { $(#[$doc])* $field: $type $(=> $method $stored)? })*
        }
    };
}

macro_rules! setter {
    ($(#[$doc:meta])* $field:ident: $type:ty) => {};
    ($(#[$doc:meta])* $field:ident: $type:ty => $method:ident()) => {
        $(#[$doc])*
        pub const fn $method(mut self) -> Self {
            self.$field = true;
            self
        }
    };
    ($(#[$doc:meta])* $field:ident: $type:ty => $method:ident(_)) => {
        $(#[$doc])*
        pub const fn $method(mut self, $field: $type) -> Self {
            self.$field = $field;
            self
        }
    };
    ($(#[$doc:meta])* $field:ident: $type:ty => $method:ident(Some($value:ty))) => {
        $(#[$doc])*
        pub const fn $method(mut self, $field: $value) -> Self {
            self.$field = Some($field);
            self
        }
    };
}
