//! Decides the name and the media type of a file in a multipart body. Pure.
//!
//! | The property `logo` has | Its declared type | Is sent as |
//! | --- | --- | --- |
//! | `data:image/webp;name=a.webp;base64,…` | Any | `a.webp`, `image/webp` |
//! | A JPEG in Base64 | `image/png, */*` | `logo.jpg`, `image/jpeg` |
//! | The same | `image/png` | `logo`, `image/png` |

use super::whole;
use crate::failure::Failure;
use data_url::DataUrl;
use percent_encoding::percent_decode_str;

/// The end of a declared type that the file's content may correct.
const ANY: &str = ", */*";
const UNKNOWN: &str = "application/octet-stream";

/// Each format with its extension and the bytes that its files begin with, if it has such.
const FORMATS: [(&str, &str, &[u8]); 14] = [
    ("image/png", "png", b"\x89PNG\r\n\x1a\n"),
    ("image/jpeg", "jpg", b"\xff\xd8\xff"),
    ("image/gif", "gif", b"GIF8"),
    ("image/webp", "webp", b"WEBPVP8"),
    ("image/svg+xml", "svg", b"<svg"),
    ("application/pdf", "pdf", b"%PDF-"),
    ("application/zip", "zip", b"PK\x03\x04"),
    ("application/gzip", "gz", b"\x1f\x8b"),
    ("application/wasm", "wasm", b"\0asm"),
    ("application/json", "json", b""),
    ("application/xml", "xml", b""),
    ("application/yaml", "yaml", b""),
    ("text/csv", "csv", b""),
    ("text/plain", "txt", b""),
];

pub(super) struct File {
    pub name: String,
    pub media_type: String,
    pub content: Vec<u8>,
}

/// What a value has. Only a data URL may have a name and a type.
#[derive(Default)]
struct Stated {
    name: Option<String>,
    media_type: Option<String>,
    content: Vec<u8>,
}

/// The file in the `value` of `property`, which is Base64 or a data URL (RFC 2397).
pub(super) fn file(property: &str, declared: &str, value: &str) -> Result<File, Failure> {
    let is_data_url = value
        .get(..5)
        .is_some_and(|scheme| scheme.eq_ignore_ascii_case("data:"));
    let stated = match is_data_url {
        true => in_data_url(value)
            .map_err(|fault| Failure::new(format!("The data URL of `{property}` {fault}.")))?,
        false => Stated {
            content: whole::decoded(property, value)?,
            ..Stated::default()
        },
    };
    let open = declared.strip_suffix(ANY);
    let media_type = stated.media_type.unwrap_or_else(|| match open {
        Some(documented) => corrected(documented, &stated.content).to_owned(),
        None => declared.to_owned(),
    });
    let essence = media_type.split(';').next().unwrap_or_default();
    let format = FORMATS.iter().find(|(known, ..)| *known == essence);
    let name = stated.name.unwrap_or_else(|| match format {
        Some((_, extension, _)) if open.is_some() || is_data_url => {
            format!("{property}.{extension}")
        }
        _ => property.to_owned(),
    });
    Ok(File {
        name,
        media_type,
        content: stated.content,
    })
}

/// # Errors
/// The fault and its fix, as the end of a sentence.
fn in_data_url(text: &str) -> Result<Stated, &'static str> {
    const CONTROL: &str = "has a control character in its name or type. Remove it";
    const AMBIGUOUS: &str = "must have a comma before its content, and no `#`. In a name, write `%2C` for a comma and `%23` for `#`";
    let url = DataUrl::process(text).or(Err(AMBIGUOUS))?;
    let (content, fragment) = url.decode_to_vec().or(Err(
        "is not valid base64. Encode a file with filebase64(\"path\")",
    ))?;
    // Either would silently change the content.
    let (header, body) = text.split_once(',').unwrap_or_default();
    if fragment.is_some() || body.contains(";base64,") {
        return Err(AMBIGUOUS);
    }
    let mut mime = url.mime_type().clone();
    let name = mime.get_parameter("name");
    let name = name.map(|name| percent_decode_str(name).decode_utf8_lossy().into_owned());
    if header.contains(char::is_control) || name.iter().any(|name| name.contains(char::is_control))
    {
        return Err(CONTROL);
    }
    mime.parameters.retain(|(key, _)| key != "name");
    // A URL without a type means plain text, but the declared type is likelier.
    let has_type = header
        .split(';')
        .next()
        .is_some_and(|start| start.contains('/'));
    Ok(Stated {
        name,
        media_type: has_type.then(|| mime.to_string()),
        content,
    })
}

/// The type that `content` shows, if the `documented` one is unknown or another kind of image. Any other may be more
/// specific, as that of a spreadsheet is than `application/zip`.
fn corrected<'a>(documented: &'a str, content: &[u8]) -> &'a str {
    // A RIFF file names its format after its length.
    let start = content.get(8..).filter(|_| content.starts_with(b"RIFF"));
    let start = start.unwrap_or(content);
    let mut formats = FORMATS.iter();
    let shown =
        formats.find(|(.., signature)| !signature.is_empty() && start.starts_with(signature));
    let is_image = |media_type: &str| media_type.starts_with("image/");
    match shown {
        Some((shown, ..)) if documented == UNKNOWN => shown,
        Some((shown, ..)) if is_image(documented) && is_image(shown) => shown,
        _ => documented,
    }
}

#[cfg(test)]
mod tests {
    use super::file;

    #[test]
    fn a_file_has_the_name_and_the_type_that_its_value_or_its_content_shows() {
        let (jpeg, zip, text) = ("/9j/AA==", "UEsDBA==", "YQ==");
        for (declared, value, name, media_type) in [
            ("image/png", jpeg, "logo", "image/png"),
            ("image/png, */*", jpeg, "logo.jpg", "image/jpeg"),
            ("image/png, */*", text, "logo.png", "image/png"),
            (
                "application/octet-stream, */*",
                zip,
                "logo.zip",
                "application/zip",
            ),
            (
                "application/octet-stream, */*",
                text,
                "logo",
                "application/octet-stream",
            ),
            (
                "application/java-archive, */*",
                zip,
                "logo",
                "application/java-archive",
            ),
            (
                "image/png",
                "data:text/csv;name=a b.csv;base64,YQ==",
                "a b.csv",
                "text/csv",
            ),
            (
                "image/png",
                "data:text/csv;base64,YQ==",
                "logo.csv",
                "text/csv",
            ),
            (
                "image/png, */*",
                "data:;name=me.jpeg;base64,/9j/AA==",
                "me.jpeg",
                "image/jpeg",
            ),
        ] {
            let file = file("logo", declared, value).unwrap();
            assert_eq!(
                (&*file.name, &*file.media_type),
                (name, media_type),
                "{declared} {value}"
            );
        }
    }

    #[test]
    fn the_parameters_of_a_data_url_have_any_order_and_are_percent_encoded() {
        for (url, name) in [
            (
                "data:text/csv;name=a%20b.csv;charset=utf-8;base64,YQ==",
                "a b.csv",
            ),
            (
                "data:text/csv;charset=utf-8;NAME=\"ä;b.csv\";base64,YQ==",
                "ä;b.csv",
            ),
            ("DATA:text/csv;charset=utf-8,%61", "logo.csv"),
        ] {
            let file = file("logo", "image/png", url).unwrap();
            assert_eq!(
                (&*file.name, &*file.media_type, &*file.content),
                (name, "text/csv;charset=utf-8", &b"a"[..])
            );
        }
        for wrong in [
            "data:a/b\r\nX: y;base64,YQ==",
            "data:a/b;name=a%0Ab;base64,YQ==",
            "data:a/b;name=a,b;base64,YQ==",
            "data:a/b,a#b",
            "data:a/b;base64,a",
        ] {
            assert!(file("logo", "image/png", wrong).is_err(), "{wrong}");
        }
    }
}
