//! Finds the collection that an object in requests refers to. It has none if the objects may be the resource's own
//! parts, which are created with it and so need all their values.
//!
//! | A team has | The API has | Target |
//! | --- | --- | --- |
//! | `site: Site` | `POST /sites` and `GET /sites/{id}` | The sites |
//! | `keys: [Key]` | `GET /teams/{id}/keys/{key}` | None: they are below the team |
//! | `rules: [{team_id, …}]` | `POST /rules` and `GET /rules/{id}` | None: they point back at the team |
//! | `children: [Team]` | `POST /teams` and `GET /teams/{id}` | None: they are of its own kind |

use super::key::Candidate;
use crate::lower::field::conventions::references;
use crate::lower::field::conventions::targets::Target;
use crate::naming;
use tfsdk_conventions::Template;

impl Candidate<'_> {
    pub fn target(&self) -> Option<Target> {
        let (api, site) = (self.table.api, self.table.site);
        let targets = site.targets.of(api, &self.row.name, &self.object);
        if targets
            .iter()
            .any(|target| self.may_be_below_resource(target))
        {
            return None;
        }
        let target = targets
            .into_iter()
            .find(|target| self.loses_no_value(target))?;
        (!self.are_children(&target)).then_some(target)
    }

    /// Whether the target's path is below the resource's, as `/teams/{id}/keys/{key}` is for a team.
    fn may_be_below_resource(&self, target: &Target) -> bool {
        let site = self.table.site;
        if site.is_root {
            return target
                .path
                .starts_with(&format!("{}/", site.parameters.path));
        }
        // A nested object is lowered once for all resources, so any parent may be its own.
        Template::new(&target.path).parameters().count() > 1
    }

    /// Whether users can still set every value once the object is reduced to its key.
    fn loses_no_value(&self, target: &Target) -> bool {
        if self.has_lone_property() {
            return true;
        }
        let (api, noun) = (self.table.api, self.table.site.noun);
        target.has_all_values_of(api, &self.object)
            && target.exists_without(api, noun, self.is_list)
    }

    /// Whether it is a list of the resource whose elements point back at it, or are of its own kind.
    fn are_children(&self, target: &Target) -> bool {
        let site = self.table.site;
        if !site.is_root || !self.is_list {
            return false;
        }
        let resource_id = naming::fold(&references::single_id_name(site.noun));
        let refers_to_resource = self
            .writable
            .iter()
            .any(|property| naming::fold(&property.name) == resource_id);
        refers_to_resource || target.noun == site.noun
    }
}
