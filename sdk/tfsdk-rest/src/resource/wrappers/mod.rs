//! Wraps a resource whose values Terraform sees in another shape (*presented*) than the declaration gives them
//! (*declared*). The wrappers convert in both directions, so all other modules see only declared attributes.
//!
//! | Wrapper | Presented | Declared |
//! | --- | --- | --- |
//! | `layout` | `disk = [{size = 1}]`, a block | `disk = {size = 1}` |
//! | `default_values` | `labels = {a = 1}`, `labels_all = {a = 1, env = 2}` | `labels = {a = 1, env = 2}` |
//! | `keyed_maps` | `ports = {http = {to = 80}}` | `ports = [{name = "http", to = 80}]` |
//! | `twins` | `password_wo = "a"` | `password = "a"`, which no result keeps |
//!
//! | Question | Module |
//! | --- | --- |
//! | Which attributes does Terraform see as blocks, and which are derived? | `layout` |
//! | Which entries of a collection come from the provider block, as with `default_labels`? | `default_values` |
//! | Which lists does Terraform see as maps? | `keyed_maps` |
//! | Which secrets have a write-only alternative, as `password` has `password_wo`? | `twins` |
//! | Which argument lets a delete take other objects? | `force_destroy` |
//! | How does a wrapper pass a write on to the resource inside it? | `forward` |

pub(crate) mod default_values;
pub(crate) mod force_destroy;
mod forward;
pub(crate) mod keyed_maps;
pub(crate) mod layout;
pub(crate) mod twins;

use super::RestResourceType;
use crate::client::Client;
use crate::declaration::Resource;
use default_values::WithDefaultsType;
use keyed_maps::WithMapsType;
use layout::LaidOutType;
use tfsdk::resource::ResourceType;
use twins::WithTwinsType;

/// The type of `resource`, in the wrappers that it needs.
pub(crate) fn resource_type(resource: &'static Resource) -> Box<dyn ResourceType<Client>> {
    let build = |resource: &'static Resource| {
        let plain = RestResourceType::new(resource);
        let laid_out: Box<dyn ResourceType<Client>> = match resource.layout {
            Some(layout) => Box::new(LaidOutType::new(plain, layout)),
            None => Box::new(plain),
        };
        let defaulted = resource.default_values.iter().copied();
        defaulted.fold(laid_out, |inner, name| {
            Box::new(WithDefaultsType::new(inner, resource.attributes, name))
        })
    };
    let with_twins = match resource.binding.twins {
        [] => build(resource),
        _ => Box::new(WithTwinsType::new(resource, build)),
    };
    force_destroy::wrap(Box::new(WithMapsType::new(with_twins, resource)), resource)
}
