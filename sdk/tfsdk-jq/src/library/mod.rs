//! The functions that expressions can call: those of `jaq-core`, the native ones of this folder, and `DEFINITIONS`.

mod collections;
mod dates;
mod definitions;
mod patterns;
mod rows;
mod scalars;
mod time_formats;

pub(crate) use time_formats::is_time_format;

use crate::budget::Machine;
use crate::value::Val;
use jaq_core::load::{self, parse::Def};
use jaq_core::native::{Fun, bome, v};
use jaq_core::{Native, RunPtr, ValT};

/// A native function of the input and of at most two values.
macro_rules! native {
    ($name:literal, $function:expr) => {
        native($name, 0, |(_, input)| bome($function(&input)))
    };
    ($name:literal, $function:expr, 1) => {
        native($name, 1, |(mut context, input)| {
            bome($function(&input, &context.pop_var()))
        })
    };
    ($name:literal, $function:expr, 2) => {
        native($name, 2, |(mut context, input)| {
            let second = context.pop_var();
            bome($function(&input, &context.pop_var(), &second))
        })
    };
}

fn native(name: &'static str, arity: usize, run: RunPtr<Machine>) -> Fun<Machine> {
    (name, v(arity), Native::<Machine>::new(run))
}

pub(crate) fn natives() -> impl Iterator<Item = Fun<Machine>> {
    jaq_core::funs().chain([
        native!("null", |_| Ok(Val::Null)),
        native!("type", |input: &Val| Ok(Val::string(input.type_name()))),
        native!("length", collections::length),
        native!("has", collections::has, 1),
        native!("contains", collections::contains, 1),
        native!("indices", collections::indices, 1),
        native!("reverse", collections::reverse),
        native!("_sort_by", collections::sort_by, 1),
        native!("_group_by", collections::group_by, 1),
        native!("_add", collections::add),
        native!("_from_entries", collections::from_entries),
        native!("_join", collections::join, 1),
        native!("floor", scalars::floor),
        native!("ceil", scalars::ceil),
        native!("round", scalars::round),
        native!("trunc", scalars::trunc),
        native!("pow", |_, base, exponent| scalars::pow(base, exponent), 2),
        native!("tonumber", scalars::to_number),
        native!("toboolean", scalars::to_boolean),
        native!("_string", |input: &Val| input
            .as_str()
            .map(|_| input.clone())),
        native!("tojson", scalars::to_json),
        native!("fromjson", scalars::from_json),
        native!("explode", scalars::explode),
        native!("implode", scalars::implode),
        native!("utf8bytelength", scalars::byte_length),
        native!("ascii_downcase", scalars::downcase),
        native!("ascii_upcase", scalars::upcase),
        native!("startswith", scalars::starts_with, 1),
        native!("endswith", scalars::ends_with, 1),
        native!("ltrim", scalars::trim_start),
        native!("rtrim", scalars::trim_end),
        native!("@base64", |input: &Val| scalars::encode_base64(
            &input.clone().into_string()
        )),
        native!("@base64d", scalars::decode_base64),
        native!("@uri", |input: &Val| scalars::encode_uri(
            &input.clone().into_string()
        )),
        native!("@urid", scalars::decode_uri),
        native!("@csv", rows::csv),
        native!("@tsv", rows::tsv),
        native!("_matches", patterns::matches, 2),
        native!("test", patterns::test, 2),
        native!("_cut", patterns::cut, 2),
        native!("_splice", patterns::splice, 1),
        native!("gmtime", dates::gmtime),
        native!("mktime", dates::mktime),
        native!("strftime", dates::strftime, 1),
        native!("strptime", dates::strptime, 1),
        native!("fromdate", dates::from_date),
    ])
}

/// A later definition hides an earlier one, so ours come last.
pub(crate) fn definitions<'s>() -> Vec<Def<&'s str>> {
    let own = load::parse(definitions::DEFINITIONS, |parser| parser.defs());
    let mut all: Vec<Def<&'s str>> = Vec::from_iter(jaq_core::defs());
    all.extend(own.unwrap_or_default());
    all
}

/// The names of the functions, without the internal ones.
pub(crate) fn names() -> Vec<&'static str> {
    let defined = definitions().into_iter().map(|definition| definition.name);
    let all = defined.chain(natives().map(|(name, ..)| name));
    all.filter(|name| !name.starts_with('_')).collect()
}
