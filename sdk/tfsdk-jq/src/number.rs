//! Exact decimal numbers of a bounded size.

use crate::budget;
use bigdecimal::{BigDecimal, RoundingMode, ToPrimitive, Zero};
use std::str::FromStr;

/// The most digits of a number, and its largest exponent.
const MOST_DIGITS: u64 = 20_000;

/// The digits that a quotient without an exact value has beyond its integer part.
const QUOTIENT_DIGITS: u64 = 16;

pub(crate) fn parse(text: &str) -> Option<BigDecimal> {
    let is_numeric = |byte: u8| byte.is_ascii_digit() || b"+-.eE".contains(&byte);
    let is_plausible = text.len() as u64 <= MOST_DIGITS && text.bytes().all(is_numeric);
    BigDecimal::from_str(is_plausible.then_some(text)?).ok()
}

/// Stops the run if `number` is too large, and otherwise charges for it.
pub(crate) fn charge(number: &BigDecimal) {
    let (mantissa, scale) = number.as_bigint_and_scale();
    let digits = (mantissa.bits() * 3 / 10).max(scale.unsigned_abs());
    if digits > MOST_DIGITS {
        budget::stop("it has a number with too many digits");
    }
    if digits >= 16 {
        budget::spend_on_text(digits as usize);
        budget::spend(digits as usize / 16 - 1);
    }
}

/// Without an exponent or trailing zeros.
pub(crate) fn text(number: &BigDecimal) -> String {
    charge(number);
    match number.fractional_digit_count() {
        0 => number.to_plain_string(),
        _ => number.normalized().to_plain_string(),
    }
}

pub(crate) fn whole(number: &BigDecimal, mode: RoundingMode) -> BigDecimal {
    number.with_scale_round(0, mode)
}

/// Rounded down, and clamped to a range in which sums cannot overflow.
pub(crate) fn index(number: &BigDecimal) -> i64 {
    const LARGEST: i64 = 1 << 53;
    let beyond = match *number < BigDecimal::zero() {
        true => -LARGEST,
        false => LARGEST,
    };
    let exact = whole(number, RoundingMode::Floor).to_i64();
    exact.unwrap_or(beyond).clamp(-LARGEST, LARGEST)
}

pub(crate) fn quotient(dividend: &BigDecimal, divisor: &BigDecimal) -> Option<BigDecimal> {
    if divisor.is_zero() {
        return None;
    }
    let quotient = dividend / divisor;
    if &quotient * divisor == *dividend {
        return Some(quotient);
    }
    // The long division was worth many steps.
    budget::spend(50);
    let integer_digits = quotient.digits() as i64 - quotient.fractional_digit_count();
    Some(quotient.with_prec(integer_digits.max(0) as u64 + QUOTIENT_DIGITS))
}

/// Of the integer parts, as in jq.
pub(crate) fn remainder(dividend: &BigDecimal, divisor: &BigDecimal) -> Option<BigDecimal> {
    let [dividend, divisor] = [dividend, divisor].map(|number| whole(number, RoundingMode::Down));
    (!divisor.is_zero()).then(|| dividend % divisor)
}
