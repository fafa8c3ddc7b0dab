//! Helpers for parsing the options in `#[tfsdk(…)]`.

use syn::meta::ParseNestedMeta;
use syn::punctuated::Punctuated;
use syn::{Attribute, LitStr, Token};

pub(crate) fn tfsdk_attributes(attributes: &[Attribute]) -> impl Iterator<Item = &Attribute> {
    attributes
        .iter()
        .filter(|attribute| attribute.path().is_ident("tfsdk"))
}

/// The option's name; empty for a path with several segments.
pub(crate) fn name(meta: &ParseNestedMeta<'_>) -> String {
    meta.path
        .get_ident()
        .map(ToString::to_string)
        .unwrap_or_default()
}

/// The error for an option that is not in `known`.
pub(crate) fn unknown(meta: &ParseNestedMeta<'_>, known: &[&str]) -> syn::Error {
    let list = known
        .iter()
        .map(|word| format!("`{word}`"))
        .collect::<Vec<_>>()
        .join(", ");
    meta.error(format!("unknown option; expected one of {list}"))
}

/// The strings in `option("…", "…")`; at least one.
pub(crate) fn string_list(meta: &ParseNestedMeta<'_>) -> syn::Result<Vec<LitStr>> {
    let inside;
    syn::parenthesized!(inside in meta.input);
    let string_list = Punctuated::<LitStr, Token![,]>::parse_terminated(&inside)?;
    if string_list.is_empty() {
        return Err(meta.error("name at least one attribute"));
    }
    Ok(string_list.into_iter().collect())
}
