//! Finds the parts of its input and of its variables that an expression may read, without running it.
//!
//! | Expression | Input | `$plan` |
//! | --- | --- | --- |
//! | `.least <= .disk.size` | `least`, `disk.size` | |
//! | `.ports \| all(.to < $plan.most)` | `ports` | `most` |
//! | `keys \| length < 3` | All of it | |

use crate::VARIABLES;
use jaq_core::load::lex::StrPart;
use jaq_core::load::parse::{BinaryOp, Term};
use jaq_core::ops::Cmp;
use jaq_core::path::{Part, Path};

/// Paths of member names, in the order of the expression. An empty path stands for the whole value.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Reads {
    pub input: Vec<Vec<String>>,
    pub plan: Vec<Vec<String>>,
    prior: Vec<Vec<String>>,
    current: Vec<Vec<String>>,
    /// The positions in `input` of the paths that are only compared with null, as in `.file == null`.
    pub input_null_tests: Vec<usize>,
    /// The same for `plan`.
    pub plan_null_tests: Vec<usize>,
}

/// What `.` is in a term.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Dot {
    Input,
    /// A value that comes from parts which are already listed.
    Derived,
}

impl Reads {
    pub(crate) fn of(source: &str) -> Self {
        let mut reads = Self::default();
        match jaq_core::load::parse(source, |parser| parser.term()) {
            Some(term) => reads.term(&term, Dot::Input),
            None => reads.input.push(Vec::new()),
        }
        // The walk skips some places, such as the keys of a pattern.
        for variable in VARIABLES {
            if source.matches(variable).count() > reads.of_variable(variable).len() {
                reads.add_to_variable(variable, Vec::new());
            }
        }
        reads
    }

    /// The paths in one of the [`VARIABLES`].
    pub fn of_variable(&self, variable: &str) -> &[Vec<String>] {
        match variable {
            "$plan" => &self.plan,
            "$prior" => &self.prior,
            "$current" => &self.current,
            _ => &[],
        }
    }

    fn add_to_variable(&mut self, variable: &str, path: Vec<String>) {
        match variable {
            "$plan" => self.plan.push(path),
            "$prior" => self.prior.push(path),
            "$current" => self.current.push(path),
            _ => {}
        }
    }

    fn add(&mut self, dot: Dot, path: Vec<String>) {
        if dot == Dot::Input {
            self.input.push(path);
        }
    }

    fn terms<'t, 's: 't>(&mut self, all: impl IntoIterator<Item = &'t Term<&'s str>>, dot: Dot) {
        for term in all {
            self.term(term, dot);
        }
    }

    fn term(&mut self, term: &Term<&str>, dot: Dot) {
        match term {
            Term::Id | Term::Recurse => self.add(dot, Vec::new()),
            Term::Var(variable) => self.add_to_variable(variable, Vec::new()),
            Term::Num(_) | Term::Break(_) | Term::Arr(None) => {}
            Term::Arr(Some(inner)) | Term::Neg(inner) | Term::Label(_, inner) => {
                self.term(inner, dot);
            }
            Term::Str(_, parts) => {
                for part in parts {
                    if let StrPart::Term(inner) = part {
                        self.term(inner, dot);
                    }
                }
            }
            Term::Obj(entries) => {
                for (key, value) in entries {
                    self.term(key, dot);
                    // `{name}` is short for `{name: .name}`.
                    self.term(value.as_ref().unwrap_or(&Term::Id), dot);
                }
            }
            Term::BinOp(left, BinaryOp::Cmp(Cmp::Eq | Cmp::Ne), right)
                if is_path_of_members(left) && matches!(**right, Term::Call("null", _)) =>
            {
                let (inputs, plans) = (self.input.len(), self.plan.len());
                self.term(left, dot);
                self.input_null_tests.extend(inputs..self.input.len());
                self.plan_null_tests.extend(plans..self.plan.len());
            }
            Term::BinOp(left, operator, right) => {
                self.term(left, dot);
                match operator {
                    BinaryOp::Pipe(None) => self.term(right, Dot::Derived),
                    BinaryOp::Update => {
                        self.add(dot, Vec::new());
                        self.term(right, Dot::Derived);
                    }
                    BinaryOp::Assign | BinaryOp::UpdateMath(_) | BinaryOp::UpdateAlt => {
                        self.add(dot, Vec::new());
                        self.term(right, dot);
                    }
                    _ => self.term(right, dot),
                }
            }
            Term::Fold(_, source, _, arguments) => {
                self.term(source, dot);
                self.terms(arguments.first(), dot);
                self.terms(arguments.iter().skip(1), Dot::Derived);
            }
            Term::TryCatch(body, handler) => {
                self.term(body, dot);
                self.terms(handler.as_deref(), Dot::Derived);
            }
            Term::IfThenElse(branches, otherwise) => {
                for (condition, then) in branches {
                    self.terms([condition, then], dot);
                }
                // Without `else`, the result is the input.
                self.term(otherwise.as_deref().unwrap_or(&Term::Id), dot);
            }
            Term::Def(definitions, body) => {
                self.terms(definitions.iter().map(|one| &one.body), Dot::Derived);
                self.term(body, dot);
            }
            Term::Call(name, arguments) => self.call(name, arguments, dot),
            Term::Path(head, path) => self.path(head, path, dot),
        }
    }

    fn call(&mut self, name: &str, arguments: &[Term<&str>], dot: Dot) {
        match (name, arguments) {
            ("true" | "false" | "null" | "empty", []) => {}
            ("error", [message]) => self.term(message, dot),
            ("any" | "all", [source, condition]) => {
                self.term(source, dot);
                self.term(condition, Dot::Derived);
            }
            _ => {
                self.add(dot, Vec::new());
                self.terms(arguments, Dot::Derived);
            }
        }
    }

    fn path(&mut self, head: &Term<&str>, path: &Path<Term<&str>>, dot: Dot) {
        let names = Vec::from_iter(path.0.iter().map_while(|(part, _)| member_name(part)));
        match head {
            Term::Id => self.add(dot, names),
            Term::Var(variable) => self.add_to_variable(variable, names),
            other => self.term(other, dot),
        }
        for (part, _) in &path.0 {
            match part {
                Part::Index(index) => self.term(index, dot),
                Part::Range(from, to) => self.terms(from.iter().chain(to), dot),
            }
        }
    }
}

/// Whether `term` is such as `.disk.size` or `$plan.most`.
fn is_path_of_members(term: &Term<&str>) -> bool {
    let Term::Path(head, path) = term else {
        return false;
    };
    matches!(**head, Term::Id | Term::Var("$plan"))
        && path.0.iter().all(|(part, _)| member_name(part).is_some())
}

fn member_name(part: &Part<Term<&str>>) -> Option<String> {
    match part {
        Part::Index(Term::Str(None, parts)) => match parts.as_slice() {
            [StrPart::Str(name)] => Some((*name).to_owned()),
            _ => None,
        },
        _ => None,
    }
}
