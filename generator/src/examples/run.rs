//! Validates the blocks of one example, and applies those of a generated one on a mock of its own.

use super::configuration::{self, Scope};
use super::ownership::Ownership;
use super::{Example, nesting};
use crate::model::{Attribute, AttributeMap, Kind, Presence, Provider};
use crate::{declared, lifecycle, view};
use hcl_edit::Span;
use hcl_edit::structure::{Block, Body};
use openapi_mock::{Document, Mock, Options};
use serde_json::Value as Json;
use std::collections::BTreeSet;
use std::error::Error;
use std::time::Duration;
use tfsdk_acceptance::{Cases, MOCK_URL, UNIQUE};
use tfsdk_rest::RestProvider;
use tfsdk_testing::{Core, schema, unknown};

/// The parser recurses, so deeper brackets would overflow the stack.
const DEEPEST: usize = 32;

#[derive(Debug, PartialEq, serde::Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Verdict {
    Applied,
    Validated,
    /// It has this type, which needs the compiled crate. Its other blocks are valid.
    Skipped(String),
    /// Why it cannot be judged, although Terraform may accept it.
    Unchecked(String),
    Failed(String),
}

pub struct Examples<'a> {
    pub model: &'a Provider,
    pub subsets: lifecycle::Subsets<'a>,
    /// They have the provider block, and values for variables.
    pub cases: &'a Cases,
    pub document: &'a Document,
    /// The resources that the mock cannot create.
    pub untestable: BTreeSet<&'a str>,
    pub limit: Duration,
}

impl Examples<'_> {
    pub fn check(&self, example: &Example) -> Verdict {
        let run = || {
            let limited = async { tokio::time::timeout(self.limit, self.run(example)).await };
            crate::runtime()?.block_on(limited)?
        };
        run().unwrap_or_else(|error| Verdict::Failed(error.to_string()))
    }

    async fn run(&self, example: &Example) -> Result<Verdict, Box<dyn Error>> {
        if nesting::depth(&example.text) > DEEPEST {
            let reason = format!("it has more than {DEEPEST} levels of brackets");
            return Ok(Verdict::Unchecked(reason));
        }
        let blocks = configuration::parse(&example.text)?;
        if example.path.ends_with("/override.tf") || example.path.ends_with("_override.tf") {
            let reason = "Terraform merges it into other files".to_owned();
            return Ok(Verdict::Unchecked(reason));
        }
        let ownership = Ownership::of(self.model, &blocks);
        let is_in_name = |letter: char| letter.is_alphanumeric() || "_-".contains(letter);
        let words = Vec::from_iter(example.text.split(|letter| !is_in_name(letter)));
        let model = self.subsets.with(&words);
        let provider = RestProvider::new(declared::provider(&model));
        let mut core = Core::direct(tfsdk::serve::service(provider)).await?;
        let options = Options {
            base_path: "/_mock/api",
            ..Options::default()
        };
        let mock = Mock::start(self.document.clone(), options).await?;
        core.configure(self.provider_block(&model, &blocks, &mock)?)
            .await?;

        let mut verdict = if example.source.is_none() {
            Verdict::Applied
        } else {
            Verdict::Validated
        };
        for block in blocks.iter().filter(|one| !ownership.is_foreign(one)) {
            let outcome = self
                .block(block, &ownership, &mut core, verdict == Verdict::Applied)
                .await;
            // The values that a data source sends are those of the test, not of the example.
            let invalid = mock
                .requests()
                .into_iter()
                .find(|one| !one.violations.is_empty() && !block.has_ident("data"));
            let invalid = invalid
                .map(|one| format!("{} {}: {}", one.method, one.path, one.violations.join("; ")));
            let line = example.text.trim_start_matches('\u{feff}')
                [..block.span().map_or(0, |span| span.start)]
                .split('\n')
                .count();
            let outcome = invalid.map_or(outcome, |request| Err(request.into()));
            let outcome =
                outcome.map_err(|error| format!("line {line}: `{}`: {error}", type_of(block)))?;
            verdict = outcome.unwrap_or(verdict);
        }
        Ok(verdict)
    }

    /// Also gives the mock the objects that the cases of these blocks expect.
    fn provider_block(
        &self,
        subset: &Provider,
        blocks: &[Block],
        mock: &Mock,
    ) -> serde_json::Result<Json> {
        let mut values = lifecycle::without_unsent_credentials(self.cases, subset)
            .provider
            .clone();
        for case in blocks
            .iter()
            .filter_map(|one| self.cases.resources.get(type_of(one)))
        {
            values.extend(case.provider.clone());
            case.given
                .iter()
                .for_each(|(path, object)| mock.put(path, object.clone()));
        }
        for block in blocks {
            for (name, value) in self.provider_defaults(block) {
                values.entry(name).or_insert(value);
            }
        }
        values.retain(|name, _| !self.model.extensions.arguments.contains_key(name));
        serde_json::from_str(
            &Json::from(values)
                .to_string()
                .replace(MOCK_URL, &mock.url()),
        )
    }

    /// An example omits the arguments that the provider block supplies. They get the values of the lifecycle test.
    fn provider_defaults(&self, block: &Block) -> Vec<(String, Json)> {
        let name = type_of(block);
        let (Some(resource), Some(case)) = (
            self.model.resources.get(name),
            self.cases.resources.get(name),
        ) else {
            return Vec::new();
        };
        let defaults = resource.from_provider.iter().filter(|(_, source)| {
            self.model.parameters.contains_key(*source) && self.model.extensions.offers(source)
        });
        let values = defaults.filter_map(|(argument, source)| {
            let text = match case.create.get(argument)? {
                Json::String(text) => text.replace(UNIQUE, "example"),
                other => other.to_string(),
            };
            Some((source.clone(), text.into()))
        });
        values.collect()
    }

    /// Returns the example's verdict if this block lowers it.
    async fn block(
        &self,
        block: &Block,
        ownership: &Ownership<'_>,
        core: &mut Core,
        applies: bool,
    ) -> Result<Option<Verdict>, Box<dyn Error>> {
        let (keyword, name) = (block.ident.as_str(), type_of(block));
        let Some(schema) = core
            .block_schema(keyword, name)
            .filter(|_| self.is_served(keyword, name))
        else {
            return self.foreign_block(block, Scope { core, ownership });
        };
        let body = own_body(block, &schema.block);
        let mut config = configuration::arguments(&body, &schema.block, Scope { core, ownership })?;
        core.validate_block(keyword, name, &config).await?;
        if !applies {
            return Ok(None);
        }
        self.set_variables(keyword, name, &mut config, core).await?;
        // The object that another kind of block addresses need not exist.
        let is_applied = configuration::is_known(&config)
            && match keyword {
                "data" => core.read_data_source(name, config).await.is_ok(),
                "action" => {
                    self.model.actions[name].waits.is_empty()
                        && core.invoke(name, config).await.is_ok()
                }
                "ephemeral" => core.open(name, config).await.is_ok(),
                _ if self.untestable.contains(name) => false,
                _ => core
                    .apply(&format!("{name}.example"), config)
                    .await
                    .map(|_| true)?,
            };
        Ok((!is_applied).then_some(Verdict::Validated))
    }

    /// Hooks and an old provider add arguments to the provider block.
    fn is_served(&self, keyword: &str, name: &str) -> bool {
        let extensions = &self.model.extensions;
        keyword != "provider"
            || name == self.model.name
                && extensions.arguments.is_empty()
                && extensions.beside.is_none()
    }

    /// A block without a schema: one of Terraform, of another provider or of handwritten code, or a misspelt one.
    fn foreign_block(
        &self,
        block: &Block,
        scope: Scope<'_>,
    ) -> Result<Option<Verdict>, Box<dyn Error>> {
        for attribute in block.body.attributes() {
            configuration::evaluate(&attribute.value, scope)?;
        }
        let (model, name) = (self.model, type_of(block));
        let old = model.extensions.beside.iter().flat_map(|old| &old.types);
        let mut compiled = model
            .custom
            .resources
            .iter()
            .chain(&model.custom.data_sources)
            .chain(old);
        match name.strip_prefix(&model.name) {
            Some("") if block.has_ident("provider") => Ok(Some(Verdict::Skipped(name.to_owned()))),
            Some(rest) if rest.starts_with('_') && block.labels.len() == 2 => {
                match compiled.any(|one| {
                    one.rsplit('.')
                        .next()
                        .is_some_and(|one| one == name || *one == rest[1..])
                }) {
                    true => Ok(Some(Verdict::Skipped(name.to_owned()))),
                    false => Err(format!(
                        "the provider has no such type of `{}`",
                        block.ident.as_str()
                    )
                    .into()),
                }
            }
            _ => Ok(None),
        }
    }

    /// The data source of a resource gets the values of an object that is created for it.
    async fn set_variables(
        &self,
        keyword: &str,
        name: &str,
        config: &mut Json,
        core: &mut Core,
    ) -> serde_json::Result<()> {
        let attributes = match keyword {
            "data" => &self.model.data_sources[name].arguments,
            "action" => &self.model.actions[name].arguments,
            "ephemeral" => &self.model.ephemeral[name].attributes,
            _ => &self.model.resources[name].attributes,
        };
        let tested = self.cases.resources.get(name).map(|case| &case.create);
        let tested = serde_json::to_string(&tested)?.replace(UNIQUE, "example");
        let (mut tested, address): (Json, _) =
            (serde_json::from_str(&tested)?, format!("{name}.found"));
        if keyword == "data"
            && tested.is_object()
            && !self.untestable.contains(name)
            && core.apply(&address, tested.clone()).await.is_ok()
        {
            tested = core.state(&address).map_or(tested, |object| object.json());
        }
        fill(config, attributes, &tested);
        Ok(())
    }
}

/// The part of `block` that the provider gets.
fn own_body(block: &Block, schema: &schema::Block) -> Body {
    match block.ident.as_str() {
        "action" | "list" => {
            let config = block.body.get_blocks("config").next();
            config.map(|one| one.body.clone()).unwrap_or_default()
        }
        "provider" if !schema.attributes.contains_key("version") => {
            let mut body = block.body.clone();
            body.remove_attribute("version");
            body
        }
        _ => block.body.clone(),
    }
}

fn type_of(block: &Block) -> &str {
    block.labels.first().map_or("", |label| label.as_str())
}

/// Gives each unknown member the value that the lifecycle test has for it, or else a valid one.
fn fill(value: &mut Json, attributes: &AttributeMap, tested: &Json) {
    if let Json::Array(all) = value {
        return all
            .iter_mut()
            .for_each(|one| fill(one, attributes, &tested[0]));
    }
    for (name, member) in value.as_object_mut().into_iter().flatten() {
        let Some(attribute) = attributes.get(name) else {
            continue;
        };
        match (attribute.kind.object(), &attribute.kind, member) {
            (Some(members), Kind::Map(_), Json::Object(all)) => all
                .values_mut()
                .for_each(|one| fill(one, members, &Json::Null)),
            (Some(members), _, member) => fill(member, members, &tested[name]),
            (None, _, member) if *member == unknown() => {
                *member = tested
                    .get(name)
                    .filter(|one| !one.is_null())
                    .cloned()
                    .or_else(|| sample(attribute))
                    .unwrap_or_else(unknown);
            }
            _ => {}
        }
    }
}

fn sample(attribute: &Attribute) -> Option<Json> {
    let required = Attribute {
        presence: Presence::Required,
        ..attribute.clone()
    };
    Some(
        view::configuration(&AttributeMap::from_iter([("value".to_owned(), required)]))?["value"]
            .take(),
    )
}
