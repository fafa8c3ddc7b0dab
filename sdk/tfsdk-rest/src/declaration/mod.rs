//! The types and `const` builders that declare a provider as `static` data.
//!
//! A [`Provider`] lists [`Resource`]s. Each has [`Attribute`]s and a [`Binding`] to API
//! [`Operation`]s.
//!
//! # For maintainers
//!
//! | Question | Modules |
//! | --- | --- |
//! | How does a struct get its constructor and setters? | `builder` |
//! | What does the provider offer? | `provider`; `custom` for hand-written types |
//! | How does it reach the API? | `server`, `connection`; `parameter` for defaults of path parameters |
//! | How does it authenticate? | `authentication`; `grant` for tokens obtained at run time; `login` for the requests of a session |
//! | How is each type declared? | `resource`, `data_source`, `ephemeral`, `action` |
//! | How is an attribute declared? | `attribute`; `kind` for its type; `wire` for its location in requests and responses; `literal` for constants; `canonical` for its equality by an expression |
//! | Which values are valid, and which changes force a replacement? | `validator`, `constraint`; `form` for formats; `change` |
//! | How does an attribute stay small in memory? | `flags`, `compared` |
//! | How are the schema and the stored state shaped? | `layout`; `migration` between schema versions |
//! | Which operations manage an object? | `binding`; `element` for an object inside another; `then` for additional requests; `switch` for their effects |
//! | What does a request contain? | `operation`; `argument` for query parameters, headers and cookies; `content` for bodies other than JSON |
//! | What does an update send? | `update` for removed values and masks; `precondition` for optimistic locking |
//! | How is an object found? | `identity` after a create; `search` by another argument than its ID; `paging` in a list |
//! | Which other objects does a delete take? | `cascade` |
//! | When is an object ready, or gone? | `wait`, `gone` |
//! | Where can hand-written functions run? | `hooks`; `hook_argument` for their provider arguments |

#[macro_use]
mod builder;

mod action;
mod argument;
mod attribute;
mod authentication;
mod binding;
mod canonical;
mod cascade;
mod change;
mod compared;
mod connection;
mod constraint;
mod content;
mod custom;
mod data_source;
mod element;
mod ephemeral;
mod flags;
mod form;
mod gone;
mod grant;
mod hook_argument;
mod hooks;
mod identity;
mod kind;
mod layout;
mod literal;
mod login;
mod migration;
mod operation;
mod paging;
mod parameter;
mod precondition;
mod provider;
mod resource;
mod search;
mod server;
mod switch;
mod then;
mod update;
mod validator;
mod wait;
mod wire;

pub use action::Action;
pub use argument::{Argument, Style, attribute, constant, styled};
pub use attribute::{
    Attribute, Equality, Plan, Presence, Sent, boolean, dynamic, integer, json, list, map, number,
    object, scalar, set, string,
};
#[cfg(feature = "digest")]
pub use authentication::digest;
pub use authentication::{Authentication, Placement, Signing, api_key, basic, bearer};
pub use binding::{Binding, OnDestroy};
pub use canonical::{CanonicalForms, canonical_forms};
pub use cascade::{Cascade, cascade};
pub use change::Change;
pub use connection::{Connection, connection};
pub use constraint::{Constraint, constraint};
pub use content::{Part, Whole, bracketed, bytes_of, exploded, file, joined, text_of, typed};
pub use custom::{Custom, OwnDataSource, OwnFunction, OwnResource, custom};
pub use data_source::{DataSource, Lookup};
pub use element::{Element, element};
pub use ephemeral::{Ephemeral, Expires, expires_at, expires_in};
pub use form::Form;
pub use gone::{Gone, SoftDelete, deleted_at, deleted_once_set, gone, gone_with};
pub use grant::{
    Flow, Grant, OidcFlow, Source, client_credentials, granted, login, refresh_token,
    token_command, token_file, user_password,
};
pub use hook_argument::{HookArgument, hook_argument};
pub use hooks::{Expressions, Hooks, hooks};
pub use identity::{OnConflict, Told, told_by_answer, told_by_header};
pub use kind::{
    ANY_SCALAR, BOOLEAN, INTEGER, JSON, Kind, NUMBER, NUMBER_OR_BOOLEAN, STRING, Scalar,
    TEXT_OR_BOOLEAN, TEXT_OR_NUMBER, list_of, map_of, object_of, set_of,
};
pub use layout::{Layout, Nesting, Predecessor};
pub use literal::{Literal, boolean_value, json_value, number_value, text};
pub use login::{Login, LoginOutput, LoginRequest};
pub use migration::Migration;
pub use operation::{Body, Method, Operation, delete, get, patch, post, put};
pub use paging::{
    Pages, Paging, after_last, cursor, link_header, next_url, offset, offset_from, one_page,
    page_number,
};
pub use parameter::{Parameter, parameter};
pub use precondition::IfMatch;
pub use provider::{Endpoint, Provider};
pub use resource::Resource;
pub use search::{Search, search};
pub use server::{Server, Variable, server, variable};
pub use switch::{Switch, Switched, switch};
pub use tfsdk_conventions::Safeguard;
pub use then::{
    Then, When, after_create, after_delete, after_either, after_update, before_delete,
    further_read, member_edit,
};
pub use update::{Clear, Mask};
pub use validator::{
    Validator, alias_of, at_least, at_least_one_of, at_most, conflicts_with, exactly_one_of, form,
    greater_than, keys, length_at_least, length_at_most, less_than, multiple_of, needed_with,
    one_of, only_with, pattern, requires, size_at_least, size_at_most, unique,
};
pub use wait::{
    Consistency, Sign, Step, Wait, operation_at, operation_in_answer, operation_in_header, status,
    until_gone,
};
pub use wire::Wire;
