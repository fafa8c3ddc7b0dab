//! Groups the operations around each unused delete into a *family*: all that act on one kind of object. A resource
//! has a family too, if an unused operation also creates its objects.

use super::creates::{self, Creates};
use crate::infer::evidence::fields::{self, Object};
use crate::infer::evidence::meaning::Meaning;
use crate::infer::{self, Form, Proposal};
use crate::lower::context::Context;
use crate::lower::locked;
use crate::model::{Confirmation, Provider};
use crate::naming::{self, Verb};
use crate::openapi::{self, Api, Method, Shape};
use std::collections::{BTreeMap, BTreeSet};
use tfsdk_conventions::collections::OrderBy;

pub struct Family<'a> {
    /// Its read, list, update and delete.
    pub object: Proposal,
    /// The unused operations that may create the object, the likeliest first.
    pub creates: Vec<usize>,
    /// The input by which the delete selects the object. A singleton has none.
    pub key: Option<String>,
    /// What inference has proposed for these operations. An entry of that name continues it.
    pub known: Option<&'a Proposal>,
    /// Whether a resource or a candidate already has another create.
    pub is_managed: bool,
    /// The resource or candidate whose read, at another path, returns the same schema.
    pub twin: Option<&'a str>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Use {
    Unused,
    /// By a resource or a candidate.
    Managed,
    /// By a data source, an action or a follow-up request, or left out by a rule.
    Other,
    Ignored,
}

/// An operation of the document.
pub struct Operation<'a> {
    pub index: usize,
    pub documented: &'a openapi::Operation,
    pub meaning: Meaning,
    pub collection: String,
    /// The number of its path parameters.
    pub depth: usize,
    pub usage: Use,
}

pub struct Operations<'a> {
    context: Context<'a>,
    proposals: &'a [Proposal],
    provider: &'a Provider,
    all: Vec<Operation<'a>>,
    by_collection: BTreeMap<String, Vec<usize>>,
    /// By the collection directly above, as `plot` is above `/plot.one`.
    by_owner: BTreeMap<String, Vec<usize>>,
}

impl<'a> Operations<'a> {
    pub fn new(context: Context<'a>, proposals: &'a [Proposal], provider: &'a Provider) -> Self {
        let uses = uses(context, proposals, provider);
        let documented = infer::proposable(context.api).iter().zip(uses).enumerate();
        let all = documented.map(|(index, (documented, usage))| {
            let meaning = Meaning::of(documented);
            Operation {
                index,
                documented,
                collection: meaning.route.collection(),
                depth: infer::parameters(&documented.path).len(),
                meaning,
                usage,
            }
        });
        let all: Vec<_> = all.collect();
        let mut by_collection = BTreeMap::<String, Vec<usize>>::new();
        let mut by_owner = BTreeMap::<String, Vec<usize>>::new();
        // A fragment stands for a header or a variant of the body, so the path does not show what the operation does.
        for operation in all
            .iter()
            .filter(|operation| !operation.documented.path.contains('#'))
        {
            let siblings = by_collection
                .entry(operation.collection.clone())
                .or_default();
            siblings.push(operation.index);
            if let Some(owner) = operation
                .meaning
                .route
                .owner()
                .filter(|owner| !owner.has_item())
            {
                by_owner
                    .entry(owner.collection())
                    .or_default()
                    .push(operation.index);
            }
        }
        Self {
            context,
            proposals,
            provider,
            all,
            by_collection,
            by_owner,
        }
    }

    pub fn get(&self, index: usize) -> Option<&Operation<'a>> {
        self.all.get(index)
    }

    pub fn unused(&self) -> impl Iterator<Item = &Operation<'a>> {
        self.all
            .iter()
            .filter(|operation| operation.usage == Use::Unused)
    }

    /// The operations on the collection of `item`, and on its items.
    pub fn beside(&self, item: &Operation<'_>) -> Vec<&Operation<'a>> {
        self.listed(self.by_collection.get(&item.collection))
    }

    /// The operations one fixed segment below the collection of `item`.
    pub fn below(&self, item: &Operation<'_>) -> Vec<&Operation<'a>> {
        self.listed(self.by_owner.get(&item.collection))
    }

    fn listed(&self, indexes: Option<&Vec<usize>>) -> Vec<&Operation<'a>> {
        let indexes = indexes.into_iter().flatten();
        indexes.map(|index| &self.all[*index]).collect()
    }

    pub fn families(&self) -> Vec<Family<'a>> {
        let creates = Creates::new(self.context.api, self);
        let mut deletes: Vec<_> = self
            .unused()
            .filter(|operation| self.deletes_object(operation))
            .collect();
        deletes.order_by_key(|delete| {
            (
                delete.documented.deprecated,
                delete.documented.method != Method::Delete,
            )
        });
        let mut seen = BTreeSet::new();
        deletes.retain(|delete| seen.insert((delete.collection.clone(), delete.depth)));

        let around_deletes = deletes
            .iter()
            .filter_map(|delete| self.around_delete(delete, &creates));
        let of_proposals = self
            .proposals
            .iter()
            .filter_map(|proposal| self.of_proposal(proposal, &creates));
        around_deletes.chain(of_proposals).collect()
    }

    /// Whether it deletes one object that no resource manages. A delete above others clears their collection.
    fn deletes_object(&self, delete: &Operation<'_>) -> bool {
        if delete.meaning.verb != Verb::Delete || delete.documented.path.contains('#') {
            return false;
        }
        let has_item = delete.meaning.route.has_item();
        let is_same_object = |other: &Operation<'_>| !has_item || other.depth == delete.depth;
        let deletes_items = |other: &Operation<'_>| {
            !has_item && other.meaning.verb == Verb::Delete && other.meaning.route.has_item()
        };
        let beside = self.beside(delete);
        let is_managed = beside.iter().any(|other| {
            other.usage == Use::Managed && other.depth >= delete.depth && is_same_object(other)
        });
        !is_managed && !beside.iter().any(|other| deletes_items(other))
    }

    fn around_delete(&self, delete: &Operation<'_>, creates: &Creates<'_>) -> Option<Family<'a>> {
        let api = self.context.api;
        let key = key(api, delete);
        let read = self.read(delete, key.as_deref());
        let list = self.list(delete).filter(|list| Some(*list) != read);
        let clears_list = key.is_none() && list.is_some();
        if clears_list || self.has_excluded_create(delete) {
            return None;
        }
        let object = Proposal {
            noun: delete.meaning.route.noun(),
            read,
            list,
            update: self.update(delete),
            delete: Some(delete.index),
            form: if key.is_some() {
                Form::Item
            } else {
                Form::Singleton
            },
            ..Proposal::default()
        };
        let known = self.known(delete, &object);
        let is_mapped =
            known.is_some_and(|known| self.context.mapping.resources.contains_key(&known.name));
        let creates = creates.of_unmanaged(delete, &object, key.as_deref());
        let is_object = !creates.is_empty() || read.or(list).is_some();
        (is_object && !is_mapped).then_some(Family {
            object,
            creates,
            key,
            known,
            is_managed: false,
            twin: read.and_then(|read| self.twin(read)),
        })
    }

    fn twin(&self, read: usize) -> Option<&'a str> {
        let (api, read) = (self.context.api, &self.all[read]);
        let schema = creates::response(api, read)?;
        let noun = read.meaning.route.noun();
        let twin = self.proposals.iter().find(|proposal| {
            let other = proposal.read.and_then(|other| self.get(other));
            other.is_some_and(|other| {
                other.usage == Use::Managed
                    && other.meaning.route.noun() == noun
                    && creates::response(api, other).as_ref() == Some(&schema)
            })
        });
        twin.map(|twin| twin.name.as_str())
    }

    /// That of a candidate which would lose its objects, or of a resource with further creates.
    fn of_proposal(&self, proposal: &'a Proposal, creates: &Creates<'_>) -> Option<Family<'a>> {
        let create = self.get(proposal.create?)?;
        let item = self.get(proposal.delete.or(proposal.read)?)?;
        if create.usage != Use::Managed || proposal.form != Form::Item {
            return None;
        }
        let candidate = self.provider.candidates.get(&proposal.name);
        let lacks_entry =
            candidate.is_some_and(|candidate| candidate.confirmed_by == Confirmation::Unknown);
        let creates = if lacks_entry {
            vec![create.index]
        } else {
            creates.beside_managed(item, proposal)
        };
        (!creates.is_empty()).then(|| Family {
            object: Proposal {
                create: None,
                ..proposal.clone()
            },
            creates,
            key: key(self.context.api, item),
            known: Some(proposal),
            is_managed: !lacks_entry,
            twin: None,
        })
    }

    /// Whether the mapping ignores the create, or has made something else of it, such as an action.
    fn has_excluded_create(&self, delete: &Operation<'_>) -> bool {
        self.beside(delete).iter().any(|other| {
            other.meaning.verb.may_create()
                && other.depth <= delete.depth
                && matches!(other.usage, Use::Ignored | Use::Other)
        })
    }

    fn read(&self, delete: &Operation<'_>, key: Option<&str>) -> Option<usize> {
        let api = self.context.api;
        let has_item = delete.meaning.route.has_item();
        let selects_object = |read: &Operation<'_>| match key {
            _ if has_item => true,
            Some(key) => fields::inputs(api, read.documented)
                .iter()
                .any(|input| fields::is_same_key(&input.name, key, &delete.meaning.route.noun())),
            None => !lists_all(api, read) && read.documented.success().is_some(),
        };
        let mut reads = self.beside(delete);
        let noun = delete.meaning.route.noun();
        if !has_item && key.is_some_and(|key| fields::own_key(key, &noun).is_some()) {
            reads.extend(self.below(delete));
        }
        reads.retain(|read| {
            read.meaning.verb == Verb::Read
                && read.usage != Use::Ignored
                && read.depth == delete.depth
                && selects_object(read)
        });
        reads.first().map(|read| read.index)
    }

    fn list(&self, delete: &Operation<'_>) -> Option<usize> {
        let api = self.context.api;
        let is_above = |list: &Operation<'_>| {
            if delete.meaning.route.has_item() {
                return list.depth < delete.depth && Object::listed(api, list.documented).is_some();
            }
            list.depth == delete.depth && lists_all(api, list)
        };
        let lists = self.beside(delete).into_iter().filter(|list| {
            list.documented.method == Method::Get && list.usage != Use::Ignored && is_above(list)
        });
        lists.max_by_key(|list| list.depth).map(|list| list.index)
    }

    /// The one that takes most fields.
    fn update(&self, delete: &Operation<'_>) -> Option<usize> {
        let (api, noun) = (self.context.api, delete.meaning.route.noun());
        let updates = self.beside(delete).into_iter().filter(|update| {
            matches!(update.meaning.verb, Verb::Update | Verb::Upsert)
                && update.usage == Use::Unused
                && update.depth == delete.depth
                && infer::takes_object(api, update.index)
        });
        let best =
            updates.max_by_key(|update| fields::writable(api, update.documented, &noun).len());
        best.map(|update| update.index)
    }

    fn known(&self, delete: &Operation<'_>, object: &Proposal) -> Option<&'a Proposal> {
        let is_beside = |index: &usize| self.all[*index].collection == delete.collection;
        let read = object.read.filter(is_beside);
        let has_item = |proposal: &&Proposal| {
            let has_read = read.is_some() && proposal.read == read;
            has_read || proposal.delete == object.delete
        };
        let only_lists =
            |proposal: &&Proposal| object.list.is_some() && proposal.operations().eq(object.list);
        let mut proposals = self.proposals.iter();
        proposals
            .clone()
            .find(has_item)
            .or_else(|| proposals.find(only_lists))
    }
}

/// By operation index.
fn uses(context: Context<'_>, proposals: &[Proposal], provider: &Provider) -> Vec<Use> {
    let skipped = provider
        .skipped
        .iter()
        .filter(|skipped| !skipped.deliberate);
    let unused: BTreeSet<&str> = skipped.map(|skipped| skipped.subject.as_str()).collect();
    let usage = |(index, operation): (usize, &openapi::Operation)| {
        if unused.contains(operation.call().as_str()) {
            Use::Unused
        } else if locked::is_ignored(context, index) {
            Use::Ignored
        } else {
            Use::Other
        }
    };
    let mut uses: Vec<Use> = context
        .api
        .operations
        .iter()
        .enumerate()
        .map(usage)
        .collect();
    let is_managed = |proposal: &&Proposal| {
        let is_created = proposal
            .create
            .is_some_and(|create| uses[create] != Use::Unused);
        is_created || provider.candidates.contains_key(&proposal.name)
    };
    let managed: Vec<usize> = proposals
        .iter()
        .filter(is_managed)
        .flat_map(Proposal::operations)
        .collect();
    for index in managed {
        uses[index] = Use::Managed;
    }
    uses
}

/// The last path parameter of `item`, or else the input that is most like an id.
fn key(api: &Api, item: &Operation<'_>) -> Option<String> {
    if item.meaning.route.has_item() {
        return infer::parameters(&item.documented.path).pop();
    }
    let noun = item.meaning.route.noun();
    let inputs = fields::inputs(api, item.documented);
    let is_own = |key: &String| fields::own_key(key, &noun).is_some();
    let required = || {
        inputs
            .iter()
            .filter(|input| input.is_required)
            .find_map(fields::Input::key)
    };
    inputs
        .iter()
        .filter_map(fields::Input::key)
        .find(is_own)
        .or_else(required)
}

/// Whether `read` returns a collection, and not one object that has a list among its properties.
fn lists_all(api: &Api, read: &Operation<'_>) -> bool {
    let Some(response) = read.documented.success() else {
        return false;
    };
    let last = infer::fixed_segments(&read.documented.path)
        .pop()
        .unwrap_or_default();
    let is_collection = read.meaning.verb == Verb::List || naming::singular(last) != last;
    let has_elements = is_collection && infer::elements(api, response).is_some();
    has_elements || matches!(api.schema(response).shape, Shape::Array(_))
}
