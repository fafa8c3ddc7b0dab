//! Tries a candidate's entry as if it were the only one of the mapping. It works if it lowers without an error, passes
//! the checks of the model, and the audit finds a source for each key.

use super::entries::{Draft, Entry};
use super::families::Family;
use crate::audit::{Audit, Finding, Repair};
use crate::check;
use crate::diagnostic::Severity;
use crate::infer::{Proposal, safety};
use crate::lexicon::last_word;
use crate::lower::assembly::pairing;
use crate::lower::context::Context;
use crate::lower::context::trial::{self, Isolation};
use crate::lower::{resource, selection};
use crate::mapping::Mapping;
use crate::model::{Attribute, Fact, Presence, Resource, Sent};
use crate::source::Sources;
use tfsdk_conventions::id;

pub struct Trials<'a> {
    pub context: Context<'a>,
    pub audit: &'a Audit<'a>,
}

impl Trials<'_> {
    /// The first of `creates` for which an entry works, with that entry. The error is why the best entry fails.
    pub fn first_working(
        &self,
        name: &str,
        known: Option<&Proposal>,
        family: &Family<'_>,
        creates: &[usize],
    ) -> Result<(usize, Entry), String> {
        let mut first_failure = None;
        for &create in creates {
            match self.with_create(name, known, family, create) {
                Ok(entry) => return Ok((create, entry)),
                Err(failure) => first_failure = first_failure.or(Some(failure)),
            }
        }
        Err(first_failure.unwrap_or_default())
    }

    fn with_create(
        &self,
        name: &str,
        known: Option<&Proposal>,
        family: &Family<'_>,
        create: usize,
    ) -> Result<Entry, String> {
        let api = self.context.api;
        let update = self.screen(family, create)?;
        let draft = Draft {
            api,
            family,
            create: &api.operations[create],
            update: self.context.operation(update),
        };
        let mut first_failure = None;
        if let Some(mut entry) = self.first_of(name, known, draft.with_read(), &mut first_failure) {
            if entry.is_plain
                && let Some(failure) = first_failure
            {
                entry.cause = failure;
            }
            return Ok(entry);
        }
        // Beside a resource that reads its objects, one that does not is of no use.
        let mut unread = Vec::new();
        if !family.is_managed {
            unread = draft.without_read(first_failure.as_deref());
        }
        let entry = self.first_of(name, known, unread, &mut first_failure);
        entry.ok_or_else(|| first_failure.unwrap_or_default())
    }

    /// Applies the safety rules of inference, which an entry would overrule. Returns the update if it passes them.
    fn screen(&self, family: &Family<'_>, create: usize) -> Result<Option<usize>, String> {
        let (api, object) = (self.context.api, &family.object);
        let mut proposal = Proposal {
            create: Some(create),
            doubts: Vec::new(),
            ..object.clone()
        };
        safety::screen(api, std::slice::from_mut(&mut proposal));
        if let Some(harm) = proposal.doubts.iter().find(|doubt| doubt.is(Fact::Harmful)) {
            return Err(harm.because.clone());
        }
        if proposal.delete != object.delete {
            let call = api.operations[create].call();
            return Err(format!("its delete may remove more than `{call}` creates"));
        }
        Ok(object
            .update
            .filter(|update| proposal.update == Some(*update)))
    }

    fn first_of(
        &self,
        name: &str,
        known: Option<&Proposal>,
        entries: Vec<Entry>,
        first_failure: &mut Option<String>,
    ) -> Option<Entry> {
        for entry in entries {
            match self.verified(name, known, entry) {
                Ok(entry) => return Some(entry),
                Err(failure) => *first_failure = first_failure.take().or(Some(failure)),
            }
        }
        None
    }

    /// The entry if it works, perhaps with the keys by which the audit repairs it.
    pub fn verified(
        &self,
        name: &str,
        known: Option<&Proposal>,
        entry: Entry,
    ) -> Result<Entry, String> {
        let Some(finding) = self.audited(name, known, &entry)? else {
            return Ok(entry);
        };
        for repair in finding.repairs {
            let Repair::Entry(keys) = repair else {
                continue;
            };
            let repaired = keys
                .into_iter()
                .fold(entry.clone(), |entry, (key, value)| entry.with(&key, value));
            if matches!(self.audited(name, known, &repaired), Ok(None)) {
                return Ok(repaired);
            }
        }
        Err(finding.message)
    }

    /// The finding that stands against the entry, if it lowers.
    fn audited(
        &self,
        name: &str,
        known: Option<&Proposal>,
        entry: &Entry,
    ) -> Result<Option<Finding>, String> {
        let resource = self.lower(name, known, entry)?;
        let create = resource.operations.create.call();
        if !check::is_sound(&resource) || resource.deletes_others() {
            return Err(format!(
                "the requests for an object of `{create}` cannot address it"
            ));
        }
        if let Some(key) = key_of_no_create(&resource) {
            return Err(format!(
                "`{create}` neither takes nor returns the `{key}` of its object"
            ));
        }
        let type_name = format!("{}_{name}", self.audit.provider.name);
        let certain = self.audit.certain(&type_name, &resource).into_iter().next();
        if certain.is_some() || entry.assumes_id {
            return Ok(certain);
        }
        Ok(self.audit.missing_id(&type_name, &resource))
    }

    fn lower(
        &self,
        name: &str,
        known: Option<&Proposal>,
        entry: &Entry,
    ) -> Result<Resource, String> {
        let api = self.context.api;
        let (sources, mut mapping) = (Sources::default(), Mapping::default());
        let file = sources.add("entry.yaml".as_ref(), entry.text());
        let file = file.map_err(|error| error.message.clone())?;
        if !mapping.read_entry("resources", name, &sources.file(file).tree, api.file) {
            return Err("the mapping cannot name its operations".to_owned());
        }
        let isolation = Isolation::Mapping {
            mapping: &mapping,
            objects: &self.context.objects.fresh(Default::default()),
        };
        let trial = trial::run(self.context, isolation, |context, sink| {
            let mut decided = vec![None; api.operations.len()];
            let proposals = known.into_iter().cloned().collect();
            let selected = selection::select(api, proposals, &mapping, &mut decided, sink);
            let proposal = selected.first().ok_or_else(String::new)?;
            let stated = mapping.resources.get(name);
            let paired = pairing::entry::with_paired(context, proposal, stated);
            resource::try_entry(context, proposal, paired.as_ref().or(stated)).adopt(sink)
        });
        let mut diagnostics = trial.sink.diagnostics().iter();
        match diagnostics.find(|diagnostic| diagnostic.severity == Severity::Error) {
            Some(error) => Err(error.message.clone()),
            None => trial.outcome,
        }
    }
}

/// A key or an id that users would have to choose, although the create does not send it.
fn key_of_no_create(resource: &Resource) -> Option<&str> {
    let is_key = |name: &String| {
        resource.key() == Some(name) || id::OPAQUE.contains(&last_word(name).as_str())
    };
    let is_unsent = |name: &String, attribute: &Attribute| {
        let mut inputs = resource.operations.create.inputs();
        !matches!(attribute.sent, Sent::Always | Sent::OnCreate)
            && !inputs.any(|input| input == name)
    };
    let key = resource.attributes.iter().find(|(name, attribute)| {
        attribute.presence == Presence::Required && is_key(name) && is_unsent(name, attribute)
    });
    key.map(|(name, _)| name.as_str())
}
