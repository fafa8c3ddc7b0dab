//! Runs a type's expressions on the document's examples, in the order in which the provider runs them.

use super::{Document, difference, examples};
use crate::row::Row;
use gen_input::openapi::{MediaType, Shape};
use gen_model::diagnostic::harmless;
use gen_model::model::{
    AttributeMap, Converts, DataSource, Direction, ExpressionKey, Expressions, Kind, Literal,
    Lookup, Operation, Resource,
};
use gen_model::source::{Pointer, Position, Tree};
use serde_json::{Value as Json, json};
use std::collections::BTreeMap;
use tfsdk_conventions::PropertyPath;
use tfsdk_conventions::collections::IntoMap;
use tfsdk_jq::Program;

/// The most characters of a value.
const LONGEST: usize = 300;
/// The most levels of a sample.
const DEEPEST: usize = 6;
const MOST_VALUES: usize = 2000;

/// JSON text, and whether any of it is an example of the document. The rest is made up from the schema.
#[derive(Clone)]
struct Sample {
    json: String,
    is_documented: bool,
}

/// Adds the result of the expression at `key` to its row.
pub fn add(document: &Document<'_>, resource: &Resource, key: &str, row: &mut Row) {
    let operations = &resource.operations;
    let steps = ["create", "read", "update", "delete"]
        .into_iter()
        .zip(operations.steps());
    let searches = [
        ("list", operations.list.as_ref()),
        ("find", resource.find.as_ref()),
    ];
    let mut calls = by_step(steps.chain(searches));
    for (index, then) in operations.then.iter().enumerate() {
        calls.insert(format!("then.{index}"), &then.call);
    }
    let trial = Trial {
        document,
        attributes: &resource.attributes,
        calls,
        reads_all: false,
        expressions: resource.expressions(),
    };
    add_result(&trial, key, row);
}

pub fn add_for_data_source(document: &Document<'_>, source: &DataSource, key: &str, row: &mut Row) {
    let list = source
        .search
        .as_ref()
        .map_or(&source.read, |search| &search.list);
    let trial = Trial {
        document,
        attributes: &source.attributes,
        calls: by_step([("read", Some(&source.read)), ("list", Some(list))]),
        reads_all: source.lookup != Lookup::One,
        expressions: source.expressions(),
    };
    add_result(&trial, key, row);
}

fn by_step<'a>(
    calls: impl IntoIterator<Item = (&'static str, Option<&'a Operation>)>,
) -> BTreeMap<String, &'a Operation> {
    let present = calls
        .into_iter()
        .filter_map(|(step, call)| Some((step.to_owned(), call?)));
    present.into_map()
}

fn add_result(trial: &Trial<'_>, key: &str, row: &mut Row) {
    let input = trial.input(key);
    let result = input.as_ref().map(|input| (input, trial.run(key, input)));
    row.add_details([match result {
        Some((input, Ok(output))) => {
            let noun = if input.is_documented {
                "the example"
            } else {
                "the sample"
            };
            let [before, after] = difference::of(&input.json, &output.json);
            if before == after {
                format!("{noun} {} stays as it is", shown(&before))
            } else {
                format!("{noun} {} gives {}", shown(&before), shown(&after))
            }
        }
        Some((input, Err(why))) if input.is_documented => {
            format!(
                "fails on the example {}: {}",
                shown(&input.json),
                shown(&why)
            )
        }
        _ => "not tried, as the document has no example".to_owned(),
    }]);
}

/// On one line, and shortened.
fn shown(text: &str) -> String {
    let text = harmless(text).replace('\n', " ");
    match text.char_indices().nth(LONGEST) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text,
    }
}

struct Trial<'a> {
    document: &'a Document<'a>,
    attributes: &'a AttributeMap,
    /// By the start of the keys of their expressions.
    calls: BTreeMap<String, &'a Operation>,
    /// Whether the attributes are those of each element of the read.
    reads_all: bool,
    expressions: Expressions,
}

impl Trial<'_> {
    /// Without a plan or a state. `$current` is the example of the read.
    fn run(&self, key: &str, input: &Sample) -> Result<Sample, String> {
        let Some(source) = self.expressions.get(key) else {
            return Ok(input.clone());
        };
        let program = Program::compile(source).map_err(|mistake| mistake.message)?;
        let current = program.names("$current").then(|| self.input("from"));
        let current = current
            .flatten()
            .map_or("null".to_owned(), |sample| sample.json);
        let variables = ["null".to_owned(), "null".to_owned(), current];
        Ok(Sample {
            json: program.run(input.json.clone(), variables)?.json,
            ..input.clone()
        })
    }

    fn output(&self, key: &str) -> Option<Sample> {
        self.run(key, &self.input(key)?).ok()
    }

    fn input(&self, key: &str) -> Option<Sample> {
        let key = ExpressionKey::parse(key)?;
        match (key.converts, key.direction) {
            (Converts::Attribute(address), Direction::FromResponse) => {
                self.plausible_value(address)
            }
            (Converts::Attribute(address), Direction::ToRequest) => self.configured_value(address),
            (Converts::Itself, Direction::FromResponse) => {
                let read = self.operation("read")?;
                let mut steps = steps(&read.unwraps);
                steps.extend((self.reads_all || !read.among.is_empty()).then_some(Json::Null));
                select(&self.output("read.from")?, steps)
            }
            (Converts::Itself, Direction::ToRequest) if self.expressions.contains_key("from") => {
                self.output("from")
            }
            (Converts::Itself, Direction::ToRequest) => select(
                &self.input("create.to")?,
                steps(&self.operation("create")?.wraps),
            ),
            (Converts::Attribute(_) | Converts::Itself, Direction::Error) => None,
            (Converts::Body(owner), Direction::FromResponse | Direction::Error) => {
                self.sample(self.document.operation(self.operation(owner)?)?.answer()?)
            }
            (Converts::Body(owner), Direction::ToRequest) => {
                let documented = self.document.operation(self.operation(owner)?)?;
                self.sample(documented.body().or(documented.commands())?)
            }
        }
    }

    fn operation(&self, step: &str) -> Option<&Operation> {
        self.calls.get(step).copied()
    }

    /// A made-up number that `from` turns into a fraction of an integer gives way to one that `to` sends.
    fn plausible_value(&self, address: &str) -> Option<Sample> {
        let returned = self.returned_value(address)?;
        if returned.is_documented || self.attributes.find(address)?.kind != Kind::Integer {
            return Some(returned);
        }
        let convert = |direction| {
            let key = Converts::Attribute(address).key(direction);
            self.run(&key.to_string(), &returned).ok()
        };
        let number =
            convert(Direction::FromResponse).and_then(|read| read.json.parse::<f64>().ok());
        if number.is_some_and(|number| number.fract() != 0.0)
            && let Some(sent) = convert(Direction::ToRequest)
        {
            return Some(sent);
        }
        Some(returned)
    }

    /// The attribute's value in the read, after the expressions around it.
    fn returned_value(&self, address: &str) -> Option<Sample> {
        let attributes = self.attributes;
        let (around, mut path) = match address.rsplit_once('.') {
            None => (self.output("from")?, Vec::new()),
            Some((outer, _)) => {
                let (mut kind, mut path) = (&attributes.find(outer)?.kind, Vec::new());
                while let Kind::List(element) | Kind::Set(element) | Kind::Map(element) = kind {
                    path.push(Json::Null);
                    kind = element;
                }
                (self.output(&format!("attributes.{outer}.from"))?, path)
            }
        };
        let attribute = attributes.find(address)?;
        if !attribute.inline {
            let own = steps(&attribute.wire).into_iter();
            path.extend(own.take_while(|step| !step.is_null()));
        }
        select(&around, path)
    }

    /// The mapping's `example`, or else the value that a read gives the attribute.
    fn configured_value(&self, address: &str) -> Option<Sample> {
        let json = match &self.attributes.find(address)?.example {
            None => return self.output(&format!("attributes.{address}.from")),
            Some(Literal::String(text)) => json!(text).to_string(),
            Some(Literal::Boolean(value)) => value.to_string(),
            Some(Literal::Number(text) | Literal::Json(text)) => text.clone(),
        };
        Some(Sample {
            json,
            is_documented: true,
        })
    }

    fn sample(&self, media: &MediaType) -> Option<Sample> {
        let mut builder = Builder {
            document: self.document,
            is_documented: true,
            values_left: MOST_VALUES,
        };
        let tree = examples::example(self.document, media).or_else(|| {
            builder.is_documented = false;
            builder.value(media.schema.as_ref()?, 0)
        })?;
        Some(Sample {
            json: tree.in_order().to_json(),
            is_documented: builder.is_documented,
        })
    }
}

/// The steps of a property name or a JSON pointer. Null stands for any item of a collection.
fn steps(place: &str) -> Vec<Json> {
    let step = |step: String| match step.as_str() {
        "*" | "0" => Json::Null,
        name if name.starts_with('{') => Json::Null,
        _ => step.into(),
    };
    match place {
        "" => Vec::new(),
        _ if PropertyPath::new(place).is_pointer() => {
            Pointer::parse(place).segments().map(step).collect()
        }
        name => vec![name.into()],
    }
}

/// The part of `sample` at `steps`, unless it is null. jq keeps the digits of its numbers.
fn select(sample: &Sample, steps: Vec<Json>) -> Option<Sample> {
    const SELECT: &str =
        "reduce $plan[] as $step (.; if $step then .[$step] else first(.[]) end) | values";
    let variables = [json!(steps), Json::Null, Json::Null].map(|json| json.to_string());
    let found = Program::compile(SELECT)
        .ok()?
        .run(sample.json.clone(), variables);
    Some(Sample {
        json: found.ok()?.json,
        ..sample.clone()
    })
}

/// Assembles a value from the examples in a schema.
struct Builder<'a> {
    document: &'a Document<'a>,
    is_documented: bool,
    values_left: usize,
}

impl Builder<'_> {
    fn value(&mut self, position: &Position, depth: usize) -> Option<Tree> {
        self.values_left = self.values_left.checked_sub(1)?;
        let schema = self.document.api.schema(position);
        if let Some(example) = &schema.example {
            self.is_documented = true;
            return Some(example.clone());
        }
        Some(match &schema.shape {
            Shape::Boolean => Tree::Boolean(true),
            Shape::Integer | Shape::Number => Tree::Number("1".into()),
            Shape::String => Tree::String("text".into()),
            Shape::Array(Some(element)) if depth < DEEPEST => {
                Tree::Array(Vec::from_iter(self.value(element, depth + 1)))
            }
            Shape::Object(_) if depth < DEEPEST => {
                let members = schema.properties().iter().filter_map(|property| {
                    let value = self.value(&property.schema, depth + 1)?;
                    Some((property.name.as_str().into(), value))
                });
                Tree::Object(members.collect())
            }
            _ => return None,
        })
    }
}
