//! Indexes, slices, iterates over and updates values. As in jq, an update creates the objects and arrays on its path.

use crate::value::{Collection, Members, Val};
use crate::{budget, json, number};
use jaq_core::box_iter::{BoxIter, box_once};
use jaq_core::path::Opt;
use jaq_core::val::Range;
use jaq_core::{Error, ValR, ValT, ValX};

impl ValT for Val {
    fn from_num(text: &str) -> ValR<Self> {
        let number = number::parse(text).map(Self::number);
        number.ok_or_else(|| Self::string(text).misused("a number"))
    }

    fn from_map<I: IntoIterator<Item = (Self, Self)>>(members: I) -> ValR<Self> {
        let mut object = Collection::<Members>::default();
        for (key, member) in members {
            match key {
                Self::String(key) => object.insert(key, member),
                other => return Err(other.misused("the key of an object")),
            }
        }
        Ok(object.into())
    }

    fn key_values(self) -> BoxIter<'static, ValR<(Self, Self), Self>> {
        match self {
            Self::Array(array) => Box::new((0..array.items.len()).map(move |index| {
                budget::spend(1);
                Ok((Self::count(index), array.items[index].clone()))
            })),
            Self::Object(object) => {
                if object.is_input {
                    budget::note_found_collection();
                }
                Box::new((0..object.items.len()).filter_map(move |index| {
                    budget::spend(1);
                    let (key, member) = object.items.get_index(index)?;
                    Some(Ok((Self::String(key.clone()), member.clone())))
                }))
            }
            other => box_once(Err(not_iterable(&other))),
        }
    }

    fn values(self) -> Box<dyn Iterator<Item = ValR<Self>>> {
        match self {
            Self::Array(array) => Box::new((0..array.items.len()).map(move |index| {
                budget::spend(1);
                Ok(array.items[index].clone())
            })),
            other => Box::new(other.key_values().map(|entry| Ok(entry?.1))),
        }
    }

    fn index(self, index: &Self) -> ValR<Self> {
        let found = match (&self, index) {
            (Self::Null, Self::String(_) | Self::Number(_)) => {
                budget::spend_on_endless_path();
                None
            }
            (Self::Object(object), Self::String(_)) => object.items.get(index.as_str()?),
            (Self::Array(array), Self::Number(index)) => {
                let index = position(number::index(index), array.items.len());
                index.and_then(|index| array.items.get(index))
            }
            (Self::Null | Self::Array(_) | Self::String(_), Self::Object(bounds)) => {
                return self.range(slice_step(bounds));
            }
            _ => return Err(Error::index(self, index.clone())),
        };
        let found = found.cloned().unwrap_or_default();
        found.note_if_input_array();
        Ok(found)
    }

    fn range(self, range: Range<&Self>) -> ValR<Self> {
        budget::spend_on_endless_path();
        match &self {
            Self::Null => Ok(self),
            Self::Array(array) => {
                let part = &array.items[bounds(range, array.items.len())?];
                Ok(part.iter().cloned().collect())
            }
            Self::String(text) => {
                budget::spend_on_elements(text.len());
                let part = bounds(range, text.chars().count())?;
                Ok(String::from_iter(text.chars().skip(part.start).take(part.len())).into())
            }
            other => Err(other.misused("an array or a string")),
        }
    }

    fn map_values<'a, I: Iterator<Item = ValX<'a, Self>>>(
        self,
        opt: Opt,
        update: impl Fn(Self) -> I,
    ) -> ValX<'a, Self> {
        match self {
            Self::Array(array) => {
                let updated = array.items.iter().cloned().map(update);
                updated.filter_map(|mut results| results.next()).collect()
            }
            Self::Object(object) => {
                let mut updated = Collection::<Members>::default();
                for (key, member) in &object.items {
                    if let Some(member) = update(member.clone()).next() {
                        updated.insert(key.clone(), member?);
                    }
                }
                Ok(updated.into())
            }
            other => {
                let error = not_iterable(&other);
                unless_optional(opt, other, error)
            }
        }
    }

    fn map_index<'a, I: Iterator<Item = ValX<'a, Self>>>(
        self,
        index: &Self,
        opt: Opt,
        update: impl Fn(Self) -> I,
    ) -> ValX<'a, Self> {
        match (self, index) {
            (Self::Null, Self::String(_) | Self::Number(_)) => {
                match update(Self::Null).next().transpose()? {
                    Some(new) => Ok(Self::Null.with_item(index, |_| Ok(Some(new)))?),
                    None => Ok(Self::Null),
                }
            }
            (whole @ Self::Object(_), Self::String(_))
            | (whole @ Self::Array(_), Self::Number(_)) => {
                whole.with_item(index, |old| update(old).next().transpose())
            }
            (whole @ (Self::Null | Self::Array(_)), Self::Object(bounds)) => {
                whole.map_range(slice_step(bounds), opt, update)
            }
            (other, _) => unless_optional(opt, other.clone(), Error::index(other, index.clone())),
        }
    }

    fn map_range<'a, I: Iterator<Item = ValX<'a, Self>>>(
        self,
        range: Range<&Self>,
        opt: Opt,
        update: impl Fn(Self) -> I,
    ) -> ValX<'a, Self> {
        let all = match &self {
            Self::Null => &[][..],
            Self::Array(array) => &array.items,
            other => return unless_optional(opt, other.clone(), other.misused("an array")),
        };
        let part = bounds(range, all.len())?;
        let old = all[part.clone()].iter().cloned().collect();
        let new = update(old).next().transpose()?;
        let new = new.as_ref().map_or(Ok(&[][..]), Self::as_array)?;
        let parts = [&all[..part.start], new, &all[part.end..]];
        Ok(parts.into_iter().flatten().cloned().collect())
    }

    fn as_bool(&self) -> bool {
        !matches!(self, Self::Null | Self::Bool(false))
    }

    fn into_string(self) -> Self {
        match self {
            Self::String(_) => self,
            other => json::text(&other).into(),
        }
    }
}

impl Val {
    /// Replaces or removes the item at `index`, whose type fits the collection. Null is an empty collection.
    fn with_item<'a>(
        self,
        index: &Self,
        update: impl FnOnce(Self) -> ValX<'a, Option<Self>, Self>,
    ) -> ValX<'a, Self> {
        if let Self::String(key) = index {
            let mut object = match self {
                Self::Object(object) => object.unshared(),
                _ => Collection::default(),
            };
            let old = object.items.get_mut(key).map(std::mem::take);
            let old = old.inspect(Self::note_if_input_array);
            match update(old.unwrap_or_default())? {
                Some(new) => object.insert(key.clone(), new),
                None => {
                    budget::spend_on_elements(object.items.len());
                    object.items.shift_remove(key);
                }
            }
            return Ok(object.into());
        }
        let mut array = match self {
            Self::Array(array) => array.unshared(),
            _ => Collection::default(),
        };
        let at = position(number::index(index.as_number()?), array.items.len());
        let at = at.ok_or_else(|| index.misused("an index before the start of an array"))?;
        let old = array.items.get_mut(at).map(std::mem::take);
        match update(old.unwrap_or_default())? {
            Some(new) => {
                while array.items.len() <= at {
                    array.push(Self::Null);
                }
                array.set(at, new);
            }
            None if at < array.items.len() => {
                budget::spend_on_bytes(array.items.len() - at);
                array.items.remove(at);
            }
            None => {}
        }
        Ok(array.into())
    }
}

fn not_iterable(value: &Val) -> Error<Val> {
    if matches!(value, Val::Null) {
        budget::note_iterated_null();
    }
    value.misused("an array or an object")
}

fn unless_optional<'a>(opt: Opt, value: Val, error: Error<Val>) -> ValX<'a, Val> {
    match opt {
        Opt::Optional => Ok(value),
        Opt::Essential => Err(error.into()),
    }
}

/// A negative index counts from the end.
fn position(index: i64, length: usize) -> Option<usize> {
    let from_start = if index < 0 { length as i64 } else { 0 };
    usize::try_from(from_start + index).ok()
}

/// The slice that a path has as `{start, end}`.
fn slice_step(bounds: &Collection<Members>) -> Range<&Val> {
    bounds.items.get("start")..bounds.items.get("end")
}

fn bounds(range: Range<&Val>, length: usize) -> ValR<std::ops::Range<usize>, Val> {
    let bound = |bound: Option<&Val>, default: usize| -> ValR<usize, Val> {
        match bound {
            None | Some(Val::Null) => Ok(default),
            Some(bound) => {
                let index = position(number::index(bound.as_number()?), length);
                Ok(index.unwrap_or(0).min(length))
            }
        }
    };
    let start = bound(range.start, 0)?;
    Ok(start..bound(range.end, length)?.max(start))
}
