//! Path expressions: patterns that match attribute paths, such as `rules[*].port` or `../size`. Validators and plan
//! rules use them to refer to other attributes.

use super::{AttributePath, Step};
use crate::Value;

/// One step of a [`PathExpression`].
#[derive(Clone, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub enum ExpressionStep {
    /// Exactly this step.
    Exact(Step),
    /// Each element of a list.
    AnyIndex,
    /// Each element of a map.
    AnyKey,
    /// Each element of a set.
    AnyElement,
    /// Each element of a list, a map or a set: `[*]` in a text.
    Any,
    /// The parent of the current value.
    Parent,
}

/// A pattern that matches attribute paths, from the root or relative to another path.
///
/// Where a rule takes expressions, a string names a sibling: `"size".into()` is
/// `PathExpression::sibling("size")`. [`parse`](Self::parse) reads any expression:
///
/// ```
/// use tfsdk::{AttributePath, PathExpression};
///
/// let ports: PathExpression = "rules[*].port".parse()?;
/// assert!(ports.matches(&AttributePath::parse("rules[7].port")?));
/// let neighbour: PathExpression = "../size".parse()?;
/// assert_eq!(neighbour, PathExpression::sibling("size"));
/// # Ok::<(), tfsdk::path::PathError>(())
/// ```
#[derive(Clone, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub struct PathExpression {
    pub(super) relative: bool,
    pub(super) steps: Vec<ExpressionStep>,
}

/// A value that an expression has found.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Found<'a> {
    /// The value's path. Ends early at an unknown ancestor.
    pub path: AttributePath,
    /// The value; unknown if an ancestor is unknown.
    pub value: &'a Value,
}

impl PathExpression {
    /// Starts at the root object.
    pub fn root() -> Self {
        Self {
            relative: false,
            steps: Vec::new(),
        }
    }

    /// Starts at a path that is given later: the attribute whose rule uses the expression.
    pub fn relative() -> Self {
        Self {
            relative: true,
            steps: Vec::new(),
        }
    }

    /// The attribute or block `name` beside the attribute whose rule uses the expression.
    pub fn sibling(name: impl Into<String>) -> Self {
        Self::relative().parent().attribute(name)
    }

    /// The attribute or block `name`.
    #[must_use]
    pub fn attribute(self, name: impl Into<String>) -> Self {
        self.with(ExpressionStep::Exact(Step::Attribute(name.into())))
    }

    /// Element `index` of a list.
    #[must_use]
    pub fn index(self, index: i64) -> Self {
        self.with(ExpressionStep::Exact(Step::Index(index)))
    }

    /// Each element of a list.
    #[must_use]
    pub fn any_index(self) -> Self {
        self.with(ExpressionStep::AnyIndex)
    }

    /// Element `key` of a map.
    #[must_use]
    pub fn key(self, key: impl Into<String>) -> Self {
        self.with(ExpressionStep::Exact(Step::Key(key.into())))
    }

    /// Each element of a map.
    #[must_use]
    pub fn any_key(self) -> Self {
        self.with(ExpressionStep::AnyKey)
    }

    /// The element of a set that equals `value`.
    #[must_use]
    pub fn element(self, value: Value) -> Self {
        self.with(ExpressionStep::Exact(Step::Element(value)))
    }

    /// Each element of a set.
    #[must_use]
    pub fn any_element(self) -> Self {
        self.with(ExpressionStep::AnyElement)
    }

    /// Each element of a list, a map or a set, whichever is there.
    #[must_use]
    pub fn any(self) -> Self {
        self.with(ExpressionStep::Any)
    }

    /// Steps to the parent. Has no effect at the root.
    #[must_use]
    pub fn parent(self) -> Self {
        self.with(ExpressionStep::Parent)
    }

    /// One more step.
    #[must_use]
    pub fn with(mut self, step: ExpressionStep) -> Self {
        self.steps.push(step);
        self
    }

    /// The steps as they were given.
    pub fn steps(&self) -> &[ExpressionStep] {
        &self.steps
    }

    /// Whether it starts at a path that is given later.
    pub fn is_relative(&self) -> bool {
        self.relative
    }

    /// Makes a relative expression absolute by starting it at `base`. An absolute expression is
    /// unchanged.
    #[must_use]
    pub fn seen_from(&self, base: &AttributePath) -> Self {
        if !self.relative {
            return self.clone();
        }
        let base = base.steps().iter().cloned().map(ExpressionStep::Exact);
        Self {
            relative: false,
            steps: base.chain(self.steps.iter().cloned()).collect(),
        }
    }

    /// Appends `other` to this expression if `other` is relative; otherwise returns `other`.
    #[must_use]
    pub fn merge(&self, other: &Self) -> Self {
        if !other.relative {
            return other.clone();
        }
        Self {
            relative: self.relative,
            steps: self.steps.iter().chain(&other.steps).cloned().collect(),
        }
    }

    /// Resolves parent steps where possible.
    #[must_use]
    pub fn resolve(&self) -> Self {
        let mut steps: Vec<ExpressionStep> = Vec::with_capacity(self.steps.len());
        for step in &self.steps {
            match (step, steps.last()) {
                (ExpressionStep::Parent, None) if !self.relative => {}
                (ExpressionStep::Parent, Some(last)) if *last != ExpressionStep::Parent => {
                    steps.pop();
                }
                _ => steps.push(step.clone()),
            }
        }
        Self {
            relative: self.relative,
            steps,
        }
    }

    /// Whether the expression matches `path`. A relative expression matches nothing.
    pub fn matches(&self, path: &AttributePath) -> bool {
        let resolved = self.resolve();
        !self.relative
            && resolved.steps.len() == path.steps().len()
            && resolved
                .steps
                .iter()
                .zip(path.steps())
                .all(|(wanted, step)| wanted.matches(step))
    }

    /// The matching values in `root`. Nothing matches inside null, and an unknown ancestor is
    /// returned in place of its contents. A relative expression finds nothing.
    pub fn find<'a>(&self, root: &'a Value) -> Vec<Found<'a>> {
        let mut found = Vec::new();
        if !self.relative {
            let steps = self.resolve().steps;
            find(&steps, root, &mut AttributePath::root(), &mut found);
        }
        found
    }
}

impl ExpressionStep {
    fn matches(&self, step: &Step) -> bool {
        match self {
            Self::Exact(wanted) => wanted == step,
            Self::AnyIndex => matches!(step, Step::Index(_)),
            Self::AnyKey => matches!(step, Step::Key(_)),
            Self::AnyElement => matches!(step, Step::Element(_)),
            Self::Any => !matches!(step, Step::Attribute(_)),
            Self::Parent => false,
        }
    }
}

fn find<'a>(
    steps: &[ExpressionStep],
    value: &'a Value,
    path: &mut AttributePath,
    found: &mut Vec<Found<'a>>,
) {
    let value = value.undynamic();
    let Some((step, rest)) = steps.split_first().filter(|_| !value.is_unknown()) else {
        let path = path.clone();
        found.push(Found { path, value });
        return;
    };
    let mut go = |step: Step, part: &'a Value| {
        path.push(step);
        find(rest, part, path, found);
        path.pop();
    };
    match (step, value) {
        (ExpressionStep::Exact(exact), _) => {
            if let Some(part) = part(value, exact) {
                go(exact.clone(), part);
            }
        }
        (ExpressionStep::AnyIndex | ExpressionStep::Any, Value::List(elements)) => {
            for (index, element) in (0..).zip(elements) {
                go(Step::Index(index), element);
            }
        }
        (ExpressionStep::AnyKey | ExpressionStep::Any, Value::Map(entries)) => {
            for (key, entry) in entries {
                go(Step::Key(key.clone()), entry);
            }
        }
        (ExpressionStep::AnyElement | ExpressionStep::Any, Value::Set(elements)) => {
            for element in elements {
                go(Step::Element(element.clone()), element);
            }
        }
        _ => {}
    }
}

fn part<'a>(value: &'a Value, step: &Step) -> Option<&'a Value> {
    match (step, value) {
        (Step::Attribute(name), Value::Object(members)) => members.get(name),
        (Step::Key(key), Value::Map(entries)) => entries.get(key),
        (Step::Index(index), Value::List(elements)) => elements.get(usize::try_from(*index).ok()?),
        // Sets are sorted, and walks over large ones ask for each of their elements.
        (Step::Element(wanted), Value::Set(elements)) => {
            elements.get(elements.binary_search(wanted).ok()?)
        }
        _ => None,
    }
}

/// The sibling attribute of that name. The string is not parsed.
impl From<&str> for PathExpression {
    fn from(name: &str) -> Self {
        Self::sibling(name)
    }
}

impl From<AttributePath> for PathExpression {
    fn from(path: AttributePath) -> Self {
        Self::relative().seen_from(&path)
    }
}
