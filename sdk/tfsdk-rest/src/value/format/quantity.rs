//! Numbers with a decimal or binary suffix, as Kubernetes writes them: `500m`, `1.5Gi`, `2e3`.

use tfsdk::Number;

const DECIMAL: [(&str, i32); 9] = [
    ("n", -9),
    ("u", -6),
    ("m", -3),
    ("k", 3),
    ("M", 6),
    ("G", 9),
    ("T", 12),
    ("P", 15),
    ("E", 18),
];
const BINARY: [&str; 6] = ["Ki", "Mi", "Gi", "Ti", "Pi", "Ei"];

/// The plain number that `text` stands for.
pub(super) fn canonical(text: &str) -> Option<String> {
    let at = text.find(char::is_alphabetic).unwrap_or(text.len());
    let (amount, suffix) = text.split_at(at);
    let (whole, fraction) = amount.split_once('.').unwrap_or((amount, ""));
    let mut digits: i128 = format!("{whole}{fraction}").parse().ok()?;
    let mut exponent = -i32::try_from(fraction.len()).ok()?;
    if let Some((_, power)) = BINARY.iter().zip(1..).find(|(one, _)| **one == suffix) {
        digits = digits.checked_mul(1024_i128.pow(power))?;
    } else if let Some((_, power)) = DECIMAL.iter().find(|(one, _)| *one == suffix) {
        exponent += power;
    } else if !suffix.is_empty() {
        exponent += i32::from(suffix.strip_prefix(['e', 'E'])?.parse::<i8>().ok()?);
    }
    let number = Number::parse(&format!("{digits}e{exponent}")).ok()?;
    Some(number.to_string())
}

#[cfg(test)]
mod tests {
    use super::canonical;

    #[test]
    fn equal_amounts_have_one_spelling() {
        for (left, right) in [
            ("0.5", "500m"),
            (".5", "5e-1"),
            ("1.5Gi", "1536Mi"),
            ("1Ki", "1024"),
            ("1E", "1E18"),
            ("2k", "2000"),
        ] {
            assert!(canonical(left).is_some(), "{left}");
            assert_eq!(canonical(left), canonical(right), "{left}");
        }
        assert_ne!(canonical("1M"), canonical("1Mi"));
        assert_ne!(canonical("1M"), canonical("1m"));
        for other in ["", "Gi", "1GB", "1.2.3", "1e9999"] {
            assert_eq!(canonical(other), None, "{other}");
        }
    }
}
