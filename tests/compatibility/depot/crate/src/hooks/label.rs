//! Hooks of `depot_label`: the API stores texts with a prefix.

use crate::keys::label::{ID, TEXT};
use tfsdk_rest::hooks::{Change, Json, Known, Maybe, Outcome, Outgoing, Planning};

pub fn plan(planning: &mut Planning<'_>) -> Outcome {
    let (text, before) = (planning.plan().get(TEXT), planning.prior().get(TEXT));
    if text == Maybe::Known(String::new()) {
        return Err("a label cannot be empty.".to_owned());
    }
    if planning.change() == Change::Update && text != before {
        planning.warn("The label is printed again", "Its text changes.");
    }
    Ok(())
}

pub fn before_create(call: &mut Outgoing, known: Known<'_>) -> Outcome {
    call.query("preview", &known.config.get(TEXT).known_or_default());
    Ok(())
}

pub fn before_read(call: &mut Outgoing, _: Known<'_>) -> Outcome {
    call.query("view", "full");
    Ok(())
}

pub fn after_read(object: &mut Json, _: Known<'_>) -> Outcome {
    if let Some(text) = object.pointer("/printed/text").cloned() {
        object.insert("/text", text);
    }
    Ok(())
}

pub fn after_delete(known: Known<'_>) -> Outcome {
    let id = known.prior.get(ID).into_known();
    id.map(drop).ok_or("the label had no id.".to_owned())
}

pub fn encode_text(value: &mut Json) -> Outcome {
    *value = Json::from(format!("label:{}", value.as_str().unwrap_or_default()));
    Ok(())
}

pub fn decode_text(value: &mut Json) -> Outcome {
    if let Some(text) = value.as_str().and_then(|text| text.strip_prefix("label:")) {
        *value = Json::from(text.to_owned());
    }
    Ok(())
}
