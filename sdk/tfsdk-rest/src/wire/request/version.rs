//! Puts the version that was last read into the body of an update, so that the API rejects a concurrent change.

use super::decision::Transition;
use super::{Content, Phase, encode, stated};
use crate::declaration::{Attribute, IfMatch, Operation, Wire};
use crate::failure::Failure;
use tfsdk::value::json::Json;
use tfsdk_conventions::placeholder;

/// Puts the prior version into the body of an update, if the state has one. A JSON Patch, whose paths start with
/// `around`, gets it as a `test` (RFC 6902, 4.6).
pub(super) fn put(
    json: &mut Json,
    operation: &Operation,
    attributes: &[Attribute],
    content: Content<'_>,
    around: &str,
) -> Result<(), Failure> {
    let (Some(IfMatch::Field(name)), Phase::Update) = (operation.if_match, content.phase) else {
        return Ok(());
    };
    let step = Transition {
        phase: content.phase,
        wanted: content.prior,
        prior: content.prior,
    };
    let found = stated::named(name, attributes, step).filter(|(_, part, _)| !part.prior.is_null());
    let Some((attribute, part, place)) = found else {
        return Ok(());
    };
    // A version under another name is beside the object if the envelope has a place for it.
    let frame = stated::frame(operation).unwrap_or_default();
    let is_in_frame = placeholder::in_template(frame).any(|address| address == name);
    if is_in_frame && matches!(attribute.wire, Wire::Different(_)) {
        return Ok(());
    }
    let version = encode::json(&attribute.kind, part.prior, content.phase).map_err(Failure::new)?;
    match json {
        Json::Array(commands) => {
            let test = [
                ("op", Json::String("test".to_owned())),
                ("path", Json::String(format!("{around}{place}"))),
                ("value", version),
            ];
            commands.insert(0, test.into_iter().collect());
        }
        object => {
            object.insert(&place, version);
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::declaration::{Body, integer, object, patch, put, string};
    use crate::wire::request::{Decision, Request, Source};
    use tfsdk::Value;

    static META: &[Attribute] = &[integer("revision").computed().changes_on_update()];
    static ATTRIBUTES: &[Attribute] = &[
        string("name").required(),
        string("mark")
            .computed()
            .changes_on_update()
            .wire("/meta/mark"),
        object("meta", META).computed().changes_on_update(),
    ];

    fn sent(operation: &'static Operation, mark: Value) -> String {
        let of = |name: &str, mark, revision| {
            let meta = Value::object([("revision", revision)]);
            Value::object([("name", name.into()), ("mark", mark), ("meta", meta)])
        };
        let prior = of("Tea", mark, 7.into());
        let plan = of("Chai", Value::unknown(), Value::unknown());
        let source = Source {
            attributes: ATTRIBUTES,
            path_parameters: &[],
            arguments: &prior,
        };
        let content = Content {
            phase: Phase::Update,
            config: &plan,
            plan: &plan,
            prior: &prior,
            unchanged: &[],
        };
        let current = Json::parse(r#"{"name": "Tea", "meta": {"mark": "new"}}"#).unwrap();
        let request = Request::build_onto(
            operation,
            source,
            Some(&Decision::of(ATTRIBUTES, content)),
            crate::wire::request::Others::echoing(&current),
        );
        let body = request.unwrap().body.unwrap_or_default();
        String::from_utf8(body.to_vec()).unwrap()
    }

    #[test]
    fn a_change_has_the_version_that_was_read_last() {
        const MARK: IfMatch = IfMatch::Field("mark");
        static PARTIAL: Operation = patch("/d").if_match(MARK);
        static FULL: Operation = put("/d").if_match(MARK).wraps("drink");
        static ECHO: Operation = put("/d").if_match(MARK).body(Body::Echo);
        static COMMANDS: Operation = patch("/d").if_match(MARK).body(Body::JsonPatch);
        static DEEP: Operation = patch("/d").if_match(IfMatch::Field("meta.revision"));
        for (operation, body) in [
            (&PARTIAL, r#"{"name":"Chai","meta":{"mark":"m"}}"#),
            (&FULL, r#"{"drink":{"name":"Chai","meta":{"mark":"m"}}}"#),
            (&ECHO, r#"{"name":"Chai","meta":{"mark":"m"}}"#),
            (
                &COMMANDS,
                r#"[{"op":"test","path":"/meta/mark","value":"m"},{"op":"add","path":"/name","value":"Chai"}]"#,
            ),
            (&DEEP, r#"{"name":"Chai","meta":{"revision":7}}"#),
        ] {
            assert_eq!(sent(operation, "m".into()), body);
        }
        assert_eq!(sent(&PARTIAL, Value::Null), r#"{"name":"Chai"}"#);
    }
}
