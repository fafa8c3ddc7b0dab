//! Aligns cells in columns, for a terminal.

/// A longer cell does not widen its column, so that one long name does not pad every row.
const WIDEST: usize = 40;
const GAP: &str = "  ";

/// A column without any text is left out.
#[derive(Debug, Default)]
pub struct Table {
    headings: Vec<String>,
    rows: Vec<Vec<String>>,
}

impl Table {
    pub fn new(headings: &[&str]) -> Self {
        Self {
            headings: headings.iter().map(ToString::to_string).collect(),
            rows: Vec::new(),
        }
    }

    pub fn push(&mut self, cells: Vec<String>) {
        self.rows.push(cells);
    }

    /// The headings, if it has any and a row, and then one line for each row.
    pub fn lines(&self) -> Vec<String> {
        let columns = self.rows.iter().map(Vec::len).max().unwrap_or(0);
        let widths: Vec<Option<usize>> = (0..columns).map(|column| self.width(column)).collect();
        let has_headings = !self.headings.is_empty() && !self.rows.is_empty();
        let headings = has_headings.then_some(&self.headings);
        let rows = headings.into_iter().chain(&self.rows);
        rows.map(|cells| line(cells, &widths)).collect()
    }

    /// `None` for a column without text.
    fn width(&self, column: usize) -> Option<usize> {
        let cells = self.rows.iter().filter_map(|cells| cells.get(column));
        if cells.clone().all(String::is_empty) {
            return None;
        }
        let cells = cells.chain(self.headings.get(column));
        let widths = cells.map(|cell| cell.chars().count());
        Some(widths.filter(|width| *width <= WIDEST).max().unwrap_or(0))
    }
}

fn line(cells: &[String], widths: &[Option<usize>]) -> String {
    let padded = cells.iter().zip(widths).filter_map(|(cell, width)| {
        let width = (*width)?;
        Some(format!("{cell:<width$}"))
    });
    let line = padded.collect::<Vec<_>>().join(GAP);
    line.trim_end().to_owned()
}

#[cfg(test)]
mod tests {
    use super::{Table, WIDEST};

    fn lines(rows: &[[&str; 3]]) -> Vec<String> {
        let mut table = Table::new(&["NAME", "TYPE", "NOTES"]);
        for row in rows {
            table.push(row.map(str::to_owned).to_vec());
        }
        table.lines()
    }

    #[test]
    fn a_column_without_text_is_left_out() {
        let rows = [["colour", "", "secret"], ["id", "", ""]];
        assert_eq!(lines(&rows), ["NAME    NOTES", "colour  secret", "id"]);
        assert!(lines(&[]).is_empty());
    }

    #[test]
    fn a_long_cell_does_not_widen_its_column() {
        let long = "x".repeat(WIDEST + 1);
        let lines = lines(&[[long.as_str(), "bool", ""], ["id", "string", ""]]);
        assert_eq!(lines[1], format!("{long}  bool"));
        assert_eq!(lines[2], "id    string");
    }
}
