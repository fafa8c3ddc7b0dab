//! A hash index for large objects. Without it, looking up each of a document's 20,000 paths takes quadratic time.

use crate::source::{Text, Tree};
use foldhash::HashMap;
use std::cell::RefCell;

/// Objects with at most this many members are searched linearly.
const FEW: usize = 32;

/// The positions of members by object pointer and key, built on first use.
#[derive(Debug, Default)]
pub(crate) struct MemberIndex(RefCell<HashMap<Box<str>, HashMap<Text, usize>>>);

/// A clone starts empty, because its tree may be changed.
impl Clone for MemberIndex {
    fn clone(&self) -> Self {
        Self::default()
    }
}

impl MemberIndex {
    /// The member `key` of the object whose pointer is `place`.
    pub(crate) fn member<'t>(&self, place: &str, object: &'t Tree, key: &str) -> Option<&'t Tree> {
        let members = object.members();
        if members.len() <= FEW {
            return object.get(key);
        }
        let mut known = self.0.borrow_mut();
        let number = match known.get(place) {
            Some(by_key) => by_key.get(key)?,
            None => {
                let numbered = members.iter().enumerate();
                let by_key = numbered.map(|(number, (key, _))| (Text::clone(key), number));
                known
                    .entry(place.into())
                    .or_insert(by_key.collect())
                    .get(key)?
            }
        };
        members.get(*number).map(|(_, value)| value)
    }
}

#[cfg(test)]
mod tests {
    use crate::source::{Pointer, Sources};
    use std::path::Path;

    #[test]
    fn members_of_small_and_crowded_objects_are_found() {
        let member = |number| format!("\"k~{number}\": {{\"list\": [{number}]}}");
        let all: Vec<String> = (0..100).map(member).collect();
        let text = format!(
            "{{\"few\": {{{}}}, \"many\": {{{}}}}}",
            all[0],
            all.join(",")
        );
        let sources = Sources::default();
        let number = sources.add(Path::new("api.json"), text).expect("valid");
        let file = sources.file(number);
        for (pointer, found) in [
            ("/many/k~00/list/0", Some("0")),
            ("/many/k~099/list", Some("[99]")),
            ("/many/k~0100", None),
            ("/many/k~099/list/1", None),
            ("/few/k~00/list/0", Some("0")),
            ("/few/k~01", None),
            ("/few/k~00/list/0/none", None),
        ] {
            let node = file.at(&Pointer::parse(pointer));
            let json = node.map(crate::source::Tree::to_json);
            assert_eq!(json.as_deref(), found, "{pointer}");
        }
    }
}
