//! Can the create make an object?

use crate::audit::subject::Subject;
use crate::audit::{Finding, Kind, Repair};
use crate::fit::Role;
use crate::lexicon::{last_word, writes};
use crate::mapping::keys::ResourceKey;
use crate::model::{Method, OnConflict};
use crate::openapi::{self, Location, Operation};
use tfsdk_conventions::Template;
use tfsdk_conventions::id;

pub fn check(subject: &Subject<'_>) -> Vec<Finding> {
    Vec::from_iter(only_edits(subject))
}

/// The parameter in the last segment of a path.
fn last_parameter(path: &str) -> Option<&str> {
    let segment = path.trim_end_matches('/').rsplit('/').next()?;
    Some(
        segment
            .strip_prefix('{')?
            .split_once('}')?
            .0
            .trim_end_matches('+'),
    )
}

/// The create is a write to the object's own URL, and the document shows that the object must exist by then.
fn only_edits(subject: &Subject<'_>) -> Option<Finding> {
    let create = subject.create;
    let documented = create.documented;
    let parameter = last_parameter(&create.call.path)?;
    let address = create.call.path_parameters.get(parameter)?;
    let is_own_url = |role| {
        subject
            .step(role)
            .is_some_and(|one| one.call.path == create.call.path)
    };
    let is_own_key = subject.is_id(address);
    let has_201 = documented.responses.iter().any(|one| one.status == "201");
    let adopts = subject.resource.on_conflict == OnConflict::Adopt;
    if !is_own_key
        || adopts && subject.resource.operations.delete.is_none()
        || !(is_own_url(Role::Read) || is_own_url(Role::Delete))
        || has_201
        || writes::may_create(documented)
    {
        return None;
    }
    let is_edit = writes::edits(documented);
    let declared = documented.parameter_in(Location::Path, parameter);
    let is_assigned = declared.is_some_and(|one| writes::says_assigned(&one.description));
    // An association has no values of its own, and a setting is named after what it belongs to.
    let has_values = subject.members.iter().any(|one| one.is_sent_argument());
    let deletes = subject.resource.operations.delete.is_some();
    let evidence = match () {
        () if !has_values => return None,
        () if is_edit && (writes::is_opaque_id(parameter) || has_collection(subject)) => {
            "is described as an update".to_owned()
        }
        () if is_assigned => format!("takes a `{{{parameter}}}` that the server assigns"),
        () => return None,
    };
    let consequence = match deletes {
        true => "it makes no object, and a destroy would delete one that Terraform did not make",
        false => "it makes no object",
    };
    let message = format!(
        "the create `{}` {evidence}, so {consequence}",
        documented.call()
    );
    let repair = real_create(subject).map(|one| Repair::entry(ResourceKey::Create, one.call()));
    // The first "update" often makes a named value, or a link to an object that exists elsewhere.
    let is_named = id::NATURAL.contains(&last_word(parameter).as_str());
    let may_make =
        create.call.method == Method::Put && exists_elsewhere(subject) || is_named && !is_assigned;
    let finding = Finding::new(Kind::CreateEdits, "", &documented.position, message);
    Some(finding.repaired_by(repair).certain_if(!may_make))
}

/// Whether the end of the create's path also addresses an object by itself: `/members/{member}` below a team.
fn exists_elsewhere(subject: &Subject<'_>) -> bool {
    let path = &subject.create.documented.path;
    let mut reads = subject
        .api
        .operations
        .iter()
        .filter(|one| one.method == openapi::Method::Get);
    reads.any(|one| {
        last_parameter(&one.path) == last_parameter(path)
            && Template::new(&one.path).parameters().count()
                < Template::new(path).parameters().count()
            && one.path.rsplit('/').nth(1) == path.rsplit('/').nth(1)
    })
}

/// Whether the objects can be listed or posted. A named value without that is mostly set by its first "update".
fn has_collection(subject: &Subject<'_>) -> bool {
    let item = subject.create.documented.path.trim_end_matches('/');
    let collection = item
        .rsplit_once('/')
        .map_or("", |(collection, _)| collection);
    let calls = ["GET", "POST"].map(|method| {
        [
            format!("{method} {collection}"),
            format!("{method} {collection}/"),
        ]
    });
    calls
        .iter()
        .flatten()
        .any(|call| subject.audit.operations.contains_key(call))
}

/// The only `POST` that is described as a create and returns the object that the read returns.
fn real_create<'a>(subject: &Subject<'a>) -> Option<&'a Operation> {
    let api = subject.api;
    let object = &subject.read.schemas.first()?.position;
    let mut all = api.operations.iter().filter(|one| {
        one.method == openapi::Method::Post
            && writes::may_create(one)
            && one
                .success()
                .is_some_and(|response| api.schema(response).position == *object)
    });
    let first = all.next()?;
    all.next().is_none().then_some(first)
}
