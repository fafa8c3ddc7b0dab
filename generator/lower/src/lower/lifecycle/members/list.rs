//! Builds the attribute of a list whose objects have requests of their own. Its members are lowered like the attributes
//! of a resource, with `add` as the create, and `update` as the update.

use super::super::then::FollowUps;
use super::Listing;
use super::bodies::snake;
use super::objects::Schemas;
use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::infer::{self, json_pointer};
use crate::lower::attribute::scope::Updatable;
use crate::lower::attribute::{address, from_field};
use crate::lower::field::Field;
use crate::lower::field::per_body::Shapes;
use crate::lower::overrides::rules::Owner;
use crate::lower::reference::lookup::unmatched;
use crate::mapping::{MembersMapping, Placed};
use crate::model::{
    Attribute, AttributeMap, Attributes, Equality, Fact, Kind, PlanRule, Presence, Returned, Sent,
    Topic, Validator,
};
use crate::openapi::{Api, Property, Schema, Shape};
use crate::source::Position;
use std::rc::Rc;

pub(super) struct ObjectList {
    /// The attribute without its type.
    attribute: Attribute,
    pub members: Attributes,
    /// The member that the user chooses, and the address of the one that the mapping names as the server's id.
    pub key: String,
    pub id: Option<String>,
}

impl ObjectList {
    pub(super) fn into_attribute(self) -> Attribute {
        Attribute {
            kind: Kind::List(Box::new(Kind::Object(self.members))),
            equality: Equality::KeyedBy(self.key),
            ..self.attribute
        }
    }
}

impl FollowUps<'_> {
    pub(super) fn object_list(
        &self,
        (name, entry): (&str, &MembersMapping),
        listing: &Listing<'_>,
        schemas: &Schemas,
        attributes: &AttributeMap,
        sink: &mut Sink,
    ) -> Option<ObjectList> {
        let (api, known) = (self.subject.context.api, attributes.get(name));
        let created = self.list_in(self.shapes.create.as_ref(), attributes, name);
        let created =
            created.filter(|_| known.is_some_and(|one| one.presence != Presence::Computed));
        let array = created
            .as_ref()
            .map(|one| &one.schema)
            .or(listing.array.as_ref());
        let shapes = as_lists(api, (name, &entry.position), array, schemas);
        let lowered = self.lower_list(name, &shapes);
        let Some((lowered, members)) = lowered
            .as_ref()
            .and_then(|one| Some((one, one.kind.object()?)))
        else {
            let message = format!("the elements of `{name}` cannot be typed as objects");
            sink.push(
                Diagnostic::error(Code::MappingValue, message)
                    .at(&entry.position, "")
                    .help("remove a `type` of the list, or describe its elements in an overlay"),
            );
            return None;
        };
        let mut members = members.clone();
        let is_shown_once =
            |one: &&mut Attribute| schemas.shown_once.iter().any(|own| own.name == one.wire);
        for secret in members.values_mut().filter(is_shown_once) {
            keep_prior(secret);
            secret.sensitive = true;
        }
        let key = key(api, (name, entry), (listing, lowered), &mut members, sink)?;
        let id = match &entry.id {
            Some(id) => Some(identifying(api, id, &listing.element, &mut members, sink)?),
            None => None,
        };
        let mut attribute = super::attribute(
            None,
            listing.property.clone(),
            Kind::String,
            super::mapped(),
        );
        attribute.validators = lowered.validators.clone();
        attribute.validators.retain(|one| *one != Validator::Unique);
        attribute.description = known.unwrap_or(lowered).description.clone();
        if let Some(known) = known {
            self.place_in_parent(&mut attribute, (known, created.is_some()), attributes, name);
        }
        Some(ObjectList {
            attribute,
            members,
            key,
            id,
        })
    }

    /// Lowers the list with the settings that shape attributes.
    fn lower_list(&self, name: &str, shapes: &Shapes) -> Option<Attribute> {
        let (subject, context) = (self.subject, self.subject.context);
        let updatable = shapes
            .update
            .as_ref()
            .map_or(Updatable::No, |_| Updatable::Yes);
        let mut scope = subject.scope(&context.api.schema(self.read_schema).position, updatable);
        scope.objects = Rc::default();
        let owners = [subject.proposal.name.as_str(), subject.entry_name()];
        let settings = (context.rules).of(Owner::Resource, &owners, shapes, subject.entry);
        settings.add_mentions(&mut scope);
        let scope = settings.correct(shapes, settings.reshape(shapes, scope), None);
        from_field::lower(
            context.api,
            &Field::named(shapes, name),
            shapes,
            &scope,
            name,
        )
    }

    /// Says which requests of the parent have the list, which was `known` as an attribute before.
    fn place_in_parent(
        &self,
        list: &mut Attribute,
        (known, is_created): (&Attribute, bool),
        attributes: &AttributeMap,
        name: &str,
    ) {
        let is_updated = self
            .list_in(self.shapes.update.as_ref(), attributes, name)
            .is_some();
        let sent_at = json_pointer::of(&known.request_path());
        if (is_created || is_updated) && sent_at != json_pointer::normalize(&list.wire) {
            list.sent_at = sent_at;
        }
        if is_created {
            list.sent = Sent::OnCreate;
        }
        if is_created && known.presence == Presence::Required {
            (list.presence, list.plan) = (Presence::Required, PlanRule::AsConfigured);
        }
        if is_updated {
            let because = "an update with a full body sends the elements as the server has them";
            list.send_back(because);
        }
    }
}

/// Objects whose only property is the list `name`, which is like `array` and has the elements of `schemas`.
fn as_lists(
    api: &Api,
    (name, origin): (&str, &Position),
    array: Option<&Position>,
    schemas: &Schemas,
) -> Shapes {
    let array = array
        .map(|one| Schema::clone(&infer::flat(api, one)))
        .unwrap_or_default();
    let around = |body: &str, element: &Schema| {
        let element = api.derive(origin, &format!("{body} element"), element.clone());
        let list = Schema {
            shape: Shape::Array(Some(element)),
            read_only: false,
            write_only: false,
            create_only: false,
            nullable: false,
            default: None,
            ..array.clone()
        };
        let property = Property {
            name: name.to_owned(),
            required: false,
            schema: api.derive(origin, &format!("{body} list"), list),
        };
        Rc::new(Schema::of_properties(vec![property], origin))
    };
    Shapes {
        create: Some(around("add", &schemas.add)),
        update: schemas.update.as_ref().map(|one| around("update", one)),
        read: Some(around("read", &schemas.read)),
        created: None,
    }
}

/// The name of the member that identifies an element, which becomes required.
fn key(
    api: &Api,
    (name, entry): (&str, &MembersMapping),
    (listing, lowered): (&Listing<'_>, &Attribute),
    members: &mut Attributes,
    sink: &mut Sink,
) -> Option<String> {
    let inferred = match &lowered.equality {
        Equality::KeyedBy(key) | Equality::MatchedBy(key) => address::resolve(members, key),
        _ => None,
    };
    let (key, position) = match (&entry.key, inferred) {
        (Some(key), _) => (
            identifying(api, key, &listing.element, members, sink)?,
            &key.position,
        ),
        (None, inferred) => (inferred.unwrap_or_default(), &entry.position),
    };
    let (problem, help) = match members.get_mut(&key) {
        Some(member) if member.returned == Returned::Always => {
            require(member);
            let because = "it identifies an element, so another value is another element";
            member.reasons.push(Fact::ElementKey.because(because));
            return Some(key);
        }
        Some(_) => (
            format!("no read returns `{key}` of `{name}`, so it cannot identify an element"),
            format!(
                "if reads have it under another name, write that as the `from` of `{name}.{key}` under `attributes`"
            ),
        ),
        None if key.is_empty() => (
            format!("nothing identifies an element of `{name}`"),
            "add `key` with the property whose value the user chooses for each".to_owned(),
        ),
        None => (
            format!("the key `{key}` of `{name}` is inside another argument"),
            format!(
                "under `attributes`, add a member of `{name}` with this path as its `from` and `to`, and name that"
            ),
        ),
    };
    sink.push(
        Diagnostic::error(Code::MappingValue, problem)
            .at(position, "")
            .help(help),
    );
    None
}

/// Makes `member` a required argument. If no body has it, a parameter does.
pub(super) fn require(member: &mut Attribute) {
    if member.presence == Presence::Computed {
        member.sent = Sent::Never;
    }
    if member.presence != Presence::Required {
        let topics = [Topic::PRESENCE, Topic::PLAN, Topic::REMOVAL];
        member.redecide(&topics);
        let because = "the request that adds an element needs it";
        member
            .reasons
            .push(infer::reason("presence.members", because));
    }
    (member.presence, member.plan) = (Presence::Required, PlanRule::AsConfigured);
    (member.default, member.reset, member.clear) = (None, None, Default::default());
}

/// Keeps a computed value in plans for as long as its element stays.
pub(super) fn keep_prior(member: &mut Attribute) {
    if member.presence == Presence::Computed && member.plan != PlanRule::KeepsPriorValue {
        member.plan = PlanRule::KeepsPriorValue;
        member.redecide(&[Topic::PLAN]);
        let because = "the server sets it once, when it adds the element";
        member.reasons.push(infer::reason("plan.members", because));
    }
}

/// The address of the string or number at `path`. A value inside a read-only object gets a member of its own, or is read
/// into the argument of its name.
fn identifying(
    api: &Api,
    path: &Placed<String>,
    element: &Position,
    members: &mut Attributes,
    sink: &mut Sink,
) -> Option<String> {
    let is_id = |one: &Attribute| one.kind.is_string_or_number() || one.kind == Kind::Number;
    let found = address::resolve(members, &path.value);
    let found = found.filter(|address| members.find(address).is_some_and(is_id));
    let is_argument = |address: &&String| {
        let outer = address.split_once('.').map(|(outer, _)| outer);
        outer.is_none_or(|outer| members[outer].presence != Presence::Computed)
    };
    if let Some(address) = found.as_ref().filter(is_argument) {
        return Some(address.clone());
    }
    let steps = json_pointer::steps(&path.value);
    let (wire, last) = (json_pointer::of(&steps), steps.last().map(|one| snake(one)));
    let schema = json_pointer::schema_at(api, element, &wire).map(|one| infer::flat(api, &one));
    let Some(kind) = schema.and_then(|one| super::scalar_kind(&one.shape)) else {
        let message = format!("the members have no string or number `{}`", path.value);
        unmatched(
            sink,
            &path.position,
            message,
            &path.value,
            address::scalars(members),
        );
        return None;
    };
    let whole = snake(&steps.join("_"));
    let is_unread = |name: &String| {
        members
            .get(name)
            .is_some_and(|one| one.returned == Returned::Never)
    };
    let name = last.filter(is_unread).unwrap_or(whole);
    let member = members.entry(name.clone()).or_insert_with(|| Attribute {
        kind,
        presence: Presence::Computed,
        plan: PlanRule::KeepsPriorValue,
        reasons: vec![super::mapped()].into(),
        ..Attribute::default()
    });
    if member.presence != Presence::Computed {
        member.sent_at = json_pointer::of(&member.request_path());
    }
    (member.wire, member.returned) = (wire, Returned::Always);
    Some(name)
}
