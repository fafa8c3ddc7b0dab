//! Decides how to fill the inputs of a read, update or delete: which repeat a value of the create request, and which
//! may take the test object's key (its id or name).

use super::{BODY, Family, Input, Operation, PATH};
use gen_model::naming::Verb;
use std::collections::BTreeSet;
use tfsdk_conventions::Template;
use tfsdk_conventions::collections::OrderBy;

impl Family {
    /// Finds the create's input whose value `input` repeats: the path parameter at the same position, or else an input
    /// of the same name.
    pub(crate) fn source_of(&self, operation: &Operation, input: &Input) -> Option<&Input> {
        let path_before = |operation: &Operation, one: &Input| {
            if !one.is_in(PATH) {
                return None;
            }
            let (start, _) = operation
                .path
                .split_once(&format!("{{{}}}", one.steps[1]))?;
            Some(String::from_iter(Template::new(start).literals()))
        };
        let aligned = path_before(operation, input).and_then(|place| {
            let mut all = self.create.inputs.iter();
            all.find(|one| path_before(&self.create, one).as_ref() == Some(&place))
        });
        let named = self.create.named(&input.name);
        aligned.or(named.min_by_key(|one| !one.is_required))
    }

    /// Whether `input` is a path parameter of the create that names a parent, not the new object.
    pub(crate) fn is_scope(&self, input: &Input) -> bool {
        input.is_in(PATH) && Some(input.steps[1].as_str()) != self.own_parameter()
    }

    /// The required inputs that neither a constant nor the create supplies.
    pub(crate) fn unsupplied_inputs<'a>(&self, operation: &'a Operation) -> Vec<&'a Input> {
        let is_unsupplied =
            |one: &&Input| one.constant.is_none() && self.source_of(operation, one).is_none();
        let required = operation.inputs.iter().filter(|one| one.is_required);
        required.filter(is_unsupplied).collect()
    }

    /// The inputs that may take the object's key, the likeliest first.
    pub(crate) fn key_inputs<'a>(&self, operation: &'a Operation) -> Vec<&'a Input> {
        let unsupplied = self.unsupplied_inputs(operation);
        let places = BTreeSet::from_iter(unsupplied.iter().map(|one| &one.steps));
        let is_unsupplied = |one: &Input| places.contains(&one.steps);
        let mut all = Vec::from_iter(&operation.inputs);
        all.retain(|one| self.may_take_key(operation, one, is_unsupplied(one)));
        // An update may take further required values from the object.
        let mut needed = unsupplied.clone();
        needed.retain(|one| !one.is_in(BODY) || !Self::has_fields(operation));
        all.retain(|one| needed.iter().all(|other| other.steps == one.steps));
        all.order_by_key(|one| {
            let is_named = self.may_name_key(&one.name);
            (
                !one.is_in(PATH),
                !is_named,
                !is_unsupplied(one),
                !one.is_required,
                one.steps.len(),
            )
        });
        all
    }

    /// Whether a read or a delete may take a value of this name (lower case, without separators) as the key.
    pub(crate) fn is_key_name(&self, name: &str) -> bool {
        let stems = self.key_stems.get_or_init(|| {
            let inputs = self
                .reads
                .iter()
                .chain(&self.deletes)
                .flat_map(|one| self.key_inputs(one));
            inputs.map(|one| self.stem(&one.name)).collect()
        });
        self.names_id(name) || stems.contains(&self.stem(name))
    }

    /// Whether `input` may take the key. A write must not be able to run without the key. So an optional input counts
    /// only if neither this body nor the create's marks anything as required, and an unusual name only in an operation that
    /// clearly acts on one object.
    fn may_take_key(&self, operation: &Operation, input: &Input, is_unsupplied: bool) -> bool {
        let is_named = self.may_name_key(&input.name);
        if !is_named && !input.is_required {
            return false;
        }
        let source = self.source_of(operation, input);
        let is_plain =
            operation.wording.verb != Some(Verb::End) && self.extra_words(operation).is_empty();
        let marks_nothing =
            || (self.create.body().chain(operation.body())).all(|one| !one.is_required);
        match input.is_required {
            _ if !input.may_be_key() || source.is_some_and(|own| self.is_scope(own)) => false,
            _ if operation.wording.verb == Some(Verb::Read) => input.is_required || is_named,
            true if input.is_in(PATH) || is_named => true,
            true => {
                is_plain && (is_unsupplied || !input.is_in(BODY) || !Self::has_fields(operation))
            }
            false => is_named && marks_nothing() && input.is_in(BODY),
        }
    }

    /// Whether the operation's body carries the object's fields, and not only a key.
    fn has_fields(operation: &Operation) -> bool {
        !matches!(
            operation.wording.verb,
            Some(Verb::Read | Verb::Delete | Verb::End)
        )
    }

    /// Whether a read needs no key, so that it may list the objects.
    pub(crate) fn may_list(&self, operation: &Operation) -> bool {
        let identifies_object = |one: &Input| {
            let source = self.source_of(operation, one);
            source.is_some_and(|own| {
                !self.is_scope(own) && (one.is_in(PATH) || self.may_name_key(&one.name))
            })
        };
        self.unsupplied_inputs(operation).is_empty()
            && !operation
                .inputs
                .iter()
                .any(|one| one.is_required && identifies_object(one))
    }

    pub(super) fn takes_key(&self, operation: &Operation) -> bool {
        !self.key_inputs(operation).is_empty()
    }
}
