//! Describes how the provider had to depart from its planned requests, although nothing failed.

use super::ResourceReport;
use tfsdk_rest::observe::Adaptation;

/// One line for each adaptation, with its name for looking it up.
pub(super) fn lines(resource: &ResourceReport) -> Vec<String> {
    let mut lines = Vec::new();
    for adaptation in Adaptation::ALL {
        let Some(paths) = resource.adaptations.get(adaptation.name()) else {
            continue;
        };
        let mut line = format!(
            "adaptation: `{}`: {}",
            adaptation.name(),
            describe(*adaptation)
        );
        if !paths.is_empty() {
            let paths = Vec::from_iter(paths.iter().map(|path| format!("`{path}`")));
            line += &format!(" when it wrote {}", paths.join(", "));
        }
        lines.push(line);
    }
    lines
}

fn describe(adaptation: Adaptation) -> &'static str {
    use Adaptation as A;
    match adaptation {
        A::CompleteCreate => "the create ignored a value, so the provider sent an update too",
        A::ResendIgnored => "a partial update was ignored, so the provider sent all arguments",
        A::RestoreReset | A::RestoreEmpty | A::RepeatUnchanged | A::RepeatFollowUp => {
            "updates may reset the values that they omit, so the provider sent those again"
        }
        A::ClearRejected => {
            "the server refused to unset a value, so the provider tried another way"
        }
        A::ClearKept | A::NullKeys | A::NullMembers => {
            "the server kept an unset value, so the provider cleared it another way"
        }
        A::ObservedDefault => "the provider unset a value by sending the server's default",
        A::AddDemanded | A::ResendDerived => {
            "the server demanded an unchanged value, so the provider sent it too"
        }
        A::DropNamedProperty => {
            "an update was rejected, so the provider left out unconfigured properties"
        }
        A::NewVersion => "the object's version had changed, so the provider retried",
        _ => "the provider had to change or add a request",
    }
}
