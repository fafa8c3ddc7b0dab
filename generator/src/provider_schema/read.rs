//! Reads the output of `terraform providers schema -json`.

use super::{Member, Members, Presence, ProviderSchema, Syntax, Type, TypeSchema, Types};
use crate::diagnostic::{Code, Diagnostic, brief};
use crate::source::{Pointer, Position, Tree};
use crate::{model, naming};
use std::collections::BTreeMap;

const PROVIDERS: &str = "provider_schemas";
const AGAIN: &str = "write the file again with `terraform providers schema -json`";

type Result<T> = std::result::Result<T, Box<Diagnostic>>;

/// Whether the file is such output. Without providers it has only a `format_version`; a model's is a number.
pub fn is_schema_file(tree: &Tree) -> bool {
    tree.get(PROVIDERS).is_some()
        || matches!(tree.members(), [(key, Tree::String(_))] if &**key == "format_version")
}

/// The only provider in `tree`, or else the one whose name or local name `is_wanted`.
pub fn read(tree: &Tree, file: usize, is_wanted: impl Fn(&str) -> bool) -> Result<ProviderSchema> {
    let pointer = Pointer::root();
    let root = Node {
        tree,
        position: Position { file, pointer },
    };
    if let Some(version) = root.get("format_version")
        && !version.text()?.starts_with(['0', '1'])
    {
        let error = version.error("this version of the schema format is not supported");
        return Err(Box::new(error.help("upgrade `gen`")));
    }
    let mut all = Vec::from_iter(root.map(PROVIDERS, provider)?);
    for (address, schema) in &mut all {
        schema.address.clone_from(address);
    }
    let addresses: Vec<_> = all
        .iter()
        .map(|(address, _)| format!("`{}`", brief(address)))
        .collect();
    if all.len() > 1 {
        all.retain(|(_, one)| is_wanted(one.name()) || is_wanted(one.local_name()));
    }
    let place = root.get(PROVIDERS).unwrap_or(root);
    match (all.pop(), all.len()) {
        (Some((_, schema)), 0) => Ok(schema),
        _ if addresses.is_empty() => Err(Box::new(place.error("the file has no provider").help(
            "run `terraform init` in a configuration that requires the provider, then write the file again",
        ))),
        _ => Err(Box::new(
            place
                .error(&format!("the file has several providers: {}", addresses.join(", ")))
                .help("select one with `--name`, or write the file in a configuration that requires only one"),
        )),
    }
}

fn provider(node: &Node<'_>) -> Result<ProviderSchema> {
    let types = |key| -> Result<Types> { node.named(key, type_schema) };
    let identity =
        |node: &Node<'_>| Ok(node.named("attributes", |_| Ok(()))?.into_keys().collect());
    let arguments = node
        .get("provider")
        .map(|block| type_schema(&block))
        .transpose()?;
    Ok(ProviderSchema {
        address: String::new(),
        arguments: arguments.unwrap_or_default().members,
        resources: types("resource_schemas")?,
        data_sources: types("data_source_schemas")?,
        ephemeral: types("ephemeral_resource_schemas")?,
        actions: types("action_schemas")?,
        list_resources: types("list_resource_schemas")?,
        functions: node.named("functions", |_| Ok(()))?.into_keys().collect(),
        identities: node.named("resource_identity_schemas", identity)?,
    })
}

fn type_schema(node: &Node<'_>) -> Result<TypeSchema> {
    let version = node.count("version")?;
    let version = i64::try_from(version)
        .ok()
        .filter(|one| *one <= model::LAST_VERSION);
    let too_high = || {
        node.malformed(&format!(
            "the schema version is above {}",
            model::LAST_VERSION
        ))
    };
    Ok(TypeSchema {
        version: version.ok_or_else(too_high)?,
        members: members(&node.required("block")?)?,
    })
}

fn members(block: &Node<'_>) -> Result<Members> {
    let mut members = block.named("attributes", attribute)?;
    members.extend(block.named("block_types", nested_block)?);
    Ok(members)
}

fn attribute(node: &Node<'_>) -> Result<Member> {
    let presence = match [
        node.flag("required")?,
        node.flag("optional")?,
        node.flag("computed")?,
    ] {
        [true, false, false] => Presence::Required,
        [false, true, false] => Presence::Optional,
        [false, true, true] => Presence::OptionalComputed,
        [false, false, true] => Presence::Computed,
        _ => {
            return Err(
                node.malformed("an attribute must be required, or else optional, computed or both")
            );
        }
    };
    let (ty, syntax) = match node.get("nested_type") {
        Some(nested) => (nesting(&nested, members(&nested)?)?, Syntax::Nested),
        None => (
            constraint(&node.required("type")?, presence)?,
            Syntax::Plain,
        ),
    };
    Ok(Member {
        ty,
        syntax,
        presence,
        max_items: 0,
        sensitive: node.flag("sensitive")?,
        write_only: node.flag("write_only")?,
        description: node.description()?,
    })
}

fn nested_block(node: &Node<'_>) -> Result<Member> {
    let block = node.required("block")?;
    Ok(Member {
        ty: nesting(node, members(&block)?)?,
        syntax: Syntax::Block,
        presence: match node.count("min_items")? {
            0 => Presence::Optional,
            _ => Presence::Required,
        },
        max_items: node.count("max_items")?,
        sensitive: false,
        write_only: false,
        description: block.description()?,
    })
}

fn nesting(node: &Node<'_>, members: Members) -> Result<Type> {
    let (mode, object) = (node.required("nesting_mode")?, Type::Object(members));
    Ok(match mode.text()? {
        "single" | "group" => object,
        "list" => Type::List(object.into()),
        "set" => Type::Set(object.into()),
        "map" => Type::Map(object.into()),
        _ => {
            return Err(mode
                .malformed("the nesting mode must be `single`, `group`, `list`, `set` or `map`"));
        }
    })
}

fn constraint(node: &Node<'_>, presence: Presence) -> Result<Type> {
    let inner = node
        .tree
        .elements()
        .get(1)
        .map(|tree| node.child("1", tree));
    let outer = node.tree.elements().first().unwrap_or(node.tree);
    Ok(match (outer.as_str(), inner) {
        (Some("string"), None) => Type::String,
        (Some("number"), None) => Type::Number,
        (Some("bool"), None) => Type::Bool,
        (Some("dynamic"), None) => Type::Dynamic,
        (Some("tuple"), Some(_)) => Type::Tuple,
        (Some("list"), Some(element)) => Type::List(constraint(&element, presence)?.into()),
        (Some("set"), Some(element)) => Type::Set(constraint(&element, presence)?.into()),
        (Some("map"), Some(element)) => Type::Map(constraint(&element, presence)?.into()),
        (Some("object"), Some(members)) => {
            members.check_names()?;
            Type::Object(
                members.each(|one| Ok(Member::plain(constraint(one, presence)?, presence)))?,
            )
        }
        _ => {
            return Err(
                node.malformed("expected a type such as `\"string\"` or `[\"list\", \"string\"]`")
            );
        }
    })
}

pub(super) fn is_name(name: &str) -> bool {
    naming::is_legal(&name.to_ascii_lowercase().replace('-', "_"))
}

struct Node<'a> {
    tree: &'a Tree,
    position: Position,
}

impl<'a> Node<'a> {
    fn child(&self, key: &str, tree: &'a Tree) -> Self {
        let position = self.position.child(key);
        Self { tree, position }
    }

    fn get(&self, key: &str) -> Option<Self> {
        let found = self.tree.get(key).filter(|tree| **tree != Tree::Null);
        found.map(|tree| self.child(key, tree))
    }

    fn required(&self, key: &str) -> Result<Self> {
        self.object()?;
        self.get(key)
            .ok_or_else(|| self.malformed(&format!("the field `{key}` is missing")))
    }

    fn object(&self) -> Result<()> {
        match self.tree {
            Tree::Object(_) => Ok(()),
            _ => Err(self.expected("an object")),
        }
    }

    fn each<T>(&self, read: impl Fn(&Self) -> Result<T>) -> Result<BTreeMap<String, T>> {
        self.object()?;
        let mut all = BTreeMap::new();
        for (name, tree) in self.tree.members() {
            all.insert(name.to_string(), read(&self.child(name, tree))?);
        }
        Ok(all)
    }

    /// The entries of the optional object `key`.
    fn map<T>(&self, key: &str, read: impl Fn(&Self) -> Result<T>) -> Result<BTreeMap<String, T>> {
        self.object()?;
        self.get(key)
            .map_or(Ok(BTreeMap::new()), |all| all.each(read))
    }

    /// The same, for entries whose names end up in a mapping.
    fn named<T>(
        &self,
        key: &str,
        read: impl Fn(&Self) -> Result<T>,
    ) -> Result<BTreeMap<String, T>> {
        self.get(key).map_or(Ok(()), |all| all.check_names())?;
        self.map(key, read)
    }

    fn check_names(&self) -> Result<()> {
        match self.tree.members().iter().find(|(name, _)| !is_name(name)) {
            Some((name, tree)) => Err(self
                .child(name, tree)
                .malformed("this is not a valid Terraform name")),
            None => Ok(()),
        }
    }

    fn text(&self) -> Result<&'a str> {
        self.tree.as_str().ok_or_else(|| self.expected("a string"))
    }

    fn description(&self) -> Result<String> {
        let text = self.get("description").map(|one| one.text()).transpose()?;
        Ok(text.unwrap_or_default().to_owned())
    }

    fn flag(&self, key: &str) -> Result<bool> {
        self.object()?;
        self.get(key).map_or(Ok(false), |one| {
            one.tree.as_bool().ok_or_else(|| one.expected("a boolean"))
        })
    }

    fn count(&self, key: &str) -> Result<u64> {
        self.get(key).map_or(Ok(0), |one| match one.tree {
            Tree::Number(digits) if let Ok(count) = digits.parse() => Ok(count),
            _ => Err(one.malformed(&format!("`{key}` must be an integer of at least 0"))),
        })
    }

    fn expected(&self, what: &str) -> Box<Diagnostic> {
        self.malformed(&format!("expected {what}, found {}", self.tree.kind()))
    }

    fn malformed(&self, what: &str) -> Box<Diagnostic> {
        Box::new(
            self.error(&format!("invalid provider schema: {what}"))
                .help(AGAIN),
        )
    }

    fn error(&self, message: &str) -> Diagnostic {
        Diagnostic::error(Code::Malformed, message).at(&self.position, "")
    }
}
