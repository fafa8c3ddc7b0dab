//! Reads one character of a text that may be percent-encoded or escaped for JSON or HTML, also several times over.

/// A character, and its length in the text.
type Spelling = (char, usize);

/// A gateway's JSON error may quote a server's JSON error, which quotes the JSON request.
const LAYERS: usize = 3;

/// The characters that may be meant at the start of `text`.
pub(super) fn spellings(text: &str) -> Vec<Spelling> {
    within(text, LAYERS)
}

/// An outer encoding escapes the sign that begins an inner escape, as in `%2522` and `\\\"`.
fn within(text: &str, layers: usize) -> Vec<Spelling> {
    if layers == 0 || !text.starts_with(['%', '\\', '&']) {
        return Vec::from_iter(text.chars().next().map(|one| (one, one.len_utf8())));
    }
    let mut all = within(text, layers - 1);
    for (character, length) in all.clone() {
        let (sign, rest) = text.split_at(length);
        let with_sign = |(character, own): Spelling| (character, length + own);
        match character {
            '%' => all.extend(of_percent(text, sign)),
            '&' => all.extend(of_html(rest).map(with_sign)),
            '\\' if rest.starts_with('u') => all.extend(of_utf16(text, sign)),
            '\\' => {
                let escapes = within(rest, layers - 1).into_iter();
                all.extend(escapes.filter_map(of_json).map(with_sign));
            }
            _ => {}
        }
    }
    all.sort_unstable();
    all.dedup();
    all
}

fn of_percent(text: &str, sign: &str) -> Option<Spelling> {
    let width = sign.len() + 2;
    let byte = |nth: usize| -> Option<u8> {
        let digits = text.get(width * nth..)?.strip_prefix(sign)?.get(..2)?;
        hexadecimal(digits).and_then(|code| u8::try_from(code).ok())
    };
    let mut bytes = Vec::new();
    while bytes.len() < 4 {
        bytes.push(byte(bytes.len())?);
        if let Ok(decoded) = std::str::from_utf8(&bytes) {
            return Some((decoded.chars().next()?, width * bytes.len()));
        }
    }
    None
}

fn of_json((escape, length): Spelling) -> Option<Spelling> {
    let character = match escape {
        'n' => '\n',
        't' => '\t',
        'r' => '\r',
        'b' => '\u{8}',
        'f' => '\u{c}',
        '"' | '\\' | '/' | '\'' => escape,
        _ => return None,
    };
    Some((character, length))
}

fn of_utf16(text: &str, sign: &str) -> Option<Spelling> {
    let width = sign.len() + 5;
    let unit = |from: usize| -> Option<u16> {
        let escape = text.get(from..)?.strip_prefix(sign)?;
        let digits = escape.strip_prefix('u')?.get(..4)?;
        hexadecimal(digits).and_then(|code| u16::try_from(code).ok())
    };
    let first = unit(0)?;
    if let Some(character) = char::from_u32(first.into()) {
        return Some((character, width));
    }
    let decoded = char::decode_utf16([first, unit(width)?]).next()?.ok()?;
    Some((decoded, 2 * width))
}

/// `text` follows the `&`.
fn of_html(text: &str) -> Option<Spelling> {
    let end = text.bytes().take(9).position(|byte| byte == b';')?;
    let name = text.get(..end)?;
    let character = match name {
        "amp" => '&',
        "lt" => '<',
        "gt" => '>',
        "quot" => '"',
        "apos" => '\'',
        "nbsp" => ' ',
        name => {
            let code = name.strip_prefix('#')?;
            let code = match code.strip_prefix(['x', 'X']) {
                Some(digits) => hexadecimal(digits)?,
                None => code.parse().ok()?,
            };
            char::from_u32(code)?
        }
    };
    Some((character, end + 1))
}

fn hexadecimal(digits: &str) -> Option<u32> {
    let is_plain = digits.bytes().all(|byte| byte.is_ascii_hexdigit());
    u32::from_str_radix(digits, 16).ok().filter(|_| is_plain)
}
