//! Recognises a string that is a list, such as `90,300` or `read write`.

use super::{MOST_ITEMS, Trial};
use tfsdk::value::json::Json;

const USUAL: [&str; 3] = ["\n", ",", ";"];
/// These are common in other strings too.
const AMBIGUOUS: [&str; 6] = [" ", "\t", "|", "&", "+", ":"];

/// The items of a string that looks like a list, and their separator.
pub(crate) fn items(text: &str) -> Option<(Json, &'static str)> {
    let is_between_numbers =
        |sign: &&str| text.split(*sign).all(|item| item.parse::<f64>().is_ok());
    let of_numbers = [" ", "|"].into_iter().filter(is_between_numbers);
    let separator = USUAL
        .into_iter()
        .chain(of_numbers)
        .find(|sign| text.contains(*sign))?;
    let is_long_prose = text.contains(' ') && text.split(separator).count() > MOST_ITEMS;
    (!is_long_prose).then(|| (split(text, separator), separator))
}

pub(super) fn split(text: &str, separator: &str) -> Json {
    if text.is_empty() {
        return Json::Array(Vec::new());
    }
    text.split(separator).collect()
}

/// The separator at which the conversion splits the strings, if it drops a stored item. At both ends of the new string,
/// it must ignore that item and notice another.
pub(super) fn of_filtered_list<T: PartialEq>(
    [stored, new]: [&str; 2],
    trial: &Trial<'_, T>,
) -> Option<&'static str> {
    let planned = trial(Some(&Json::String(new.to_owned())))?;
    USUAL.into_iter().chain(AMBIGUOUS).find(|&separator| {
        let is_as_planned = |parts: [&str; 2]| {
            let text = parts.join(if new.is_empty() { "" } else { separator });
            trial(Some(&Json::String(text))).as_ref() == Some(&planned)
        };
        let is_ignored = |item: &str| is_as_planned([new, item]) && is_as_planned([item, new]);
        let is_noticed = |item: &str| !is_as_planned([new, item]) && !is_as_planned([item, new]);
        let mut items = stored.split(separator).take(MOST_ITEMS);
        let is_removed =
            |item: &str| !item.is_empty() && new.split(separator).all(|other| other != item);
        items.any(|item| is_removed(item) && is_ignored(item))
            && (is_noticed(stored) || is_noticed(&format!("{new}0")))
    })
}
