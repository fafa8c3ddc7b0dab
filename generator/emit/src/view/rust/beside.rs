//! Prints the declaration of an old provider, which serves some types beside the generated one during a migration, and
//! the list of its packages for the release script.

use super::layout::right_side;
use super::{calls, literal};
use crate::model::Beside;
use crate::view::BesideView;

pub(crate) fn view(old: &Beside) -> BesideView {
    let declaration = calls::provider::beside(old);
    let mut lines = vec![format!("executable {}", old.executable)];
    lines.extend((!old.licence.is_empty()).then(|| format!("licence {}", old.licence)));
    let platforms = old.platforms.iter();
    lines
        .extend(platforms.map(|(platform, one)| format!("{platform} {} {}", one.sha256, one.file)));
    BesideView {
        declaration: right_side("pub static BESIDE: Beside =", &declaration),
        lines: lines
            .iter()
            .map(|line| {
                line.replace(literal::is_invisible, "?")
                    .replace(char::is_control, "?")
            })
            .collect(),
    }
}
