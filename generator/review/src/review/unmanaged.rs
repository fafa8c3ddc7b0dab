//! Finds and builds the sheets of data sources, actions and ephemeral resources.

use super::{Asked, Review, Subject};
use crate::decisions::{self, Unmanaged};
use crate::row::{Detail, Label, Row};
use crate::sheet::{Sheet, SheetKind};
use gen_model::diagnostic::nearest;

impl<'a> Review<'a> {
    /// The data sources without a resource, the actions and the ephemeral resources.
    pub fn other_types(&self) -> Vec<Subject> {
        let all = Unmanaged::all(&self.analysis.model);
        all.map(|unmanaged| Subject::Resource(unmanaged.address()))
            .collect()
    }

    pub(super) fn unmanaged(&self, name: &str) -> Option<Unmanaged<'a>> {
        Unmanaged::find(&self.analysis.model, name)
    }

    pub(super) fn unmanaged_rows(&self, unmanaged: Unmanaged<'_>, detail: Detail) -> Vec<Row> {
        self.document
            .unmanaged_rows(unmanaged, decisions::unmanaged_rows(unmanaged, detail))
    }

    /// Resolves `data.door` or `data.door.street`. `None` if there is no such type.
    pub(super) fn find_unmanaged(&self, name: &str) -> Option<Result<Subject, Option<String>>> {
        let (type_name, address) = match name.match_indices('.').nth(1) {
            Some((dot, _)) => (&name[..dot], &name[dot + 1..]),
            None => (name, ""),
        };
        let unmanaged = self.unmanaged(type_name)?;
        let part = Subject::Attribute(unmanaged.address(), address.to_owned());
        if address.is_empty() {
            let whole = Subject::Resource(unmanaged.address());
            let is_accepted_alone = self.other_types().contains(&whole);
            return Some(Ok(if is_accepted_alone { whole } else { part }));
        }
        let rows = self.unmanaged_rows(unmanaged, Detail::Full);
        Some(find_attribute(&rows, type_name, address).map(|()| part))
    }

    pub(super) fn unmanaged_sheet(
        &self,
        unmanaged: Unmanaged<'_>,
        asked: &Asked,
        detail: Detail,
    ) -> Sheet {
        let (state, changes) = self.compare(&Subject::Resource(unmanaged.address()));
        let mut sheet = Sheet {
            state: Some(state),
            changes,
            ..self.stateless_sheet(unmanaged, detail)
        };
        // Questions go by type name, which a resource or a candidate may have too.
        if !self
            .analysis
            .model
            .resources
            .contains_key(unmanaged.type_name)
        {
            let questions = asked
                .questions
                .get(unmanaged.type_name)
                .into_iter()
                .flatten();
            sheet.questions = questions
                .filter(|question| !question.is_candidate)
                .cloned()
                .collect();
        }
        sheet
    }

    pub(super) fn stateless_sheet(&self, unmanaged: Unmanaged<'_>, detail: Detail) -> Sheet {
        let kind = SheetKind::of(unmanaged.definition);
        let rows = self.unmanaged_rows(unmanaged, detail);
        Sheet {
            argument: unmanaged.name(),
            ..Sheet::new(kind, &unmanaged.address(), rows, detail)
        }
    }
}

/// # Errors
/// The nearest address, if there is one.
pub(super) fn find_attribute(
    rows: &[Row],
    type_name: &str,
    address: &str,
) -> Result<(), Option<String>> {
    let attributes = rows.iter().filter(|row| row.label == Label::Attribute);
    let addresses = attributes.map(|row| row.subject.as_str());
    if addresses.clone().any(|known| known == address) {
        return Ok(());
    }
    Err(nearest(addresses, address).map(|address| format!("{type_name}.{address}")))
}
