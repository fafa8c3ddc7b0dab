//! The arguments that write-only twins add to a resource's schema. The model has only the secrets, and the runtime adds
//! `password_wo` and `password_wo_version` beside each.

use super::{
    Attribute, AttributeMap, Attributes, Kind, Presence, Resource, Returned, Sent, Validator,
};
use tfsdk_conventions::twin;

impl Resource {
    /// The attributes as users see them.
    pub fn attributes_with_twins(&self) -> Attributes {
        let mut attributes = self.attributes.clone();
        for address in &self.twins {
            match address.rsplit_once('.') {
                None => add_twin(&mut attributes, address),
                Some((outer, name)) => {
                    let parent = attributes.find_mut(outer);
                    if let Some(members) = parent.and_then(|one| one.kind.object_mut()) {
                        add_twin(members, name);
                    }
                }
            }
        }
        attributes
    }
}

fn add_twin(siblings: &mut AttributeMap, name: &str) {
    let Some(secret) = siblings.get_mut(name) else {
        return;
    };
    let of_value = secret.validators.iter().filter(|one| !one.is_relation());
    let write_only = Attribute {
        kind: secret.kind.clone(),
        sensitive: true,
        write_only: true,
        description: twin::description(name),
        deprecated: secret.deprecated.clone(),
        validators: of_value.cloned().collect(),
        ..Attribute::default()
    };
    let version = Attribute {
        kind: Kind::Integer,
        replaces: secret.replaces,
        sent: Sent::Never,
        returned: Returned::Never,
        description: twin::version_description(name),
        ..Attribute::default()
    };
    let alternative = vec![twin::name(name)];
    if secret.presence == Presence::Required {
        secret.presence = Presence::Optional;
        secret.validators.push(Validator::ExactlyOneOf(alternative));
    } else {
        secret
            .validators
            .push(Validator::ConflictsWith(alternative));
    }
    siblings.insert(twin::name(name), write_only);
    siblings.insert(twin::version_name(name), version);
}
