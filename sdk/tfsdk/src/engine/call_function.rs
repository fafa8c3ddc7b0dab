//! Runs a provider function for `CallFunction`, checking its arguments and result against its signature.

use super::faults::{BUG, Faults};
use super::guard;
use crate::function::{Arguments, CallRequest, Function, FunctionError, Passing, Signature};
use crate::path::is_identifier;
use crate::{AttributePath, Context, Diagnostics, Value};
use std::collections::BTreeSet;

/// Calls the function. The result has the signature's type, and is known if the arguments are.
pub(crate) async fn call(
    function: &dyn Function,
    signature: &Signature,
    context: &Context,
    arguments: Vec<Value>,
) -> Result<Value, FunctionError> {
    if let Some(result) = check_arguments(signature, &arguments)? {
        return Ok(result);
    }
    let known = arguments.iter().all(Value::is_wholly_known);
    let arguments = Arguments::new(arguments, signature.parameters.len());
    let request = CallRequest {
        context,
        arguments: &arguments,
    };
    let work = function.call(request);
    let result = match guard::run(function.name(), "calling the function", work).await {
        Ok(outcome) => outcome?,
        Err(panic) => return Err(to_function_error(&panic)),
    };
    let wrong = |what: String| {
        let name = function.name();
        FunctionError::new(format!("{name} returned an invalid result: {what}. {BUG}"))
    };
    result
        .conforms(&signature.returns)
        .map_err(|(path, message)| {
            wrong(if path.is_root() {
                message.to_string()
            } else {
                format!("{path}: {message}")
            })
        })?;
    if known && !result.is_wholly_known() {
        let what = "the result is unknown, although all arguments are known";
        return Err(wrong(what.to_owned()));
    }
    Ok(result)
}

/// Joins diagnostics into one error, since a function's response cannot carry diagnostics.
pub(crate) fn to_function_error(diagnostics: &Diagnostics) -> FunctionError {
    let lines: Vec<_> = diagnostics
        .iter()
        .map(|found| format!("{}: {}", found.summary, found.detail))
        .collect();
    FunctionError::new(lines.join("\n"))
}

/// Checks the arguments. Returns an unknown result if an unknown argument means that the function is not called.
fn check_arguments(
    signature: &Signature,
    arguments: &[Value],
) -> Result<Option<Value>, FunctionError> {
    let (wanted, given) = (signature.parameters.len(), arguments.len());
    if given < wanted || (given > wanted && signature.variadic.is_none()) {
        return Err(FunctionError::new(format!(
            "the function takes {wanted} arguments, but received {given}"
        )));
    }
    let mut result = None;
    for (index, value) in arguments.iter().enumerate() {
        let Some(parameter) = signature.parameter_at(index) else {
            continue;
        };
        let wrong = |text: String| FunctionError::of_argument(index, text);
        value
            .conforms(&parameter.value_type)
            .map_err(|(_, message)| wrong(message.to_string()))?;
        if value.is_null() && parameter.null == Passing::Withheld {
            return Err(wrong("must not be null".to_owned()));
        }
        if !value.is_wholly_known() && parameter.unknown == Passing::Withheld {
            result = Some(Value::unknown());
            continue;
        }
        if value.is_null() || value.is_unknown() {
            continue;
        }
        let mut found = Diagnostics::new();
        for validator in &parameter.validators {
            validator.validate(&AttributePath::root(), value, &mut found);
        }
        if found.has_errors() {
            let texts: Vec<_> = found.iter().map(|found| found.detail.clone()).collect();
            return Err(wrong(texts.join(" ")));
        }
    }
    Ok(result)
}

/// Checks a signature against what Terraform accepts.
pub(crate) fn check_signature(name: &str, signature: &Signature) -> Diagnostics {
    let owner = format!("function {name}");
    let mut faults = Faults::new(&owner, "The provider has an invalid function");
    let mut fault = |what: String| faults.at_path(AttributePath::root(), what);
    if !is_identifier(name) {
        fault("the function name is not a valid identifier.".to_owned());
    }
    if signature.returns.has_dynamic_elements() {
        fault(
            "the return type is a collection with dynamic elements, which is not supported."
                .to_owned(),
        );
    }
    let mut names = BTreeSet::new();
    for parameter in signature.parameters.iter().chain(&signature.variadic) {
        let shown = &parameter.name;
        if !is_identifier(shown) {
            fault(format!(
                "the parameter name {shown:?} is not a valid identifier."
            ));
        }
        if !names.insert(shown.as_ref()) {
            fault(format!("two parameters are named {shown:?}."));
        }
        if parameter.value_type.has_dynamic_elements() {
            fault(format!(
                "the parameter {shown:?} is a collection with dynamic elements, which is not supported."
            ));
        }
    }
    faults.diagnostics
}
