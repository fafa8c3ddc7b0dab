//! Draws which resources refer to which, as one picture for each connected group.

use super::Tone;
use super::layout::{self, Graph, Layout, NODE_PITCH, Slot};
use super::subject::Subject;
use crate::cli::report::count;
use crate::model::Provider;
use crate::render::report::{Html, View};
use serde::Serialize;
use std::collections::BTreeMap;
use tfsdk_conventions::collections::{IntoMap, OrderBy};

const NODE_HEIGHT: usize = NODE_PITCH - 10;
const COLUMN_GAP: usize = 64;

#[derive(Serialize)]
pub struct ReferencesView {
    counts: Html,
    graphs: Vec<Picture>,
}

impl View for ReferencesView {
    const TEMPLATE: &'static str = "references";
}

#[derive(Serialize)]
struct Picture {
    width: usize,
    height: usize,
    edges: Vec<Edge>,
    nodes: Vec<Node>,
}

#[derive(Serialize)]
struct Edge {
    from: Html,
    to: Html,
    style: &'static str,
    path: Html,
}

#[derive(Serialize)]
struct Node {
    id: Html,
    name: Html,
    description: Html,
    tone: Tone,
    x: usize,
    y: usize,
    width: usize,
    height: usize,
}

/// One connected group, with the left edge and the width of each column.
struct Drawing<'a> {
    resources: &'a BTreeMap<&'a str, &'a Subject<'a>>,
    graph: &'a Graph<'a>,
    layout: Layout<'a>,
    lefts: Vec<usize>,
    widths: Vec<usize>,
}

pub fn view(model: &Provider, subjects: &[Subject<'_>]) -> ReferencesView {
    let resources: BTreeMap<&str, &Subject<'_>> = subjects
        .iter()
        .filter(|subject| subject.status.is_resource())
        .map(|subject| (subject.status.address.as_str(), subject))
        .into_map();
    let mut graph = Graph::new();
    for &address in resources.keys() {
        let references = model.references_of(address);
        let targets = references.map(|(_, reference)| reference.resource.as_str());
        let others = targets.filter(|target| *target != address && resources.contains_key(target));
        graph.insert(address, others.collect());
    }
    let components = layout::components(&graph);
    let connected: usize = components.iter().map(Graph::len).sum();
    let counts = format!(
        "{connected} of {} refer to another, or are referred to.",
        count(resources.len(), "resource")
    );
    let pictures = components
        .iter()
        .map(|component| Drawing::new(&resources, component).picture());
    ReferencesView {
        counts: Html::text(&counts),
        graphs: pictures.collect(),
    }
}

/// For the page's monospaced font of 12 pixels.
fn node_width(name: &str) -> usize {
    name.len() * 29 / 4 + 20
}

impl<'a> Drawing<'a> {
    fn new(resources: &'a BTreeMap<&'a str, &'a Subject<'a>>, graph: &'a Graph<'a>) -> Self {
        let layout = Layout::new(graph);
        let mut widths = vec![0; layout.column_count()];
        for &address in graph.keys() {
            let column = layout.slot(address).column;
            widths[column] = node_width(&resources[address].status.name).max(widths[column]);
        }
        let mut lefts = vec![0];
        for (column, width) in widths.iter().enumerate() {
            lefts.push(lefts[column] + width + COLUMN_GAP);
        }
        Self {
            resources,
            graph,
            layout,
            lefts,
            widths,
        }
    }

    fn picture(&self) -> Picture {
        let mut addresses: Vec<&str> = self.graph.keys().copied().collect();
        // The keyboard then goes through the picture as a reader does.
        addresses.order_by_key(|&address| {
            let slot = self.layout.slot(address);
            (slot.column, self.layout.centre(slot))
        });
        let edges = layout::edges(self.graph).into_iter();
        Picture {
            width: self.lefts[self.widths.len()] - COLUMN_GAP,
            height: self.layout.height,
            edges: edges.map(|(from, to)| self.edge(from, to)).collect(),
            nodes: addresses
                .into_iter()
                .map(|address| self.node(address))
                .collect(),
        }
    }

    fn name(&self, address: &str) -> &str {
        &self.resources[address].status.name
    }

    fn node(&self, address: &'a str) -> Node {
        let (slot, name) = (self.layout.slot(address), self.name(address));
        let targets = self.graph[address].iter();
        let targets: Vec<&str> = targets.map(|target| self.name(target)).collect();
        let description = if targets.is_empty() {
            format!("{name} refers to no other resource")
        } else {
            format!("{name} refers to {}", targets.join(", "))
        };
        Node {
            id: Html::text(address),
            name: Html::text(name),
            description: Html::text(&description),
            tone: self.resources[address].tone(),
            x: self.lefts[slot.column],
            y: self.layout.centre(slot) - NODE_HEIGHT / 2,
            width: self.widths[slot.column],
            height: NODE_HEIGHT,
        }
    }

    fn edge(&self, from: &'a str, to: &'a str) -> Edge {
        let route = self.layout.route(from, to);
        let curves: Vec<String> = route
            .windows(2)
            .map(|pair| self.curve(pair[0], pair[1]))
            .collect();
        let target = self.layout.slot(to);
        let (left, y) = (self.lefts[target.column], self.layout.centre(target));
        let (style, arrow) = if route[0] == target {
            let right = left + self.widths[target.column];
            ("forward", format!("M{right} {y}m6-4l-6 4 6 4"))
        } else {
            ("cycle", format!("M{left} {y}m-6-4l6 4-6 4"))
        };
        Edge {
            from: Html::text(from),
            to: Html::text(to),
            style,
            path: Html::text(&format!("M{}{arrow}", curves.join("L"))),
        }
    }

    /// The start of a curve across the gap between two columns, and the curve.
    fn curve(&self, left: Slot<'a>, right: Slot<'a>) -> String {
        let end = self.lefts[right.column];
        let (start, middle) = (end - COLUMN_GAP, end - COLUMN_GAP / 2);
        let (first, last) = (self.layout.centre(left), self.layout.centre(right));
        format!("{start} {first}C{middle} {first} {middle} {last} {end} {last}")
    }
}
