//! Reads a `stainless.yml` for `gen init --from`: checks its structure, and flattens its tree of `resources`.

use crate::diagnostic::{Code, Diagnostic};
use crate::naming;
use crate::source::{Position, Tree};

const ROLES: [&str; 7] = [
    "create", "read", "list", "upsert", "update", "delete", "skip",
];
const VERBS: [&str; 9] = [
    "get", "put", "post", "patch", "delete", "head", "options", "trace", "query",
];

type Checked<T> = Result<T, Box<Diagnostic>>;

/// A node with its position. An absent one is null.
#[derive(Clone)]
pub struct Value<'a> {
    pub tree: &'a Tree,
    pub at: Position,
}

impl<'a> Value<'a> {
    pub fn get(&self, key: &str) -> Self {
        Self {
            tree: self.tree.get(key).unwrap_or(&Tree::Null),
            at: self.at.child(key),
        }
    }

    pub fn members(&self) -> Vec<(&'a str, Self)> {
        let members = self.tree.members().iter();
        members
            .map(|(key, tree)| {
                (
                    &**key,
                    Self {
                        tree,
                        at: self.at.child(key),
                    },
                )
            })
            .collect()
    }

    pub fn elements(&self) -> Vec<Self> {
        let elements = self.tree.elements_at(&self.at);
        elements.map(|(tree, at)| Self { tree, at }).collect()
    }

    pub fn text(&self) -> Option<&'a str> {
        self.tree.as_str()
    }

    pub fn flag(&self) -> Option<bool> {
        self.tree.as_bool()
    }

    pub fn is_set(&self) -> bool {
        *self.tree != Tree::Null
    }

    fn error(&self, expected: &str, help: &str) -> Box<Diagnostic> {
        let message = format!("`{}` must be {expected}", self.at.pointer.last());
        Box::new(
            Diagnostic::error(Code::Malformed, message)
                .at_value(&self.at, "")
                .help(help),
        )
    }

    /// `kinds` as [`Tree::kind`] names them. Null always passes.
    fn expect(&self, kinds: &[&str], example: &str) -> Checked<()> {
        if !self.is_set() || kinds.contains(&self.tree.kind()) {
            return Ok(());
        }
        let expected = format!("{}, not {}", kinds.join(" or "), self.tree.kind());
        Err(self.error(&expected, &format!("write it like `{example}`")))
    }

    /// Whether `skip` or `only` excludes the Terraform target.
    pub fn is_skipped(&self) -> bool {
        let only = self.get("only");
        names_terraform(self.get("skip").tree) || only.is_set() && !names_terraform(only.tree)
    }

    fn check_targets(&self) -> Checked<()> {
        self.get("skip")
            .expect(&["a boolean", "a list"], "skip: [terraform]")?;
        self.get("only").expect(&["a list"], "only: [terraform]")
    }
}

/// Whether `targets` is `true`, or a list with `terraform`.
pub fn names_terraform(targets: &Tree) -> bool {
    let mut listed = targets.elements().iter();
    targets.as_bool() == Some(true) || listed.any(|one| one.as_str() == Some("terraform"))
}

pub struct Config<'a> {
    pub(super) root: Value<'a>,
    pub(super) services: Vec<Service<'a>>,
}

/// An entry of `resources` or `subresources`.
pub struct Service<'a> {
    /// Without the provider's prefix.
    pub name: String,
    pub value: Value<'a>,
    /// Whether it or a parent is skipped.
    pub is_skipped: bool,
    pub methods: Vec<Method<'a>>,
}

pub struct Method<'a> {
    pub name: &'a str,
    pub value: Value<'a>,
    /// The verb in capitals and the path. Aliases and webhook helpers have none.
    pub endpoint: Option<(String, &'a str)>,
}

impl<'a> Config<'a> {
    /// Distinguishes it from a `generator_config.yml`, which also has `resources`.
    pub fn recognises(tree: &Tree) -> bool {
        let has = |node: &Tree, keys: &[&str]| keys.iter().any(|key| node.get(key).is_some());
        let mut resources = tree.get("resources").into_iter().flat_map(Tree::members);
        has(
            tree,
            &["organization", "targets", "client_settings", "environments"],
        ) || resources.any(|(_, one)| has(one, &["methods", "subresources", "models"]))
    }

    pub fn read(tree: &'a Tree, file: usize) -> Checked<Self> {
        let root = Value {
            tree,
            at: Position::root(file),
        };
        let example = "resources: {pets: {methods: {create: post /pets}}}";
        if !root.get("resources").is_set() {
            let error = Diagnostic::error(
                Code::Malformed,
                "the Stainless configuration has no `resources`",
            );
            let help = format!("add them like `{example}`, or omit `--from` to infer them");
            return Err(Box::new(error.at_bytes(file, 0..0, "").help(help)));
        }
        root.get("resources").expect(&["an object"], example)?;
        let (settings, targets) = (root.get("client_settings"), root.get("targets"));
        let terraform = targets.get("terraform");
        let options = terraform.get("options");
        for (value, example) in [
            (&root.get("environments"), "environments: {production: URL}"),
            (&root.get("settings"), "settings: {license: MIT}"),
            (
                &root.get("security_schemes"),
                "security_schemes: {Token: {type: http, scheme: bearer}}",
            ),
            (&settings, "client_settings: {opts: {}}"),
            (&settings.get("opts"), "opts: {api_key: {read_env: NAME}}"),
            (
                &settings.get("default_headers"),
                "default_headers: {NAME: VALUE}",
            ),
            (&targets, "targets: {terraform: {provider_name: acme}}"),
            (&terraform, "terraform: {provider_name: acme}"),
            (&options, "options: {infer_all_services: true}"),
        ] {
            value.expect(&["an object"], example)?;
        }
        terraform
            .get("provider_name")
            .expect(&["a string"], "provider_name: acme")?;
        options
            .get("infer_all_services")
            .expect(&["a boolean"], "infer_all_services: true")?;
        root.get("security")
            .expect(&["a list"], "security: [{Token: []}]")?;
        root.get("pagination")
            .expect(&["a list"], "pagination: [{name: page, type: cursor}]")?;
        let mut services = Vec::new();
        flatten(&root.get("resources"), "", false, &mut services)?;
        Ok(Self { root, services })
    }
}

fn flatten<'a>(
    resources: &Value<'a>,
    prefix: &str,
    is_skipped: bool,
    services: &mut Vec<Service<'a>>,
) -> Checked<()> {
    for (key, value) in resources.members() {
        value.expect(&["an object"], "pets: {methods: {create: post /pets}}")?;
        value.check_targets()?;
        let (methods, inner, terraform) = (
            value.get("methods"),
            value.get("subresources"),
            value.get("terraform"),
        );
        methods.expect(&["an object"], "methods: {create: post /pets}")?;
        inner.expect(&["an object"], "subresources: {toys: {methods: {}}}")?;
        terraform.expect(&["a boolean", "an object"], "terraform: {name: pet}")?;
        terraform.get("name").expect(&["a string"], "name: pet")?;
        for switch in ["resource", "data_source"] {
            terraform
                .get(switch)
                .expect(&["a boolean"], &format!("{switch}: false"))?;
        }
        let word =
            naming::property(key).map_or_else(|_| key.to_owned(), |word| naming::singular(&word));
        let name = format!("{prefix}{word}");
        let is_skipped = is_skipped || value.is_skipped();
        services.push(Service {
            name: terraform.get("name").text().unwrap_or(&name).to_owned(),
            is_skipped,
            methods: methods
                .members()
                .into_iter()
                .map(method)
                .collect::<Checked<_>>()?,
            value,
        });
        flatten(&inner, &format!("{name}_"), is_skipped, services)?;
    }
    Ok(())
}

fn method<'a>((name, value): (&'a str, Value<'a>)) -> Checked<Method<'a>> {
    value.check_targets()?;
    let terraform = value.get("terraform");
    terraform.expect(&["a boolean", "an object"], "terraform: {method: create}")?;
    for key in ["id_property", "id_path_param", "update_behavior"] {
        terraform
            .get(key)
            .expect(&["a string"], &format!("{key}: NAME"))?;
    }
    value
        .get("paginated")
        .expect(&["a boolean", "a string"], "paginated: false")?;
    value
        .get("unwrap_response")
        .expect(&["a boolean", "a string"], "unwrap_response: data")?;
    let role = terraform.get("method");
    if role.is_set() && !role.text().is_some_and(|role| ROLES.contains(&role)) {
        return Err(role.error(
            "a lifecycle step",
            &format!("use one of `{}`", ROLES.join("`, `")),
        ));
    }
    let stated = match value.get("endpoint") {
        endpoint if endpoint.is_set() => endpoint,
        _ => value.clone(),
    };
    let kind = value.get("type").text();
    if kind.is_some_and(|kind| kind != "http") || value.get("to").is_set() {
        return Ok(Method {
            name,
            value,
            endpoint: None,
        });
    }
    let parts = stated
        .text()
        .and_then(|text| text.trim().split_once(char::is_whitespace));
    match parts.map(|(verb, path)| (verb.to_ascii_lowercase(), path.trim())) {
        Some((verb, path)) if VERBS.contains(&verb.as_str()) && path.starts_with('/') => {
            Ok(Method {
                name,
                value,
                endpoint: Some((verb.to_ascii_uppercase(), path)),
            })
        }
        _ => Err(stated.error(
            "an HTTP method and a path",
            "write it like `create: post /pets` or `create: {endpoint: post /pets}`",
        )),
    }
}
