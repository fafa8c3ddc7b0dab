//! The row of the provider's sheet that counts the operations in XML, which a list of unused paths would not show.

use super::{Document, Status};
use crate::row::{Label, Row};
use crate::spelling::count;
use gen_input::openapi::Operation;

impl Document<'_> {
    fn unused(&self) -> impl Iterator<Item = &Operation> {
        let all = self.api.operations.iter().zip(&self.uses);
        all.filter(|(_, own)| own.status == Status::Unused)
            .map(|(operation, _)| operation)
    }

    pub fn xml_row(&self) -> Option<Row> {
        let is_xml = |one: &&Operation| one.unsupported().is_some_and(|name| name.contains("xml"));
        let number = self.unused().filter(is_xml).count();
        let text = format!(
            "{} in XML, which is not supported",
            count(number, "operation")
        );
        (number > 0).then(|| Row::new(Label::Unused, "XML", &text))
    }
}
