//! Prints the "Schema" section of a registry page: required, optional and read-only attributes, then nested objects.

use super::attribute::{Entry, Owner, append};
use super::markdown::{Block, print_item};
use super::prose::{code, series};
use crate::model::{Attribute, AttributeMap, Kind, Nesting, Presence, Returned, Scalar};
use crate::view::site::Site;
use std::collections::BTreeMap;
use std::fmt::Write as _;
use tfsdk_conventions::collections::IntoMap;

/// How a page presents an attribute.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Shown {
    /// With its own presence, as in a resource.
    Configured,
    /// Like `Configured`, but the provider block supplies the default.
    FromProvider,
    /// Read-only, as the result of a data source.
    ReadOnly,
}

/// The attributes of one object by name.
type ShownAttributes<'a> = BTreeMap<&'a str, (&'a Attribute, Shown)>;

/// Nesting modes by address.
type Blocks = BTreeMap<String, Nesting>;

/// All of `attributes`, shown in one way.
pub fn show_all(attributes: &AttributeMap, shown: Shown) -> ShownAttributes<'_> {
    let all = attributes
        .iter()
        .filter(|(_, one)| one.presence != Presence::Constant)
        // A data source has only the attributes that responses contain.
        .filter(|(_, one)| {
            shown != Shown::ReadOnly || one.returned == Returned::Always && !one.write_only
        });
    all.map(|(name, one)| (name.as_str(), (one, shown)))
        .into_map()
}

/// Marks the attributes whose default comes from the provider block.
pub fn mark_provider_defaults<'a>(
    mut all: ShownAttributes<'a>,
    from: &BTreeMap<String, String>,
) -> ShownAttributes<'a> {
    for name in from.keys() {
        if let Some((_, shown)) = all.get_mut(name.as_str()) {
            *shown = Shown::FromProvider;
        }
    }
    all
}

/// Whether there are several arguments, and a change of any replaces the object. The page then says so once.
pub fn always_replaces(attributes: &ShownAttributes) -> bool {
    let arguments = attributes
        .iter()
        .filter(|(name, (one, shown))| is_argument(one, *shown) && **name != "timeouts");
    let replaces = Vec::from_iter(arguments.map(|(_, (one, _))| one.replaces));
    replaces.len() > 1 && !replaces.contains(&false)
}

/// The Markdown below `## Schema`.
pub fn text(owner: &Owner<'_>, attributes: &ShownAttributes) -> String {
    with_blocks(owner, attributes, &Blocks::new())
}

/// The same for a resource, some of whose attributes are blocks.
pub fn with_blocks(owner: &Owner<'_>, attributes: &ShownAttributes, blocks: &Blocks) -> String {
    let mut writer = Writer {
        owner,
        blocks,
        root: attributes,
        marks_replacement: !always_replaces(attributes),
        text: String::new(),
    };
    writer.object(&Object {
        address: "",
        attributes,
        is_replaced: false,
        is_secret: false,
        shared: None,
    });
    writer.text.truncate(writer.text.trim_end().len());
    writer.text
}

/// Name, type and description, without the rules for configuring the attribute.
pub fn brief(owner: &Owner<'_>, name: &str, attribute: &Attribute) -> String {
    let none = ShownAttributes::new();
    let mut writer = Writer {
        owner,
        blocks: &Blocks::new(),
        root: &none,
        marks_replacement: false,
        text: String::new(),
    };
    writer.item(
        &Object {
            address: "",
            attributes: &none,
            is_replaced: false,
            is_secret: false,
            shared: None,
        },
        name,
        attribute,
        Shown::ReadOnly,
    );
    writer.text.trim_end().to_owned()
}

struct Object<'a> {
    /// Dotted; empty for the type itself.
    address: &'a str,
    attributes: &'a ShownAttributes<'a>,
    /// Whether an enclosing attribute is already marked "Forces new resource".
    is_replaced: bool,
    /// Whether plans hide the value of an enclosing attribute.
    is_secret: bool,
    /// The name of the nearest shared object, and the address in it.
    shared: Option<&'a str>,
}

impl Object<'_> {
    fn address_of(&self, name: &str) -> String {
        match self.address {
            "" => name.to_owned(),
            address => format!("{address}.{name}"),
        }
    }
}

struct Writer<'a> {
    owner: &'a Owner<'a>,
    blocks: &'a Blocks,
    root: &'a ShownAttributes<'a>,
    marks_replacement: bool,
    text: String,
}

impl Writer<'_> {
    fn object(&mut self, object: &Object<'_>) {
        if object.attributes.is_empty() && !object.address.is_empty() {
            self.text.push_str("This object has no attributes.\n\n");
        }
        self.variants(object);
        for title in ["Required", "Optional", "Read-Only"] {
            self.group(object, title);
        }
        for (name, (attribute, shown)) in object.attributes {
            if let Some(members) = attribute.kind.object() {
                let address = object.address_of(name);
                let _ = write!(
                    self.text,
                    "<a id=\"{}\"></a>\n### Nested Schema for {}\n\n",
                    anchor(&address),
                    code(&address)
                );
                let own = members
                    .shared()
                    .filter(|_| address != self.owner.root)
                    .map(str::to_owned);
                let shared = own.or_else(|| Some(format!("{}.{name}", object.shared?)));
                let mut attributes = show_all(members, *shown);
                let key = attribute
                    .map_key()
                    .and_then(|(name, _)| attributes.remove_entry(name));
                let element = Object {
                    address: &address,
                    attributes: &attributes,
                    is_replaced: object.is_replaced || attribute.replaces,
                    is_secret: object.is_secret || attribute.hides_value(),
                    shared: shared.as_deref(),
                };
                if let Some((name, (key, shown))) = key {
                    self.text
                        .push_str("The key of the map, which is no attribute of its elements:\n\n");
                    self.item(&element, name, key, shown);
                    self.text.push('\n');
                }
                self.object(&element);
            }
        }
    }

    /// Notes which attributes are mutually exclusive variants of a `oneOf`.
    fn variants(&mut self, object: &Object<'_>) {
        let variants = Vec::from_iter(
            object
                .attributes
                .iter()
                .filter(|(_, (one, _))| one.is_form()),
        );
        let arguments = variants
            .iter()
            .filter(|(_, (one, shown))| is_argument(one, *shown));
        let _ = match &Vec::from_iter(arguments.map(|(name, _)| code(name)))[..] {
            [] if variants.len() > 1 => {
                let names = Vec::from_iter(variants.iter().map(|(name, _)| code(name)));
                write!(
                    self.text,
                    "Only one of {} is set.\n\n",
                    series(&names, "and")
                )
            }
            [] | [_] => Ok(()),
            names => write!(
                self.text,
                "Set exactly one of {}.\n\n",
                series(names, "and")
            ),
        };
    }

    fn group(&mut self, object: &Object<'_>, title: &str) {
        let members = object
            .attributes
            .iter()
            .filter(|(_, (one, shown))| group(one, *shown) == title);
        let mut members = members.peekable();
        if members.peek().is_none() {
            return;
        }
        let _ = match object.address {
            "" => write!(self.text, "### {title}\n\n"),
            _ => write!(self.text, "{title}:\n\n"),
        };
        for (name, (attribute, shown)) in members {
            self.item(object, name, attribute, *shown);
        }
        self.text.push('\n');
    }

    fn item(&mut self, object: &Object<'_>, name: &str, attribute: &Attribute, shown: Shown) {
        let address = attribute.kind.object().map(|_| object.address_of(name));
        let text = &mut self.text;
        text.extend(["- ", &code(name), " ("]);
        match address
            .as_ref()
            .and_then(|address| self.blocks.get(address))
        {
            Some(nesting) => block_kind(text, attribute, *nesting),
            None if attribute.as_map => text.push_str("Attributes Map"),
            None => kind(text, &attribute.kind),
        }
        text.extend(marks(attribute, shown, object, self.marks_replacement));
        text.push(')');

        let has_sibling = |name: &str| object.attributes.contains_key(name);
        let mut blocks = self.owner.describe(&Entry {
            site: Site {
                object: object.address,
                name,
                has_sibling: &has_sibling,
            },
            attribute,
            is_secret: object.is_secret || attribute.hides_value(),
            is_argument: is_argument(attribute, shown),
            is_known: &|name| {
                has_sibling(name) || object.shared.is_none() && self.root.contains_key(name)
            },
            shared: object.shared,
        });
        if let Some(address) = address {
            append(
                &mut blocks,
                &format!("(see [below for nested schema](#{}))", anchor(&address)),
            );
        }
        // The description continues the line of the name.
        match blocks.first_mut() {
            Some(Block::Paragraph(first)) => first.insert(0, ' '),
            _ => blocks.insert(0, Block::Paragraph(String::new())),
        }
        print_item(text, 2, &blocks);
        text.push('\n');
    }
}

fn is_argument(attribute: &Attribute, shown: Shown) -> bool {
    group(attribute, shown) != "Read-Only"
}

fn group(attribute: &Attribute, shown: Shown) -> &'static str {
    match (shown, attribute.presence) {
        (Shown::ReadOnly, _) | (_, Presence::Computed) => "Read-Only",
        (_, Presence::Required) => "Required",
        (_, Presence::Optional | Presence::OptionalComputed | Presence::Constant) => "Optional",
    }
}

/// The words after the type, which the guide to resource behavior explains.
fn marks(
    attribute: &Attribute,
    shown: Shown,
    object: &Object<'_>,
    marks_replacement: bool,
) -> impl Iterator<Item = &'static str> + use<> {
    let is_replaced = object.is_replaced;
    // Only at the top level does the provider replace the object to reset a create-only value.
    let is_fixed = is_replaced || attribute.replaces && !object.address.is_empty();
    let is_argument = is_argument(attribute, shown);
    let is_left_to_server = shown == Shown::Configured
        && attribute.presence == Presence::OptionalComputed
        && attribute.default.is_none();
    let is_kept = is_left_to_server && (!attribute.is_removable() || is_fixed);
    let is_enforced = attribute.is_enforced() && !attribute.replaces;
    let is_kept_until_set = is_left_to_server && !is_kept && !is_enforced;
    let all = [
        (attribute.sensitive, ", Sensitive"),
        (is_argument && attribute.write_only, ", Write-only"),
        (is_kept, ", Computed"),
        (is_kept_until_set, ", Computed until set"),
        (
            marks_replacement && is_argument && attribute.replaces && !is_replaced,
            ", Forces new resource",
        ),
        (!attribute.deprecated.is_empty(), ", Deprecated"),
    ];
    all.into_iter()
        .filter_map(|(holds, mark)| holds.then_some(mark))
}

fn block_kind(text: &mut String, attribute: &Attribute, nesting: Nesting) {
    let is_computed = attribute.presence == Presence::Computed;
    text.push_str(match (nesting, is_computed) {
        (Nesting::List, false) => "Block List",
        (Nesting::Set, false) => "Block Set",
        (_, false) => "Block",
        (Nesting::List, true) => "List of Object",
        (Nesting::Set, true) => "Set of Object",
        (_, true) => "Object",
    });
    if nesting != Nesting::Single && matches!(attribute.kind, Kind::Object(_)) {
        text.push_str(", Max: 1");
    }
}

fn kind(text: &mut String, of: &Kind) {
    let (word, element) = match of {
        Kind::String => return text.push_str("String"),
        Kind::Integer | Kind::Number => return text.push_str("Number"),
        Kind::Boolean => return text.push_str("Boolean"),
        Kind::Scalar(of) => {
            return text.push_str(match of {
                Scalar::TextOrNumber => "String or Number",
                Scalar::TextOrBoolean => "String or Boolean",
                Scalar::NumberOrBoolean => "Number or Boolean",
                Scalar::Any => "String, Number or Boolean",
            });
        }
        Kind::Json => return text.push_str("String, JSON"),
        Kind::Dynamic => return text.push_str("Dynamic"),
        Kind::Object(_) => return text.push_str("Attributes"),
        Kind::List(element) => ("List", element),
        Kind::Set(element) => ("Set", element),
        Kind::Map(element) => ("Map", element),
    };
    if let Kind::Object(_) = **element {
        text.push_str("Attributes ");
        text.push_str(word);
    } else {
        text.push_str(word);
        text.push_str(" of ");
        kind(text, element);
    }
}

fn anchor(address: &str) -> String {
    let mut anchor = String::with_capacity(2 * address.len() + 16);
    anchor.push_str("nestedatt");
    for name in address.split('.') {
        anchor.push_str("--");
        let is_kept = |letter: char| letter.is_ascii_alphanumeric() || letter == '_';
        match name.chars().all(is_kept) {
            true => anchor.push_str(name),
            false => anchor.push_str(&name.replace(|letter| !is_kept(letter), "-")),
        }
    }
    anchor
}
