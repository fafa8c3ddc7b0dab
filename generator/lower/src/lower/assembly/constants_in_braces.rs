//! Before version 4, a parameter's value such as `"{edges}"` is a constant unless an attribute has that name.

use crate::mapping::Mapping;
use crate::mapping::version::Rule;
use crate::model::{Argument, AttributeMap, Operation, Provider};

pub fn restore(provider: &mut Provider, mapping: &Mapping) {
    let parameters = mapping
        .calls()
        .flat_map(|own| [&own.query, &own.headers, &own.cookies])
        .flat_map(|all| all.values());
    let stated =
        Vec::from_iter(parameters.filter_map(|text| tfsdk_conventions::placeholder::address(text)));
    if stated.is_empty() || mapping.follows(Rule::StatedRequests) {
        return;
    }
    let restore = |call: &mut Operation, attributes: &AttributeMap| {
        for argument in call.arguments_mut() {
            if let Argument::Attribute(name) = argument
                && stated.contains(&name.as_str())
                && attributes.find(name).is_none()
            {
                *argument = Argument::Constant(format!("{{{name}}}"));
            }
        }
    };
    for resource in provider.resources.values_mut() {
        let own = &mut resource.operations;
        let steps = [
            &mut own.read,
            &mut own.update,
            &mut own.delete,
            &mut own.list,
            &mut resource.find,
        ]
        .into_iter()
        .flatten();
        for call in steps
            .chain([&mut own.create])
            .chain(own.then.iter_mut().map(|then| &mut then.call))
        {
            restore(call, &resource.attributes);
        }
    }
    for source in provider.data_sources.values_mut() {
        for call in source
            .search
            .iter_mut()
            .map(|search| &mut search.list)
            .chain([&mut source.read])
        {
            restore(call, &source.arguments);
        }
    }
    for action in provider.actions.values_mut() {
        restore(&mut action.call, &action.arguments);
    }
    for one in provider.ephemeral.values_mut() {
        for call in one
            .renew
            .iter_mut()
            .chain(&mut one.close)
            .chain([&mut one.open])
        {
            restore(call, &one.attributes);
        }
    }
}
