//! The only writer and parser of the text in which a reason stores the types of `data`.
//!
//! Released models have these sentences, so they are a stored format. Do not reword them: `tests` pins each.

use super::data::{
    DocumentedNames, EntryDigests, ImportExample, InVariants, InferredName, MappedByRule,
    MappedEntry, MappedReference, Noun, OtherFormat, PageText, Paired, PathPattern, RefersTo,
    RequestExample, SplitVariant, StatedReference, Title, VendorExtension,
};
use super::{Fact, Topic};
use crate::model::Reason;

/// Data that is stored as a reason. It has no public path, so other modules cannot add a spelling.
pub trait Stored<'a>: Sized {
    fn write(self) -> Reason;

    /// `None` for a reason of another rule, whose text is not looked at.
    fn read(reason: &'a Reason) -> Option<Self>;
}

impl Reason {
    /// The reason that stores `data`.
    pub fn of<'a>(data: impl Stored<'a>) -> Self {
        data.write()
    }

    /// Its data, if that has the type `T`.
    pub fn get<'a, T: Stored<'a>>(&'a self) -> Option<T> {
        T::read(self)
    }

    /// The first data of the type `T` among `reasons`.
    pub fn find<'a, T: Stored<'a>>(reasons: &'a [Self]) -> Option<T> {
        reasons.iter().find_map(T::read)
    }

    /// All data of the type `T` among `reasons`.
    pub fn all<'a, T: Stored<'a>>(reasons: &'a [Self]) -> impl DoubleEndedIterator<Item = T> {
        reasons.iter().filter_map(T::read)
    }
}

impl Reason {
    /// The names that the explanation quotes, which the format stores nowhere else.
    pub fn names(&self) -> impl Iterator<Item = &str> {
        self.because.split('`').skip(1).step_by(2)
    }

    fn text_of(&self, fact: Fact) -> Option<&str> {
        self.is(fact).then_some(&self.because)
    }

    fn names_of(&self, fact: Fact) -> Option<impl Iterator<Item = &str>> {
        self.is(fact).then(|| self.names())
    }
}

/// The inverse of [`Reason::names`].
fn quoted(names: &[&str]) -> String {
    format!("`{}`", names.join("`, `"))
}

impl<'a> Stored<'a> for MappedEntry<'a> {
    fn write(mut self) -> Reason {
        self.0.sort_unstable();
        Fact::MappedEntry.because(match self.0.is_empty() {
            true => "the mapping has an entry for it".to_owned(),
            false => format!("the mapping sets {}", quoted(&self.0)),
        })
    }

    fn read(reason: &'a Reason) -> Option<Self> {
        Some(Self(reason.names_of(Fact::MappedEntry)?.collect()))
    }
}

impl<'a> Stored<'a> for MappedByRule<'a> {
    fn write(self) -> Reason {
        let (selector, keys) = (self.selector, quoted(&self.keys));
        Fact::MappedByRule.because(format!("the rule `{selector}` sets {keys}"))
    }

    fn read(reason: &'a Reason) -> Option<Self> {
        let mut names = reason.names_of(Fact::MappedByRule)?;
        Some(Self {
            selector: names.next()?,
            keys: names.collect(),
        })
    }
}

impl<'a> Stored<'a> for MappedReference<'a> {
    fn write(self) -> Reason {
        let Self { object, wire } = self;
        Fact::MappedReference.because(format!(
            "the mapping makes a reference of `{object}`, which responses have at `{wire}`"
        ))
    }

    fn read(reason: &'a Reason) -> Option<Self> {
        let mut names = reason.names_of(Fact::MappedReference)?;
        let (object, wire) = (names.next()?, names.next()?);
        Some(Self { object, wire })
    }
}

impl<'a> Stored<'a> for SplitVariant<'a> {
    fn write(self) -> Reason {
        let Self { variant, entry } = self;
        Fact::SplitVariant.because(format!("it is the variant `{variant}` of `{entry}`"))
    }

    fn read(reason: &'a Reason) -> Option<Self> {
        let variant = reason.names_of(Fact::SplitVariant)?.next()?;
        let entry = reason.names().last()?;
        Some(Self { variant, entry })
    }
}

impl Stored<'_> for EntryDigests {
    fn write(self) -> Reason {
        let line = |(key, digest)| format!("`{key}` is `{digest}`");
        Fact::EntryDigests.because(Vec::from_iter(self.0.iter().map(line)).join(", "))
    }

    fn read(reason: &Reason) -> Option<Self> {
        let mut names = reason.names_of(Fact::EntryDigests)?.map(str::to_owned);
        let pairs = std::iter::from_fn(|| names.next().zip(names.next()));
        Some(Self(pairs.collect()))
    }
}

impl<'a> Stored<'a> for InferredName<'a> {
    fn write(self) -> Reason {
        Reason {
            rule: self.rule.to_owned(),
            because: format!("`{}` {}", self.name, self.why),
        }
    }

    fn read(reason: &'a Reason) -> Option<Self> {
        if !reason.is_about(Topic::NAME) {
            return None;
        }
        let (_, rest) = reason.because.split_once('`')?;
        let (name, why) = rest.split_once('`').unwrap_or((rest, ""));
        Some(Self {
            rule: &reason.rule,
            name,
            why: why.trim_start(),
        })
    }
}

impl<'a> Stored<'a> for VendorExtension<'a> {
    fn write(self) -> Reason {
        Reason {
            rule: "extension".to_owned(),
            because: format!("`{}` specifies it", self.0),
        }
    }

    fn read(reason: &'a Reason) -> Option<Self> {
        let name = (reason.rule == "extension").then(|| reason.names().next())??;
        (*reason == Self(name).write()).then_some(Self(name))
    }
}

impl<'a> Stored<'a> for DocumentedNames<'a> {
    fn write(self) -> Reason {
        let rows = self.0.iter();
        let rows: Vec<_> = rows
            .map(|(digits, name)| format!("`{digits}` is `{name}`"))
            .collect();
        Fact::DocumentedNames.because(format!("in the document, {}", rows.join(", ")))
    }

    fn read(reason: &'a Reason) -> Option<Self> {
        let mut names = reason.names_of(Fact::DocumentedNames)?;
        let rows = std::iter::from_fn(|| names.next().zip(names.next()));
        Some(Self(rows.collect()))
    }
}

impl Stored<'_> for Paired {
    fn write(self) -> Reason {
        Fact::Paired.because(self.0.to_string())
    }

    fn read(reason: &Reason) -> Option<Self> {
        reason.text_of(Fact::Paired)?.parse().ok().map(Self)
    }
}

impl<'a> Stored<'a> for PathPattern<'a> {
    fn write(self) -> Reason {
        Fact::PathPattern.because(self.0)
    }

    fn read(reason: &'a Reason) -> Option<Self> {
        reason.text_of(Fact::PathPattern).map(Self)
    }
}

impl<'a> Stored<'a> for Noun<'a> {
    fn write(self) -> Reason {
        Fact::Noun.because(format!("the document calls it `{}`", self.0))
    }

    fn read(reason: &'a Reason) -> Option<Self> {
        reason.names_of(Fact::Noun)?.next().map(Self)
    }
}

impl<'a> Stored<'a> for RefersTo<'a> {
    fn write(self) -> Reason {
        let Self { address, target } = self;
        Fact::RefersTo.because(format!("`{address}` has the schema of `{target}`"))
    }

    fn read(reason: &'a Reason) -> Option<Self> {
        let mut names = reason.names_of(Fact::RefersTo)?;
        let (address, target) = (names.next()?, names.next()?);
        Some(Self { address, target })
    }
}

impl<'a> Stored<'a> for StatedReference<'a> {
    fn write(self) -> Reason {
        let address = self.address;
        Fact::StatedReference.because(match self.target {
            Some(target) => format!("`{address}` refers to `{target}`"),
            None => format!("`{address}` refers to no resource"),
        })
    }

    fn read(reason: &'a Reason) -> Option<Self> {
        let mut names = reason.names_of(Fact::StatedReference)?;
        let (address, target) = (names.next()?, names.next());
        Some(Self { address, target })
    }
}

impl<'a> Stored<'a> for PageText<'a> {
    fn write(self) -> Reason {
        Fact::PageText.because(format!("`{}`: {}", self.attribute, self.text))
    }

    fn read(reason: &'a Reason) -> Option<Self> {
        let stored = reason.text_of(Fact::PageText)?;
        let (attribute, text) = stored.strip_prefix('`')?.split_once("`: ")?;
        Some(Self { attribute, text })
    }
}

impl<'a> Stored<'a> for Title<'a> {
    fn write(self) -> Reason {
        Fact::Title.because(self.0)
    }

    fn read(reason: &'a Reason) -> Option<Self> {
        reason.text_of(Fact::Title).map(Self)
    }
}

impl<'a> Stored<'a> for OtherFormat<'a> {
    fn write(self) -> Reason {
        let Self { format, example } = self;
        Fact::OtherFormat.because(format!("it has the format `{format}`, as `{example}` does"))
    }

    fn read(reason: &'a Reason) -> Option<Self> {
        let mut names = reason.names_of(Fact::OtherFormat)?;
        let (format, example) = (names.next()?, names.next()?);
        Some(Self { format, example })
    }
}

impl<'a> Stored<'a> for InVariants<'a> {
    fn write(self) -> Reason {
        Fact::InVariants.because(format!(
            "of the variants, it is only in {}",
            quoted(&self.0)
        ))
    }

    fn read(reason: &'a Reason) -> Option<Self> {
        Some(Self(reason.names_of(Fact::InVariants)?.collect()))
    }
}

impl Stored<'_> for RequestExample {
    fn write(self) -> Reason {
        Fact::RequestExample.because(self.0.to_string())
    }

    fn read(reason: &Reason) -> Option<Self> {
        reason.text_of(Fact::RequestExample)?.parse().ok().map(Self)
    }
}

impl<'a> Stored<'a> for ImportExample<'a> {
    fn write(self) -> Reason {
        Fact::ImportExample.because(self.0)
    }

    fn read(reason: &'a Reason) -> Option<Self> {
        reason.text_of(Fact::ImportExample).map(Self)
    }
}
