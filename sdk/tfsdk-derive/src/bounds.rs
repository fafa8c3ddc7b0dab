//! Generates `where` clauses for the derived impls, so that a field type without the required trait causes one compile
//! error instead of dozens.

use crate::container::Container;
use crate::field::Field;
use crate::field_type;
use proc_macro2::TokenStream;
use quote::{quote, quote_spanned};
use syn::spanned::Spanned;

/// The `where` clause for the field types. Known primitive types are omitted, so most models have none.
pub(crate) fn where_clause(container: &Container) -> Option<TokenStream> {
    let tfsdk = &container.tfsdk;
    let needed: Vec<_> = container
        .fields
        .iter()
        .filter(|field| !field_type::is_plain(field_type::innermost(&field.ty)))
        .map(|field| bound(tfsdk, field))
        .collect();
    (!needed.is_empty()).then(|| quote!(where #(#needed,)*))
}

fn bound(tfsdk: &TokenStream, field: &Field) -> TokenStream {
    let ty = field_type::innermost(&field.ty);
    let needed = needed(tfsdk, field);
    quote_spanned!(ty.span()=> #ty: #needed)
}

/// The expression for the nesting depth of the field's type, which is also the first use of its required trait.
pub(crate) fn depth(tfsdk: &TokenStream, field: &Field) -> TokenStream {
    let ty = field_type::innermost(&field.ty);
    let needed = needed(tfsdk, field);
    quote_spanned!(ty.span()=> <#ty as #needed>::DEPTH)
}

/// The required trait, with the span of the field's type so that errors point there.
fn needed(tfsdk: &TokenStream, field: &Field) -> TokenStream {
    let span = field_type::innermost(&field.ty).span();
    let path = match field.block {
        Some(_) => quote!(#tfsdk::model::Model),
        None => quote!(#tfsdk::model::AttributeType),
    };
    path.into_iter()
        .map(|mut token| {
            token.set_span(span);
            token
        })
        .collect()
}
