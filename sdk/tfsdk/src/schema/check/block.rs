//! Checks the attributes and nested blocks of a block's schema, and each nested block's `min_items` and `max_items`.

use super::{Enclosing, Report, attribute, join, name, planning};
use crate::schema::members::Members;
use crate::schema::{Block, BlockNestingMode, NestedBlock};

pub(super) fn check_contents(
    report: &mut Report<'_>,
    parent: &str,
    block: &Block,
    enclosing: Enclosing,
) {
    planning::check(report, parent, Members::Block(block));
    for (name, member) in &block.attributes {
        let path = join(parent, name);
        name::check_syntax(report, &path, name);
        attribute::check(report, &path, member, enclosing);
    }
    for (name, nested) in &block.blocks {
        let path = join(parent, name);
        name::check_syntax(report, &path, name);
        if block.attributes.contains_key(name) {
            report.fault(&path, "there is both an attribute and a block of this name");
        }
        check_limits(report, &path, nested);
        let inside = Enclosing {
            in_set: enclosing.in_set || nested.nesting == BlockNestingMode::Set,
            ..enclosing
        };
        check_contents(report, &path, &nested.block, inside);
    }
}

fn check_limits(report: &mut Report<'_>, path: &str, nested: &NestedBlock) {
    let (least, most) = (nested.min_items, nested.max_items);
    match nested.nesting {
        BlockNestingMode::Single if least != most || least > 1 => report.fault(
            path,
            "a single block needs limits of 0 and 0 (optional) or 1 and 1 (required)",
        ),
        BlockNestingMode::Group | BlockNestingMode::Map if least != 0 || most != 0 => {
            report.fault(path, "a block with this nesting mode takes no limits");
        }
        BlockNestingMode::List | BlockNestingMode::Set if most != 0 && least > most => {
            report.fault(path, "`min_items` is greater than `max_items`");
        }
        _ => {}
    }
}
