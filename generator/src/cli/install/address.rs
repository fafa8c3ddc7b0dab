//! Parses a provider's source address, such as `acme/pets`, and maps it to folders of a filesystem mirror.

use crate::files::Problem;
use std::fmt;
use std::path::{Path, PathBuf};

/// What Terraform and OpenTofu put before a `source` that has no host.
pub const HOSTS: [&str; 2] = ["registry.terraform.io", "registry.opentofu.org"];

/// `[HOST/]NAMESPACE/NAME` in lower case.
pub struct Address {
    host: Option<String>,
    namespace: String,
    pub name: String,
}

impl Address {
    pub fn parse(source: &str) -> Result<Self, Problem> {
        let lower = source.to_ascii_lowercase();
        let (host, namespace, name) = match Vec::from_iter(lower.split('/'))[..] {
            [namespace, name] => (None, namespace, name),
            [host, namespace, name] => (Some(host), namespace, name),
            _ => (None, "", ""),
        };
        let is_host = |host: &str| host.split(['.', ':']).all(is_label);
        let is_part = |part: &str| is_label(part) && !part.contains("--");
        // Terraform accepts an underscore there since 1.16. Earlier versions pass over such a folder of a mirror.
        let is_namespace = namespace.split('_').all(is_part);
        if !(host.is_none_or(is_host) && is_namespace && is_part(name)) {
            return Err(Problem {
                sentence: format!("Terraform does not accept the source address `{source}`"),
                help: "set `provider.registry` in the mapping to `NAMESPACE/NAME`, in letters, digits and single \
                    dashes; for Terraform 1.16 or later, the namespace may also have underscores"
                    .to_owned(),
            });
        }
        Ok(Self {
            host: host.map(str::to_owned),
            namespace: namespace.to_owned(),
            name: name.to_owned(),
        })
    }

    /// The address with each host that it may mean.
    pub fn qualified(&self) -> Vec<String> {
        let hosts = (self.host.as_deref()).map_or(HOSTS.to_vec(), |host| vec![host]);
        let qualified = |host| format!("{host}/{}/{}", self.namespace, self.name);
        hosts.into_iter().map(qualified).collect()
    }

    /// A note if not every supported version of Terraform accepts the address.
    pub fn needed_version(&self) -> Option<Problem> {
        self.namespace.contains('_').then(|| Problem {
            sentence: format!("the underscore in `{self}` needs Terraform 1.16 or later"),
            help: "for an earlier version, set `provider.registry` in the mapping to a namespace without one".to_owned(),
        })
    }

    /// Whether it is the default address that a provider has until its author sets one.
    pub fn is_placeholder(&self) -> bool {
        self.to_string() == crate::naming::default_address(&self.name).to_ascii_lowercase()
    }

    /// An address with a host belongs to a private registry.
    pub fn has_host(&self) -> bool {
        self.host.is_some()
    }

    pub fn may_be_in_terraform_registry(&self) -> bool {
        self.host.as_deref().is_none_or(|host| host == HOSTS[0])
    }

    /// The name of one of the provider's files in a project, such as `acme_pets.lock.yaml`.
    pub fn file_name(&self, ending: &str) -> String {
        format!("{}.{ending}", self.to_string().replace(['/', ':'], "_"))
    }

    /// That file in the first of the `folders` that has it, or else a new one in the first.
    pub fn file_in(&self, folders: &[PathBuf], ending: &str) -> PathBuf {
        let name = self.file_name(ending);
        let mut paths = folders.iter().map(|folder| folder.join(&name));
        let first = paths.clone().next().unwrap_or_else(|| name.as_str().into());
        paths.find(|path| path.exists()).unwrap_or(first)
    }

    pub fn folders(&self, mirror: &Path) -> Vec<PathBuf> {
        Vec::from_iter(self.qualified().iter().map(|path| mirror.join(path)))
    }
}

fn is_label(text: &str) -> bool {
    let mut words = text.split('-');
    !text.is_empty()
        && text.trim_matches('-') == text
        && words.all(|word| word.bytes().all(|byte| byte.is_ascii_alphanumeric()))
}

impl fmt::Display for Address {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some(host) = &self.host {
            write!(f, "{host}/")?;
        }
        write!(f, "{}/{}", self.namespace, self.name)
    }
}

#[cfg(test)]
mod tests {
    use super::Address;

    #[test]
    fn an_address_stays_inside_the_mirror() {
        for source in [
            "Acme/my-cloud",
            "localhost:8443/a/b",
            "tf.example.com/a/b",
            "tf.example.com/my_org/b",
        ] {
            let address = Address::parse(source).ok().map(|one| one.to_string());
            assert_eq!(address, Some(source.to_lowercase()));
        }
        for source in [
            "a", "../a/b", "a/../b", "/a/b", "a/b/c/d", "a/b_c", "a/-b", "a/b--c", "a/b\"",
            "a./b/c", "_a/b", "a_/b", "a_b/c/d",
        ] {
            assert!(Address::parse(source).is_err(), "{source}");
        }
    }
}
