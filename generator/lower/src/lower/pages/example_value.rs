//! Follows a property path through a document's example. Released models have its results.
//! `generator/tests/it/walkers.rs` compares it with the other walkers.

use gen_model::source::Tree;
use tfsdk_conventions::property_path::EACH;

/// The value at a property path, in which `*` stands for each element.
pub fn at(tree: &Tree, steps: &[String]) -> Option<Tree> {
    match steps.split_first() {
        None => Some(tree.clone()).filter(|one| *one != Tree::Null),
        Some((step, rest)) if step == EACH => {
            let elements = tree.elements().iter().map(|one| at(one, rest));
            elements.collect::<Option<_>>().map(Tree::Array)
        }
        Some((step, rest)) => at(tree.get(step)?, rest),
    }
}
