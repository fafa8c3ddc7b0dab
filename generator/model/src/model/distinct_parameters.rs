//! Types as the runtime needs them, with one attribute for each name of a path parameter. The first request keeps the name.
//!
//! ```text
//! GET /barns/{barn}/cows/{id}    {id} is the cow's
//! GET /barns/{id}/cows           {id} is the barn's, and becomes {other_id}
//! ```

use super::{DataSource, Ephemeral, Operation, Resource};
use std::collections::BTreeMap;
use std::iter::once;

impl Resource {
    pub fn with_distinct_parameters(&self) -> Self {
        let mut resource = self.clone();
        let calls = &mut resource.operations;
        let all = calls
            .read
            .iter_mut()
            .chain(&mut calls.delete)
            .chain(&mut calls.update)
            .chain([&mut calls.create])
            .chain(&mut calls.list)
            .chain(&mut resource.find)
            .chain(calls.then.iter_mut().map(|then| &mut then.call));
        separate(all);
        resource
    }
}

impl DataSource {
    pub fn with_distinct_parameters(&self) -> Self {
        let mut source = self.clone();
        let list = source.search.as_mut().map(|search| &mut search.list);
        separate(once(&mut source.read).chain(list));
        source
    }
}

impl Ephemeral {
    pub fn with_distinct_parameters(&self) -> Self {
        let mut one = self.clone();
        separate(
            once(&mut one.open)
                .chain(&mut one.renew)
                .chain(&mut one.close),
        );
        one
    }
}

fn separate<'a>(all: impl Iterator<Item = &'a mut Operation>) {
    let mut meanings: BTreeMap<String, String> = BTreeMap::new();
    for call in all {
        for (parameter, attribute) in std::mem::take(&mut call.path_parameters) {
            let mut name = parameter.clone();
            while *meanings
                .entry(name.clone())
                .or_insert_with(|| attribute.clone())
                != attribute
            {
                name.insert_str(0, "other_");
            }
            for end in ["}", "+}"] {
                call.path = call
                    .path
                    .replace(&format!("{{{parameter}{end}"), &format!("{{{name}{end}"));
            }
            call.path_parameters.insert(name, attribute);
        }
    }
}
