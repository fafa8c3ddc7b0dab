//! Two values side by side in a message, so that their difference shows and their secrets do not.

use super::{MASK, Secrets, Shown};
use crate::declaration::Kind;
use crate::value::equality::json_text;
use crate::value::{decode_quietly, untyped};
use tfsdk::Value;
use tfsdk_conventions::secret;

/// How many characters are shown before the first difference of long values.
const CONTEXT: usize = 30;

impl Secrets {
    /// Formats both values with secrets masked. Long ones are shown as JSON from just before their first difference.
    pub(crate) fn shown_pair(&self, values: [&Value; 2], limit: usize) -> [Shown; 2] {
        let masked = values.map(|value| self.masked_value(&without_credentials(value)));
        let describe = |one: &Value| self.shown(&one.describe(), limit);
        let whole = masked.each_ref().map(describe);
        if !whole.iter().any(|one| one.as_str().contains('…')) {
            return whole;
        }
        let [left, right] = masked.map(|one| text(&document(&one).unwrap_or(one)));
        let same = left.chars().zip(right.chars()).take_while(|(a, b)| a == b);
        match same.count().checked_sub(CONTEXT) {
            Some(start @ 1..) => [left, right].map(|one| {
                let rest = String::from_iter(one.chars().skip(start));
                self.shown(&format!("…{rest}"), limit)
            }),
            _ => whole,
        }
    }
}

/// No attribute declares the members of a document or the entries of a map as secret, so their names decide.
fn without_credentials(value: &Value) -> Value {
    let entry = |(name, one): (&String, &Value)| {
        let is_secret = one.as_str().is_some() && secret::mentions_credential(name);
        let shown = is_secret.then(|| Value::string(MASK));
        let shown = shown.unwrap_or_else(|| without_credentials(one));
        (name.clone(), shown)
    };
    match value.undynamic() {
        Value::List(all) | Value::Set(all) => Value::list(all.iter().map(without_credentials)),
        Value::Map(all) | Value::Object(all) => Value::map(all.iter().map(entry)),
        scalar => {
            let pair = document(scalar).map(|one| [text(&without_credentials(&one)), text(&one)]);
            let changed = pair.filter(|[masked, whole]| masked != whole);
            changed.map_or_else(|| scalar.clone(), |[masked, _]| Value::String(masked))
        }
    }
}

fn document(value: &Value) -> Option<Value> {
    let json = json_text::parse_document(value.as_str()?)?;
    Some(decode_quietly(&Kind::Dynamic, &json))
}

fn text(value: &Value) -> String {
    untyped::json(value).unwrap_or_default().to_string()
}
