//! Compares how two models send each credential. Users may have to write its value in another way.

use super::{ChangeLog, Rule, code};
use crate::model::{Authentication, KeyLocation, Provider};

pub(super) fn compare(old: &Provider, new: &Provider, log: &mut ChangeLog) {
    for scheme in &new.authentication {
        let mut earlier = old.authentication.iter();
        if let Some(before) = earlier.find(|other| other.name() == scheme.name())
            && format(before) != format(scheme)
        {
            let what = format!(
                "is now sent {}, instead of {}",
                format(scheme),
                format(before)
            );
            log.compatible(scheme.name(), Rule::Request, &what);
        }
    }
}

fn format(scheme: &Authentication) -> String {
    match scheme {
        Authentication::ApiKey {
            location,
            name,
            prefix,
            ..
        } => placed(*location, name, prefix),
        Authentication::Bearer { .. } => placed(KeyLocation::Header, "Authorization", "Bearer "),
        Authentication::Basic { .. } => "by HTTP authentication".to_owned(),
        Authentication::Granted(_) => "in exchange for a token".to_owned(),
    }
}

fn placed(location: KeyLocation, name: &str, prefix: &str) -> String {
    let place = match location {
        KeyLocation::Header => "header",
        KeyLocation::Query => "query parameter",
        KeyLocation::Form => "form field or query parameter",
        KeyLocation::Cookie => "cookie",
    };
    match prefix {
        "" => format!("without a prefix in the {place} {}", code(name)),
        _ => format!(
            "with the prefix {} in the {place} {}",
            code(prefix),
            code(name)
        ),
    }
}
