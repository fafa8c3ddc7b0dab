//! Parses Terraform addresses such as `module.a["x"].data.kiosk_drink.tea[0]` from the parts that `traversal` yields.

use super::traversal::{Part, Positioned, split};
use super::{Address, AddressError, InstanceKey, Mode, ModulePath, ModuleStep, ResourceAddress};
use std::iter::Peekable;
use std::str::FromStr;
use std::vec::IntoIter;

/// First words that mean something else in expressions. A resource type of such a name needs
/// `resource.` in front. (`module` is another one, but begins a module path.)
pub(super) const RESERVED: [&str; 10] = [
    "arg",
    "count",
    "each",
    "lazy",
    "local",
    "path",
    "self",
    "template",
    "terraform",
    "var",
];

impl FromStr for Address {
    type Err = AddressError;

    fn from_str(text: &str) -> Result<Self, AddressError> {
        Self::parse(text)
    }
}

impl Address {
    /// Parses the address of a module, resource or instance, as `-target` accepts it.
    ///
    /// # Errors
    /// The address is invalid; the error has the position.
    pub fn parse(text: &str) -> Result<Self, AddressError> {
        let mut parts = Parts {
            parts: split(text)?.into_iter().peekable(),
            end: text.chars().count() + 1,
        };
        let module = parts.module_path()?;
        let resource = if parts.parts.peek().is_none() {
            None
        } else {
            Some(parts.resource()?)
        };
        match parts.parts.next() {
            None => Ok(Self { module, resource }),
            Some((position, Part::Name(_))) if has_no_key(resource.as_ref()) => Err(error_at(
                position,
                "an instance key must be in brackets; an address cannot include attributes",
            )),
            Some((position, _)) => Err(error_at(
                position,
                "unexpected text after the end of the address",
            )),
        }
    }
}

fn has_no_key(resource: Option<&ResourceAddress>) -> bool {
    resource.is_some_and(|resource| resource.key.is_none())
}

fn error_at(position: usize, message: impl Into<String>) -> AddressError {
    AddressError {
        position,
        message: message.into(),
    }
}

struct Parts {
    parts: Peekable<IntoIter<Positioned>>,
    end: usize,
}

impl Parts {
    fn module_path(&mut self) -> Result<ModulePath, AddressError> {
        let mut steps = Vec::new();
        while self.take_name("module") {
            let name = self.name("the name of a module must follow `module.`")?;
            let key = self.key();
            steps.push(ModuleStep { name, key });
        }
        Ok(ModulePath { steps })
    }

    fn resource(&mut self) -> Result<ResourceAddress, AddressError> {
        let mode = if self.take_name("data") {
            Mode::Data
        } else if self.take_name("ephemeral") {
            Mode::Ephemeral
        } else {
            if !self.take_name("resource") {
                self.reject_reserved()?;
            }
            Mode::Managed
        };
        let type_name = self.name("expected a resource type")?;
        let name = self.name("expected a resource name after the resource type")?;
        let key = self.key();
        Ok(ResourceAddress {
            mode,
            type_name,
            name,
            key,
        })
    }

    fn reject_reserved(&mut self) -> Result<(), AddressError> {
        match self.parts.peek() {
            Some((position, Part::Name(name))) if RESERVED.contains(&name.as_str()) => {
                Err(error_at(
                    *position,
                    format!(
                        "`{name}` is a reserved word; for a resource type of that name, write `resource.{name}`"
                    ),
                ))
            }
            _ => Ok(()),
        }
    }

    fn take_name(&mut self, wanted: &str) -> bool {
        let is_wanted = |part: &Positioned| matches!(&part.1, Part::Name(name) if name == wanted);
        self.parts.next_if(is_wanted).is_some()
    }

    fn name(&mut self, expected: &str) -> Result<String, AddressError> {
        match self.parts.next() {
            Some((_, Part::Name(name))) => Ok(name),
            Some((position, Part::Key(_))) => Err(error_at(position, expected)),
            None => Err(error_at(self.end, expected)),
        }
    }

    fn key(&mut self) -> Option<InstanceKey> {
        match self.parts.next_if(|part| matches!(part.1, Part::Key(_))) {
            Some((_, Part::Key(key))) => Some(key),
            _ => None,
        }
    }
}
