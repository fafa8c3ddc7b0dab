//! Hooks of `forge_anvil`: the API stores marks with a prefix.

use tfsdk_rest::hooks::{Json, Known, Outcome, Outgoing};

/// `encode_mark` does not run on a template.
pub fn before_then(call: &mut Outgoing, _: Known<'_>) -> Outcome {
    let text = call.body().and_then(|body| body.pointer_mut("/text"));
    text.map_or(Ok(()), encode_mark)
}

pub fn encode_mark(value: &mut Json) -> Outcome {
    *value = Json::from(format!("mark:{}", value.as_str().unwrap_or_default()));
    Ok(())
}

pub fn decode_mark(value: &mut Json) -> Outcome {
    if let Some(text) = value.as_str().and_then(|text| text.strip_prefix("mark:")) {
        *value = Json::from(text.to_owned());
    }
    Ok(())
}

pub fn decode_grade(value: &mut Json) -> Outcome {
    *value = Json::from(value.as_str().unwrap_or_default().to_lowercase());
    Ok(())
}
