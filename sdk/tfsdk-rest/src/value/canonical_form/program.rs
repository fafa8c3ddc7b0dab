//! Runs the expression of an `equal`. Only the feature `jq` can declare one.

use super::NoForm;
use tfsdk::value::json::Json;

#[cfg(feature = "jq")]
pub(super) fn run(jq: &str, input: &Json) -> Result<Json, NoForm> {
    let program =
        tfsdk_jq::Program::compile(jq).map_err(|mistake| NoForm::Failed(mistake.message))?;
    let no_variables = tfsdk_jq::VARIABLES.map(|_| Json::Null.to_string());
    let output = program
        .run(input.to_string(), no_variables)
        .map_err(NoForm::Failed)?;
    Json::parse(&output.json).map_err(|error| NoForm::Failed(format!("its result is {error}")))
}

/// Those of `members` that `jq` names.
#[cfg(feature = "jq")]
pub(super) fn named<'a>(jq: &str, members: &[&'a str]) -> Vec<&'a str> {
    let program = tfsdk_jq::Program::compile(jq);
    program.map_or(Vec::new(), |program| program.named_members(members))
}

/// Whether `jq` certainly reads `member` of its input.
#[cfg(feature = "jq")]
pub(super) fn reads(jq: &str, member: &str) -> bool {
    tfsdk_jq::Program::compile(jq).is_ok_and(|program| {
        let read = program.read_members();
        read.is_some_and(|members| members.contains(&member))
    })
}

#[cfg(not(feature = "jq"))]
pub(super) fn run(_: &str, _: &Json) -> Result<Json, NoForm> {
    let why = "the provider was built without the feature `jq`";
    Err(NoForm::Failed(why.to_owned()))
}

#[cfg(not(feature = "jq"))]
pub(super) fn named<'a>(_: &str, members: &[&'a str]) -> Vec<&'a str> {
    members.to_vec()
}

#[cfg(not(feature = "jq"))]
pub(super) fn reads(_: &str, _: &str) -> bool {
    false
}
