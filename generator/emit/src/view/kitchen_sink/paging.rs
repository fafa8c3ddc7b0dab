//! Lists of several pages.

use crate::model::*;

/// Every way through a list.
pub fn pages(text: &str) -> Vec<Paging> {
    let parameter = || text.to_owned();
    let offset = |first| Pages::Offset {
        parameter: parameter(),
        first,
    };
    let pages = [
        Pages::Cursor {
            parameter: parameter(),
            next: text.to_owned(),
        },
        Pages::AfterLast {
            parameter: parameter(),
            property: text.to_owned(),
        },
        Pages::PageNumber {
            parameter: parameter(),
            first: 0,
        },
        offset(0),
        offset(1),
        Pages::LinkHeader,
        Pages::NextUrl(text.to_owned()),
        Pages::OnePage,
    ];
    let all = pages.into_iter().map(|pages| Paging {
        size: Some(Size {
            parameter: parameter(),
            length: 50,
        }),
        more: text.to_owned(),
        total: text.to_owned(),
        most: Some(1000),
        ..Paging::of(pages)
    });
    all.collect()
}
