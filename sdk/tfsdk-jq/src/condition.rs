//! Runs an expression as a condition on arguments, of which some may be omitted.
//!
//! jq takes null for less than any number, so `.least <= .most` would forbid omitting `most`. As with SQL's `CHECK`, a
//! condition that fails only after it has put null in order, or stumbled over it, is undecided.

use crate::value::Val;
use crate::{INVALID, Program, budget, json};
use std::sync::Arc;

/// The outcome of a condition.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Verdict {
    Holds,
    Broken,
    /// It needs a value that is null.
    Undecided,
    /// Its result is no boolean.
    NoBoolean,
    /// It has no result, for a reason such as "it has more than one result". The reason never has a value.
    Failed(String),
}

impl Verdict {
    /// Whether a configuration may have the values.
    pub fn allows(&self) -> bool {
        matches!(self, Self::Holds | Self::Undecided)
    }
}

impl Program {
    /// Judges `input`. It and `plan`, the value of `$plan`, are JSON texts.
    pub fn judge(self: &Arc<Self>, input: String, plan: String) -> Verdict {
        let mut verdicts = self.judge_each(vec![input], plan);
        verdicts.pop().unwrap_or(Verdict::Undecided)
    }

    /// Judges each of `inputs`, and parses `plan` only once. If one run exhausts its budget, all fail.
    pub fn judge_each(self: &Arc<Self>, inputs: Vec<String>, plan: String) -> Vec<Verdict> {
        let (program, count) = (Arc::clone(self), inputs.len());
        let bytes = plan.len() + inputs.iter().map(String::len).sum::<usize>();
        let verdicts = budget::isolated(bytes, move || {
            let parsed = json::parse(&plan).ok_or(INVALID)?;
            let plan_has_null = has_null_at(&parsed, &program.reads.plan);
            let verdicts = inputs.iter().map(|input| {
                budget::renew(input.len() + plan.len());
                program.verdict(input, parsed.clone(), plan_has_null)
            });
            Ok::<Vec<Verdict>, String>(verdicts.collect())
        });
        verdicts
            .flatten()
            .unwrap_or_else(|why| vec![Verdict::Failed(why); count])
    }

    fn verdict(&self, input: &str, plan: Val, plan_has_null: bool) -> Verdict {
        let input_has_null =
            || json::parse(input).is_some_and(|input| has_null_at(&input, &self.reads.input));
        match self.evaluate(input, vec![plan, Val::Null, Val::Null]) {
            Ok(output) => match output.json.as_str() {
                "true" => Verdict::Holds,
                "false" if !budget::has_ordered_null() => Verdict::Broken,
                "false" | "null" => Verdict::Undecided,
                _ => Verdict::NoBoolean,
            },
            Err(_) if plan_has_null || input_has_null() => Verdict::Undecided,
            Err(why) => Verdict::Failed(why),
        }
    }
}

fn has_null_at(value: &Val, paths: &[Vec<String>]) -> bool {
    paths.iter().any(|path| has_null(value, path))
}

/// Whether there is a null on the way along `path`, or anywhere below its end.
fn has_null(value: &Val, path: &[String]) -> bool {
    match (value, path) {
        (Val::Null, _) => true,
        (Val::Object(object), [name, rest @ ..]) => {
            let member = object.items.get(name.as_str());
            member.is_none_or(|member| has_null(member, rest))
        }
        (Val::Object(object), []) => object.items.values().any(|one| has_null(one, &[])),
        (Val::Array(array), []) => array.items.iter().any(|one| has_null(one, &[])),
        _ => false,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_omitted_argument_breaks_only_a_condition_that_asks_for_it() {
        let input = r#"{"least": 9, "most": 5, "unset": null, "name": "a"}"#;
        for (source, expected) in [
            (".most <= .least", Verdict::Holds),
            (".least <= .most", Verdict::Broken),
            (".least <= .unset", Verdict::Undecided),
            (".least <= (.unset // 0)", Verdict::Broken),
            (".unset != null", Verdict::Broken),
            (".unset | startswith(\"a\")", Verdict::Undecided),
            (".unset", Verdict::Undecided),
            (".least <= $plan.limit", Verdict::Broken),
            (".least - .most", Verdict::NoBoolean),
        ] {
            let program = Program::compile(source).unwrap();
            let verdict = program.judge(input.to_owned(), r#"{"limit": 1}"#.to_owned());
            assert_eq!(verdict, expected, "{source}");
        }
        let program = Program::compile(".name | tonumber > 1").unwrap();
        let verdict = program.judge(input.to_owned(), "null".to_owned());
        assert!(matches!(verdict, Verdict::Failed(_)), "{verdict:?}");
    }

    #[test]
    fn the_parts_that_an_expression_reads_are_known_beforehand() {
        for (source, input, plan) in [
            (".least <= .disk.size", &["least", "disk.size"][..], &[][..]),
            (".ports | all(.to < $plan.most)", &["ports"], &["most"]),
            ("all(.ports[]; .to > 0)", &["ports"], &[]),
            ("if .a then .b != null else true end", &["a", "b"], &[]),
            (".tags[.key] != null", &["tags", "key"], &[]),
            ("keys | length < 3", &[""], &[]),
            (". as $all | $all.a", &[""], &[]),
        ] {
            let program = Program::compile(source).unwrap();
            let joined = |all: &[Vec<String>]| Vec::from_iter(all.iter().map(|one| one.join(".")));
            assert_eq!(joined(&program.reads().input), input, "{source}");
            assert_eq!(joined(&program.reads().plan), plan, "{source}");
        }
    }
}
