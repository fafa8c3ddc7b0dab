//! The request and response of `Resource::import_state`, with helpers that copy an import ID or identity into the
//! state.

use crate::deferral::Deferred;
use crate::import_id::ImportId;
use crate::{Context, Diagnostics, PrivateState, Value};
use std::collections::BTreeMap;

/// A request to import an object.
#[derive(Debug)]
pub struct ImportRequest<'a> {
    /// The request context.
    pub context: &'a Context,
    /// The import ID, from `terraform import ADDRESS ID` or the `id` of an `import` block. Empty
    /// when importing by identity.
    pub id: &'a str,
    /// The `identity` of an `import` block (Terraform 1.12 and later), with all required attributes
    /// set. `None` when importing by ID.
    pub identity: Option<&'a Value>,
}

/// The initial state of an imported object.
///
/// ```
/// use tfsdk::resource::{ImportRequest, ImportResponse};
///
/// /// What `Resource::import_state` does: `north/7`, or an identity with both attributes.
/// fn import(request: &ImportRequest<'_>, response: &mut ImportResponse) {
///     response.pass_through_template(request, "{stand}/{id:integer}");
/// }
/// # use tfsdk::Value;
/// # let context = tfsdk::Context::default();
/// # let request = ImportRequest { context: &context, id: "north/7", identity: None };
/// # let state = Value::object([("stand", Value::Null), ("id", Value::Null)]);
/// # let mut response = ImportResponse { state, ..ImportResponse::default() };
/// # import(&request, &mut response);
/// # assert_eq!(response.state.attribute("id"), Some(&Value::from(7)));
/// ```
#[derive(Debug, Default)]
pub struct ImportResponse {
    /// All attributes null initially; set those that identify the object.
    pub state: Value,
    /// Private data to store. With it, all attributes may stay null, as those of a singleton can.
    pub private: PrivateState,
    /// The identity. Holds the given one initially. When it is left null, it is taken from the
    /// state's attributes of the same names, or the read that follows supplies it.
    pub identity: Value,
    /// Additional objects to import, which only `terraform import` accepts. Terraform names those
    /// of the same type after the first (`web-1`, `web-2`). An `import` block takes one object
    /// only.
    pub further: Vec<Imported>,
    /// Why the object cannot be imported yet.
    pub deferred: Option<Deferred>,
    /// Errors and warnings.
    pub diagnostics: Diagnostics,
}

/// An additional imported object, such as a rule of an imported firewall.
///
/// ```
/// use tfsdk::Value;
/// use tfsdk::resource::{ImportResponse, Imported};
///
/// fn rules(response: &mut ImportResponse, firewall: &str, ports: &[i64]) {
///     for port in ports {
///         let start = Value::object([
///             ("firewall", Value::from(firewall)),
///             ("port", Value::from(*port)),
///         ]);
///         response.further.push(Imported::new("cloud_rule", start));
///     }
/// }
/// # let mut response = ImportResponse::default();
/// # rules(&mut response, "web", &[80, 443]);
/// # assert_eq!(response.further.len(), 2);
/// ```
#[derive(Clone, Debug)]
pub struct Imported {
    /// The object's resource type, which must belong to this provider.
    pub type_name: String,
    /// Its initial state: the attributes that identify it. Omitted attributes are null.
    pub state: Value,
    /// Private data to store.
    pub private: PrivateState,
    /// Its identity. When it is left null, it is taken from the state's attributes of the same
    /// names, or the read that follows supplies it.
    pub identity: Value,
}

impl Imported {
    /// An object of resource type `type_name` with the initial state `state`.
    pub fn new(type_name: impl Into<String>, state: Value) -> Self {
        Self {
            type_name: type_name.into(),
            state,
            private: PrivateState::new(),
            identity: Value::Null,
        }
    }
}

impl ImportResponse {
    /// Sets an attribute of the state.
    pub fn set(&mut self, attribute: &str, value: Value) {
        if let Some(members) = self.state.as_object_mut() {
            members.insert(attribute.to_owned(), value);
        }
    }

    /// Sets `attribute` to the import ID or, in an import by identity, to the identity's attribute of the same name.
    pub fn pass_through(&mut self, request: &ImportRequest<'_>, attribute: &str) {
        match request.identity {
            None if request.id.is_empty() => self.diagnostics.error(
                "Missing import ID",
                "The import ID is empty. Specify the ID of the object to import.",
            ),
            None => self.set(attribute, Value::string(request.id)),
            Some(identity) => self.copy_from_identity(identity, [attribute]),
        }
    }

    /// Like [`pass_through`](Self::pass_through), for an identity attribute with a different name.
    ///
    /// ```
    /// # use tfsdk::Value;
    /// # use tfsdk::resource::{ImportRequest, ImportResponse};
    /// # let context = tfsdk::Context::default();
    /// # let identity = Value::object([("name", Value::from("tea"))]);
    /// # let request = ImportRequest { context: &context, id: "", identity: Some(&identity) };
    /// # let state = Value::object([("id", Value::Null)]);
    /// # let mut response = ImportResponse { state, ..ImportResponse::default() };
    /// response.pass_through_as(&request, "id", "name");
    /// assert_eq!(response.state.attribute("id"), Some(&Value::from("tea")));
    /// ```
    pub fn pass_through_as(
        &mut self,
        request: &ImportRequest<'_>,
        attribute: &str,
        identity_attribute: &str,
    ) {
        let given = request
            .identity
            .map(|all| all.attribute(identity_attribute));
        match given {
            Some(Some(value)) => self.set(attribute, value.clone()),
            Some(None) => self.report_missing(identity_attribute),
            None => self.pass_through(request, attribute),
        }
    }

    /// Parses the import ID with `template` and sets the attributes that it names. When importing
    /// by identity, the values come from the identity attributes of the same names.
    ///
    /// An ID that does not match the template is an error that shows the expected format.
    pub fn pass_through_parts(&mut self, request: &ImportRequest<'_>, template: &ImportId) {
        match request.identity {
            None => match template.parse(request.id) {
                Ok(parts) => self.set_all(parts),
                Err(diagnostics) => self.diagnostics.extend(diagnostics),
            },
            Some(identity) => self.copy_from_identity(identity, template.names()),
        }
    }

    /// Like [`pass_through_parts`](Self::pass_through_parts), with the template as a string. An
    /// invalid template is reported as an error.
    ///
    /// ```
    /// # use tfsdk::Value;
    /// # use tfsdk::resource::{ImportRequest, ImportResponse};
    /// # let context = tfsdk::Context::default();
    /// # let request = ImportRequest { context: &context, id: "north/7", identity: None };
    /// # let state = Value::object([("stand", Value::Null), ("id", Value::Null)]);
    /// # let mut response = ImportResponse { state, ..ImportResponse::default() };
    /// response.pass_through_template(&request, "{stand}/{id:integer}");
    /// assert_eq!(response.state.attribute("stand"), Some(&Value::from("north")));
    /// assert_eq!(response.state.attribute("id"), Some(&Value::from(7)));
    /// ```
    pub fn pass_through_template(&mut self, request: &ImportRequest<'_>, template: &str) {
        match ImportId::template(template) {
            Ok(form) => self.pass_through_parts(request, &form),
            Err(error) => self.diagnostics.error(
                "Invalid import ID template",
                format!("{template:?}: {error}. This is a bug in the provider; please report it."),
            ),
        }
    }

    fn set_all(&mut self, values: BTreeMap<String, Value>) {
        for (name, value) in values {
            self.set(&name, value);
        }
    }

    fn copy_from_identity<'a>(
        &mut self,
        identity: &Value,
        names: impl IntoIterator<Item = &'a str>,
    ) {
        for name in names {
            match identity.attribute(name) {
                // An optional attribute that was omitted stays null, for the provider to fill in.
                Some(value) => self.set(name, value.clone()),
                None => self.report_missing(name),
            }
        }
    }

    fn report_missing(&mut self, name: &str) {
        self.diagnostics.error(
            "The import by identity failed",
            format!("The identity has no attribute {name:?}. Import by ID instead."),
        );
    }
}
