//! Builds the `.tf` files of `gen import`: one for each type, and one each for imports, variables and the provider.

use super::configuration::{Configuration, Variable};
use super::discover::Found;
use super::expression::{Expression, Members};
use crate::files::Problem;
use crate::model::{Provider, Resource};
use crate::view::hcl::{assignments, block, paragraph, quoted};
use std::collections::BTreeMap;
use tfsdk::address::ImportSource;

/// The file of the `import` blocks.
pub const IMPORTS: &str = "imports.tf";

const IGNORED: &str =
    "# The API does not return these. Remove an entry to have Terraform send its value.";

#[derive(Default)]
pub struct Output(BTreeMap<String, String>);

impl Output {
    pub fn add(
        &mut self,
        (type_name, resource): (&str, &Resource),
        found: &Found,
        configuration: &Configuration,
    ) -> Result<(), Problem> {
        self.append(IMPORTS, &import(found)?);
        for one in &configuration.variables {
            self.append("variables.tf", &variable(found, one));
        }
        let mut body = body(resource, "", &configuration.arguments);
        if !configuration.ignored.is_empty() {
            let paths = configuration
                .ignored
                .iter()
                .map(|path| resource.presented_path(path));
            let paths = Vec::from_iter(paths).join(", ");
            paragraph(
                &mut body,
                &block(
                    "lifecycle",
                    &format!("{IGNORED}\nignore_changes = [{paths}]"),
                ),
            );
        }
        let header = format!("resource \"{type_name}\" \"{}\"", found.name);
        // Terraform treats a file whose name ends in `_override.tf` as a patch of the others.
        let suffix = if type_name.ends_with("_override") {
            "_resources"
        } else {
            ""
        };
        self.append(&format!("{type_name}{suffix}.tf"), &block(&header, &body));
        Ok(())
    }

    pub fn finish(mut self, model: &Provider) -> BTreeMap<String, String> {
        if !self.0.is_empty() {
            self.append("provider.tf", &crate::view::required_provider(model));
        }
        self.0
    }

    fn append(&mut self, file: &str, block: &str) {
        paragraph(self.0.entry(file.to_owned()).or_default(), block);
    }
}

/// The arguments of a resource or of one of its blocks, and then its blocks.
fn body(resource: &Resource, prefix: &str, members: &Members) -> String {
    let is_block = |name: &str| {
        resource
            .state
            .blocks
            .contains_key(&format!("{prefix}{name}"))
    };
    let (blocks, arguments): (Vec<_>, Vec<_>) =
        members.iter().partition(|(name, _)| is_block(name));
    let mut text = assignments(arguments.iter().map(|(name, one)| (name, one.text())));
    for (name, value) in blocks {
        let elements = match value {
            Expression::List(all) => all.as_slice(),
            one => std::slice::from_ref(one),
        };
        for element in elements {
            let block = match element {
                Expression::Object(members) => {
                    block(name, &body(resource, &format!("{prefix}{name}."), members))
                }
                other => format!(
                    "# Write a {name} block with the values of {}.",
                    other.text()
                ),
            };
            paragraph(&mut text, &block);
        }
    }
    text
}

fn import(found: &Found) -> Result<String, Problem> {
    let Some(id) = &found.id else {
        let body = assignments([
            ("to", found.address.to_string()),
            ("identity", Expression::of(&found.identity).text()),
        ]);
        let comment = "# No import ID can identify this object. `identity` needs Terraform 1.12.";
        return Ok(format!("{comment}\n{}", block("import", &body)));
    };
    found
        .address
        .import_block(ImportSource::Id(id))
        .map_err(|error| Problem::bug(&error.to_string()))
}

fn variable(found: &Found, variable: &Variable) -> String {
    let what = if variable.is_json {
        "JSON text"
    } else {
        "value"
    };
    let description = format!("The {what} of {}.{}", found.address, variable.path);
    let mut body = vec![
        ("description", quoted(&description)),
        ("type", variable.constraint.to_owned()),
    ];
    if variable.sensitive {
        body.push(("sensitive", "true".to_owned()));
    }
    block(
        &format!("variable \"{}\"", variable.name),
        &assignments(body),
    )
}
