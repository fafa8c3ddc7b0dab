//! Generates a description from an attribute's name where the document has none: for keys ("The ID of the
//! site.") and for common attributes such as `created_at`.

use super::Owner;
use crate::model::{Attribute, Kind};
use crate::naming;
use crate::view::docs::lead::plural;
use crate::view::site::Site;

impl Owner<'_> {
    pub(super) fn describe_by_name(
        &self,
        site: Site<'_>,
        attribute: &Attribute,
        is_key: bool,
    ) -> Option<String> {
        let noun = Some(&self.noun).filter(|noun| site.object.is_empty() && !noun.is_empty());
        let own = |start: &str, end: &str| Some(format!("{start} the {}{end}.", noun?));
        let was = if self.noun.ends_with('s') && plural(&self.noun) == self.noun {
            "were"
        } else {
            "was"
        };
        // In a `hive` resource, `hive_id` is the object's own ID.
        let prefixed = site.name.rsplit_once('_').filter(|(stem, last)| {
            noun.is_some()
                && self.type_name.ends_with(&format!("_{stem}"))
                && !(site.has_sibling)(last)
        });
        match prefixed.map_or(site.name, |(_, last)| last) {
            _ if attribute.kind.object().is_some() => None,
            "id" | "pk" | "uuid" => own("The ID of", ""),
            name @ ("name" | "slug") => own(&format!("The {name} of"), ""),
            "description" => own("A description of", ""),
            "created" | "created_at" | "date_created" if attribute.kind != Kind::Boolean => {
                own("When", &format!(" {was} created"))
            }
            "updated" | "updated_at" | "last_updated" | "modified_at"
                if attribute.kind != Kind::Boolean =>
            {
                own("When", &format!(" {was} last updated"))
            }
            _ if is_key => {
                let (stem, _) = site
                    .name
                    .rsplit_once('_')
                    .filter(|(_, key)| ["id", "ids"].contains(key))?;
                Some(key_of(attribute, "ID", &self.role(stem)?))
            }
            _ => None,
        }
    }

    /// The words of `stem`, unless they are no noun, as in `created_by`, or the path of a flattened property.
    fn role(&self, stem: &str) -> Option<String> {
        let stem = stem.trim_start_matches("relationships_");
        let last = stem.rsplit('_').next()?;
        let is_noun = ![
            "at", "by", "external", "for", "from", "in", "of", "on", "ref", "remote", "to", "with",
        ]
        .contains(&last)
            && !last.ends_with("ed");
        let is_name = stem.matches('_').count() < 2 && naming::singular(last) == last;
        (is_noun && is_name).then(|| self.docs.leads.vocabulary.words(&naming::identifier(stem)))
    }
}

fn is_many(attribute: &Attribute) -> bool {
    matches!(attribute.kind, Kind::List(_) | Kind::Set(_))
}

fn key_of(attribute: &Attribute, key: &str, noun: &str) -> String {
    match is_many(attribute) {
        true => format!("The {key}s of the {}.", plural(noun)),
        false => format!("The {key} of the {noun}."),
    }
}
