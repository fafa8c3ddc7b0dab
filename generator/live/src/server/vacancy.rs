//! Checks that no existing object has the name that a create of the live test sends, so that the create overwrites
//! nothing. This is needed for names that are not unique to the run.

use super::locate::has_content;
use super::{Exchange, Object, Parameters, Server};
use crate::body::{self, members, normalised};
use serde_json::Value as Json;

/// What a read or a list proves.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Proof {
    Taken,
    Free,
    Nothing,
}

/// The elements of a collection, and whether they are certainly all.
pub(super) type Listing<'a> = (&'a [Json], bool);

/// Whether the response can only mean that no object is there. Most errors may also mean a bad request, and `{}` an
/// object without values.
pub(super) fn proves_absence(object: &Object, read: &Exchange) -> bool {
    let is_filter = (object.read.as_ref()).is_some_and(|route| !route.envelope.is_empty());
    let has_no_match = is_filter && read.body.as_array().is_some_and(Vec::is_empty);
    let is_missing = matches!(read.status, 404 | 410) || read.is_success() && has_no_match;
    let is_its_read = !object.is_read_guessed || read.request.path == object.created_at;
    is_its_read && (is_missing || object.is_gone_in(read))
}

fn by_read(object: &Object, read: &Exchange) -> Proof {
    match () {
        () if proves_absence(object, read) => Proof::Free,
        () if has_content(read) => Proof::Taken,
        () => Proof::Nothing,
    }
}

/// A list proves a name free only if it is complete, and shows the name of every element.
fn by_list(object: &Object, attribute: &str, name: &str, (all, is_complete): Listing) -> Proof {
    let is_equal = |value: &Json| {
        body::text(value).is_some_and(|text| {
            let last = text.trim_end_matches('/').rsplit('/').next();
            let last = last.map(super::decoded).unwrap_or_default();
            text.eq_ignore_ascii_case(name) || last.eq_ignore_ascii_case(name)
        })
    };
    let own = normalised(attribute.rsplit('.').next().unwrap_or_default());
    let key =
        (object.possible_keys.iter()).find(|key| key.attribute == attribute && !key.is_nested());
    let is_address = object.own_key().is_none_or(|key| key == attribute);
    let shown = |element: &Json| {
        let stated = object.listed_keys.get(attribute);
        if stated.is_some() && object.has_key(element, attribute, name) {
            return Some(true);
        }
        let named = || Some(members(element).iter().find(|one| one.key() == own)?.value);
        let value = (stated.and_then(|pointer| element.pointer(pointer)))
            .or_else(|| key?.value(element))
            .or_else(named)
            .or(is_address.then_some(element));
        value.filter(|one| body::text(one).is_some()).map(is_equal)
    };
    let has_name = |element: &Json| {
        let anywhere =
            || is_equal(element) || members(element).iter().any(|one| is_equal(one.value));
        shown(element).unwrap_or_else(anywhere)
    };
    match () {
        () if all.iter().any(has_name) => Proof::Taken,
        () if is_complete && all.iter().all(|one| shown(one).is_some()) => Proof::Free,
        () => Proof::Nothing,
    }
}

/// Checks the name against a read and a list. `read` is the response for the name, if it has a URL.
///
/// # Errors
/// The name is taken, or nothing proves that it is free.
pub(super) fn expect_free(
    object: &Object,
    (attribute, name): (&str, &str),
    read: Option<&Exchange>,
    (all, is_complete): Listing,
) -> Result<(), String> {
    // A list may leave out what the credentials must not read.
    let is_hidden = read.is_some_and(|one| one.status == 403)
        && object.gone.iter().all(|one| one.status != 403);
    // A server that reads a missing object with a success status may list it too, so the list proves nothing.
    if read.is_some_and(|one| {
        one.is_success() && object.is_gone_in(one) && proves_absence(object, one)
    }) {
        return Ok(());
    }
    let proofs = [
        read.map_or(Proof::Nothing, |read| by_read(object, read)),
        by_list(object, attribute, name, (all, is_complete && !is_hidden)),
    ];
    let help = match read {
        _ if proofs.contains(&Proof::Taken) => {
            return Err("an object of this name exists".to_owned());
        }
        _ if proofs.contains(&Proof::Free) => return Ok(()),
        Some(read) => format!(
            ", or set `gone` if {} returns {} only for a missing object",
            read.line(),
            read.status
        ),
        None => String::new(),
    };
    Err(format!(
        "no read or complete list shows that its name is free; put `{{unique}}` into the name{help}"
    ))
}

impl Server {
    /// Makes sure that no object has `name` as its `attribute`. Below a new parent, a list need not be complete.
    pub(super) async fn check_name(
        &self,
        object: &mut Object,
        (attribute, name): (&str, &str),
        listing: Listing<'_>,
        is_inside: bool,
    ) -> Result<(), String> {
        let mut id: Parameters = object.parents.clone();
        id.insert(attribute.to_owned(), name.to_owned());
        let read = match object.own_key() == Some(attribute) {
            true => self.read_raw(object, &id).await,
            false => None,
        };
        let is_unused = read
            .as_ref()
            .is_none_or(|one| by_read(object, one) != Proof::Taken)
            && by_list(object, attribute, name, listing) != Proof::Taken;
        if !(is_inside && is_unused) {
            expect_free(object, (attribute, name), read.as_ref(), listing)?;
        }
        if read.is_some() {
            object.free_name = Some(name.to_owned());
        }
        Ok(())
    }
}
