//! The operators `+`, `-`, `*`, `/` and `%`, as jq defines them for each type.

use crate::value::Val;
use crate::{budget, number};
use jaq_core::ops::Math;
use jaq_core::{Error, ValR};
use std::ops::{Add, Div, Mul, Neg, Rem, Sub};

impl Add for Val {
    type Output = ValR<Self>;

    fn add(self, other: Self) -> ValR<Self> {
        Ok(match (self, other) {
            (Self::Null, only) | (only, Self::Null) => only,
            (Self::Number(left), Self::Number(right)) => Self::number(&*left + &*right),
            (Self::String(left), Self::String(right)) => [left, right].concat().into(),
            (Self::Array(left), Self::Array(right)) => {
                let mut sum = left.unshared();
                for element in &right.items {
                    sum.push(element.clone());
                }
                sum.into()
            }
            (Self::Object(left), Self::Object(right)) => {
                let mut sum = left.unshared();
                for (key, member) in &right.items {
                    sum.insert(key.clone(), member.clone());
                }
                sum.into()
            }
            (left, right) => return Err(Error::math(left, Math::Add, right)),
        })
    }
}

impl Sub for Val {
    type Output = ValR<Self>;

    fn sub(self, other: Self) -> ValR<Self> {
        match (self, other) {
            (Self::Number(left), Self::Number(right)) => Ok(Self::number(&*left - &*right)),
            (Self::Array(left), Self::Array(right)) => {
                let all = left.items.iter().cloned();
                Ok(all.filter(|item| !right.items.contains(item)).collect())
            }
            (left, right) => Err(Error::math(left, Math::Sub, right)),
        }
    }
}

impl Mul for Val {
    type Output = ValR<Self>;

    fn mul(self, other: Self) -> ValR<Self> {
        match (self, other) {
            (Self::Number(left), Self::Number(right)) => Ok(Self::number(&*left * &*right)),
            (Self::String(text), Self::Number(count))
            | (Self::Number(count), Self::String(text)) => {
                let Ok(count) = usize::try_from(number::index(&count)) else {
                    return Ok(Self::Null);
                };
                budget::spend_on_text(text.len().saturating_mul(count));
                Ok(Self::String(text.repeat(count).into()))
            }
            (left @ Self::Object(_), right @ Self::Object(_)) => Ok(merged(left, &right)),
            (left, right) => Err(Error::math(left, Math::Mul, right)),
        }
    }
}

/// Merges objects at every depth.
fn merged(left: Val, right: &Val) -> Val {
    let (Val::Object(left), Val::Object(members)) = (left, right) else {
        return right.clone();
    };
    let mut object = left.unshared();
    for (key, member) in &members.items {
        let old = object.items.get_mut(key).map(std::mem::take);
        object.insert(key.clone(), merged(old.unwrap_or_default(), member));
    }
    object.into()
}

impl Div for Val {
    type Output = ValR<Self>;

    fn div(self, other: Self) -> ValR<Self> {
        match (&self, &other) {
            (Self::Number(left), Self::Number(right)) => {
                let quotient = number::quotient(left, right).map(Self::number);
                quotient.ok_or_else(|| other.misused(ZERO))
            }
            (Self::String(_), Self::String(_)) => Ok(split(self.as_str()?, other.as_str()?)),
            _ => Err(Error::math(self, Math::Div, other)),
        }
    }
}

const ZERO: &str = "a divisor, because it is zero";

fn split(text: &str, separator: &str) -> Val {
    match (text, separator) {
        ("", _) => Val::from_iter([]),
        (_, "") => text.chars().map(|sign| sign.to_string().into()).collect(),
        _ => text.split(separator).map(Val::string).collect(),
    }
}

impl Rem for Val {
    type Output = ValR<Self>;

    fn rem(self, other: Self) -> ValR<Self> {
        match (&self, &other) {
            (Self::Number(left), Self::Number(right)) => {
                let remainder = number::remainder(left, right).map(Self::number);
                remainder.ok_or_else(|| other.misused(ZERO))
            }
            _ => Err(Error::math(self, Math::Rem, other)),
        }
    }
}

impl Neg for Val {
    type Output = ValR<Self>;

    fn neg(self) -> ValR<Self> {
        Ok(Self::number(-self.as_number()?))
    }
}
