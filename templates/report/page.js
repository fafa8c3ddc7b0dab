// The page is complete without this script, which adds filtering, sorting and a few keys.
"use strict";

const table = document.getElementById("types");
const rows = [...table.tBodies[0].rows];
const controls = document.querySelector("search");
const [search, filter, count] = controls.children;

function applyFilters() {
  const words = search.value.toLowerCase().split(/\s+/);
  for (const row of rows) {
    const text = row.textContent.toLowerCase();
    const isSelected = !filter.value || row.dataset.filters.split(" ").includes(filter.value);
    row.hidden = !(isSelected && words.every(word => text.includes(word)));
  }
  count.value = `${rows.filter(row => !row.hidden).length} of ${rows.length}`;
}

// The first press puts names in alphabetical order, and any other column's worst cells first.
function sortBy(heading) {
  const column = heading.cellIndex;
  const first = column === 0 ? "ascending" : "descending";
  const second = column === 0 ? "descending" : "ascending";
  const order = heading.ariaSort === first ? second : first;
  for (const other of heading.parentElement.cells) other.ariaSort = other === heading ? order : null;
  const collator = new Intl.Collator("en", { numeric: true });
  const key = row => `${row.cells[column].dataset.rank ?? ""} ${row.cells[column].textContent}`;
  const sign = order === "ascending" ? 1 : -1;
  table.tBodies[0].append(...rows.toSorted((left, right) => sign * collator.compare(key(left), key(right))));
}

function button(text, onclick) {
  return Object.assign(document.createElement("button"), { type: "button", textContent: text, onclick });
}

function addCopyButtons(sheet) {
  for (const command of sheet.querySelectorAll(".command:not(:has(button))")) {
    const text = command.textContent;
    const copy = button("Copy", async () => {
      await navigator.clipboard.writeText(text);
      copy.textContent = "Copied";
    });
    command.append(copy);
  }
}

// Fades all but the references of one resource, or nothing for `null`.
function highlight(graph, node) {
  const id = link => link.getAttribute("href").slice(1);
  const near = new Set(node ? [id(node)] : []);
  for (const edge of graph.querySelectorAll(".edge")) {
    const ends = [edge.dataset.from, edge.dataset.to];
    if (edge.classList.toggle("near", node !== null && ends.includes(id(node)))) ends.forEach(end => near.add(end));
  }
  for (const link of graph.querySelectorAll("a")) link.classList.toggle("near", near.has(id(link)));
  graph.classList.toggle("focused", node !== null);
}

const shownSheet = () => document.querySelector("article:target");

// Opens the next or the previous type of the table, as that is filtered and sorted.
function step(offset) {
  const links = [...table.querySelectorAll("tbody tr:not([hidden]) a")];
  const next = links[links.findIndex(link => link.hash === location.hash) + offset];
  if (next) location.hash = next.hash;
}

const KEYS = {
  "/": () => {
    location.hash = "summary";
    search.focus();
  },
  j: () => step(1),
  k: () => step(-1),
  Escape: () => (location.hash = "summary"),
};

let previous = null;
function onNavigation() {
  const sheet = shownSheet();
  if (sheet) addCopyButtons(sheet);
  // Back in the summary, the keyboard continues at the row that was opened.
  const isSummary = ["", "#summary"].includes(location.hash);
  if (isSummary && previous && document.activeElement !== search) {
    table.querySelector(`a[href="#${CSS.escape(previous.id)}"]`)?.focus();
  }
  previous = sheet;
}

for (const heading of table.tHead.rows[0].cells) {
  heading.replaceChildren(button(heading.textContent, () => sortBy(heading)));
}
for (const graph of document.querySelectorAll(".graph")) {
  for (const type of ["pointerover", "focusin"]) graph.addEventListener(type, event => highlight(graph, event.target.closest("a")));
  for (const type of ["pointerleave", "focusout"]) graph.addEventListener(type, () => highlight(graph, null));
}
addEventListener("keydown", event => {
  const hasModifier = event.ctrlKey || event.metaKey || event.altKey;
  if (hasModifier || event.target.matches("input, select") || !Object.hasOwn(KEYS, event.key)) return;
  event.preventDefault();
  KEYS[event.key]();
});
addEventListener("hashchange", onNavigation);
addEventListener("pageshow", onNavigation);
controls.addEventListener("input", applyFilters);
controls.hidden = false;
document.querySelector("footer").append(" Keys: / filters, j and k open the next and the previous type, Esc returns.");
applyFilters();
