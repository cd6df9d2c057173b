//! Tables of text for operators.

use std::fmt::Write as _;

/// Returns rows as lines, with their columns aligned.
pub fn table<const COLUMNS: usize>(rows: &[[String; COLUMNS]]) -> String {
    let widths: [usize; COLUMNS] =
        std::array::from_fn(|column| rows.iter().map(|row| row[column].len()).max().unwrap_or(0));
    let line = |row: &[String; COLUMNS]| {
        let mut line = String::new();
        // Writing to a string cannot fail.
        row.iter().zip(widths).for_each(|(cell, width)| _ = write!(line, "{cell:width$}  "));
        line.trim_end().to_owned()
    };
    rows.iter().map(line).collect::<Vec<_>>().join("\n")
}
