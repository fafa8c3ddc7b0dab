//! Places the nodes of a directed graph in columns, each to the right of the nodes that it refers to.
//!
//! ```text
//! site ◀── rack ◀── device
//!   ▲                 │
//!   └────── lane ─────┘
//! ```
//!
//! An edge that passes a column takes a *lane* there, so it crosses no node. All edges of one left node share their lanes.

use std::collections::{BTreeMap, BTreeSet};
use tfsdk_conventions::collections::OrderBy;

/// The heights that a node and a lane take, with the space around them.
pub const NODE_PITCH: usize = 38;
const LANE_PITCH: usize = 10;
/// How often the columns are sorted by the heights of their neighbours, which removes most crossings.
const PASSES: usize = 4;

/// The nodes that each node refers to. No node refers to itself.
pub type Graph<'a> = BTreeMap<&'a str, BTreeSet<&'a str>>;

/// A node in its own column, or its lane in a later one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Slot<'a> {
    pub column: usize,
    pub node: &'a str,
}

pub struct Layout<'a> {
    column_of: BTreeMap<&'a str, usize>,
    columns: Vec<Vec<Slot<'a>>>,
    centres: BTreeMap<Slot<'a>, usize>,
    pub height: usize,
}

/// The connected parts of `graph`, the largest first. Each has all of its nodes as keys.
pub fn components<'a>(graph: &Graph<'a>) -> Vec<Graph<'a>> {
    let mut neighbours = Graph::new();
    for (from, to) in edges(graph) {
        neighbours.entry(from).or_default().insert(to);
        neighbours.entry(to).or_default().insert(from);
    }
    let mut components = Vec::new();
    while let Some(&first) = neighbours.keys().next() {
        let (mut component, mut waiting) = (Graph::new(), vec![first]);
        while let Some(node) = waiting.pop() {
            if let Some(near) = neighbours.remove(node) {
                component.insert(node, graph.get(node).cloned().unwrap_or_default());
                waiting.extend(near);
            }
        }
        components.push(component);
    }
    components.order_by_key(|component| std::cmp::Reverse(component.len()));
    components
}

pub fn edges<'a>(graph: &Graph<'a>) -> Vec<(&'a str, &'a str)> {
    let mut edges = Vec::new();
    for (&from, targets) in graph {
        edges.extend(targets.iter().map(|&to| (from, to)));
    }
    edges
}

impl<'a> Layout<'a> {
    pub fn new(component: &Graph<'a>) -> Self {
        let mut layout = Self {
            column_of: BTreeMap::new(),
            columns: Vec::new(),
            centres: BTreeMap::new(),
            height: 0,
        };
        for &node in component.keys() {
            layout.assign_column(component, node, &mut BTreeSet::new());
        }
        let neighbours = layout.neighbours(component);
        for &slot in neighbours.keys() {
            layout.columns.resize(slot.column + 1, Vec::new());
            layout.columns[slot.column].push(slot);
        }
        let heights = (0..layout.columns.len()).map(|column| layout.height_of(column));
        layout.height = heights.max().unwrap_or_default();
        for column in 0..layout.columns.len() {
            layout.stack(column);
        }
        for _ in 0..PASSES {
            layout.untangle(&neighbours);
        }
        layout
    }

    /// An edge to a node on `path` closes a cycle, and does not count.
    fn assign_column(
        &mut self,
        graph: &Graph<'a>,
        node: &'a str,
        path: &mut BTreeSet<&'a str>,
    ) -> usize {
        if let Some(&column) = self.column_of.get(node) {
            return column;
        }
        path.insert(node);
        let mut column = 0;
        for &target in &graph[node] {
            if !path.contains(target) {
                column = column.max(self.assign_column(graph, target, path) + 1);
            }
        }
        path.remove(node);
        self.column_of.insert(node, column);
        column
    }

    fn neighbours(&self, graph: &Graph<'a>) -> BTreeMap<Slot<'a>, BTreeSet<Slot<'a>>> {
        let mut neighbours = BTreeMap::<Slot<'a>, BTreeSet<Slot<'a>>>::new();
        for (from, to) in edges(graph) {
            for pair in self.route(from, to).windows(2) {
                neighbours.entry(pair[0]).or_default().insert(pair[1]);
                neighbours.entry(pair[1]).or_default().insert(pair[0]);
            }
        }
        neighbours
    }

    fn untangle(&mut self, neighbours: &BTreeMap<Slot<'a>, BTreeSet<Slot<'a>>>) {
        for column in 0..self.columns.len() {
            let centres = &self.centres;
            self.columns[column].sort_by_cached_key(|slot| {
                let near = &neighbours[slot];
                near.iter().map(|other| centres[other]).sum::<usize>() / near.len()
            });
            self.stack(column);
        }
    }

    fn pitch(&self, slot: Slot<'a>) -> usize {
        if slot == self.slot(slot.node) {
            NODE_PITCH
        } else {
            LANE_PITCH
        }
    }

    fn height_of(&self, column: usize) -> usize {
        let slots = self.columns[column].iter();
        slots.map(|&slot| self.pitch(slot)).sum()
    }

    /// Spreads the slots of a column over the whole height, in their order.
    fn stack(&mut self, column: usize) {
        let space = (self.height - self.height_of(column)) / (self.columns[column].len() + 1);
        let mut top = space;
        for slot in self.columns[column].clone() {
            let pitch = self.pitch(slot);
            self.centres.insert(slot, top + pitch / 2);
            top += pitch + space;
        }
    }

    pub fn slot(&self, node: &'a str) -> Slot<'a> {
        let column = self.column_of[node];
        Slot { column, node }
    }

    pub fn centre(&self, slot: Slot<'a>) -> usize {
        self.centres[&slot]
    }

    pub fn column_count(&self) -> usize {
        self.columns.len()
    }

    /// The slots of an edge from left to right, with both of its nodes.
    pub fn route(&self, from: &'a str, to: &'a str) -> Vec<Slot<'a>> {
        let (from, to) = (self.slot(from), self.slot(to));
        let (left, right) = (from.min(to), from.max(to));
        let lanes = (left.column..right.column).map(|column| Slot { column, ..left });
        lanes.chain([right]).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    const NAMES: [&str; 9] = ["a", "b", "c", "d", "e", "f", "g", "h", "i"];

    #[test]
    fn a_node_is_to_the_right_of_its_targets() {
        let graph = Graph::from([
            ("device", BTreeSet::from(["rack", "site"])),
            ("rack", BTreeSet::from(["site"])),
            ("token", BTreeSet::from(["user"])),
        ]);
        let parts = components(&graph);
        assert_eq!(parts.len(), 2);
        let layout = Layout::new(&parts[0]);
        let columns = ["site", "rack", "device"].map(|node| layout.slot(node).column);
        assert_eq!(columns, [0, 1, 2]);
    }

    proptest! {
        #[test]
        fn nothing_overlaps_and_no_edge_skips_a_column(pairs in prop::collection::vec((0..9_usize, 0..9_usize), 0..30)) {
            let mut graph = Graph::new();
            for (from, to) in pairs.into_iter().filter(|(from, to)| from != to) {
                graph.entry(NAMES[from]).or_default().insert(NAMES[to]);
            }
            let mut edge_count = 0;
            for component in components(&graph) {
                let layout = Layout::new(&component);
                for (from, to) in edges(&component) {
                    let route = layout.route(from, to);
                    prop_assert!(route.len() >= 2);
                    prop_assert!(route.windows(2).all(|pair| pair[0].column + 1 == pair[1].column));
                    edge_count += 1;
                }
                for column in &layout.columns {
                    let mut bottom = 0;
                    for &slot in column {
                        let half = layout.pitch(slot) / 2;
                        prop_assert!(layout.centre(slot) >= bottom + half);
                        bottom = layout.centre(slot) + half;
                    }
                    prop_assert!(bottom <= layout.height);
                }
            }
            prop_assert_eq!(edge_count, edges(&graph).len());
        }
    }
}
