//! Line charts as SVG, for the results of benchmarks.

use std::path::Path;

use anyhow::{Context, Result};

/// Width of a chart. All lengths are in pixels.
const WIDTH: f64 = 720.0;
/// Room for the title above the panels, and for the title of the horizontal axis below them.
const HEAD: f64 = 40.0;
const FOOT: f64 = 26.0;
/// Horizontal limits of a panel's plot.
const LEFT: f64 = 76.0;
const RIGHT: f64 = WIDTH - 28.0;
/// Heights of a panel's parts: its legend, its plot, and the numbers of the horizontal axis.
const LEGEND_HEIGHT: f64 = 28.0;
const PLOT_HEIGHT: f64 = 190.0;
const PANEL_HEIGHT: f64 = LEGEND_HEIGHT + PLOT_HEIGHT + 30.0;
/// Estimated width of a letter in a legend.
const LETTER_WIDTH: f64 = 7.0;
/// Greatest number of steps on an axis.
const STEPS_MAX: f64 = 6.0;
/// Greatest number of points of a series that are marked with dots.
const DOTS_MAX: usize = 30;
/// Colours of the series, which people with colour blindness can tell apart.
const COLOURS: [&str; 5] = ["#0072b2", "#d55e00", "#009e73", "#cc79a7", "#555555"];

/// Panels, one above the other, with a common horizontal axis. All axes begin at 0.
#[derive(Clone, Debug)]
pub struct Chart {
    pub title: String,
    pub x_title: String,
    pub panels: Vec<Panel>,
}

/// Lines with a common vertical axis.
#[derive(Clone, Debug)]
pub struct Panel {
    pub y_title: String,
    pub series: Vec<Series>,
}

/// One line. Points with a coordinate that is negative or not finite are left out.
#[derive(Clone, Debug)]
pub struct Series {
    pub name: String,
    pub points: Vec<(f64, f64)>,
}

impl Chart {
    /// Returns the chart as an SVG document. Its background is white, so that it is readable on a dark page.
    #[must_use]
    pub fn to_svg(&self) -> String {
        let height = HEAD + PANEL_HEIGHT * self.panels.len() as f64 + FOOT;
        let x_axis = Axis::covering(self.panels.iter().flat_map(Panel::points).map(|(x, _)| x));
        let mut lines = vec![
            format!(r#"<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 {WIDTH} {height}" role="img""#),
            format!(r##"  width="{WIDTH}" font-family="sans-serif" font-size="12" fill="#222">"##),
            format!("<title>{}</title>", escape(&self.title)),
            format!(r#"<rect width="{WIDTH}" height="{height}" fill="white"/>"#),
            text(LEFT, 26.0, r#"font-size="16" font-weight="bold""#, &self.title),
        ];
        for (number, panel) in self.panels.iter().enumerate() {
            let plot = Plot {
                top: HEAD + PANEL_HEIGHT * number as f64 + LEGEND_HEIGHT,
                x_axis,
                y_axis: Axis::covering(panel.points().map(|(_, y)| y)),
            };
            plot.draw_axes(&panel.y_title, &mut lines);
            plot.draw_series(&panel.series, &mut lines);
        }
        lines.push(text((LEFT + RIGHT) / 2.0, height - 14.0, r#"text-anchor="middle""#, &self.x_title));
        lines.push("</svg>\n".to_owned());
        lines.join("\n")
    }

    pub(crate) fn write(&self, path: &Path) -> Result<()> {
        std::fs::write(path, self.to_svg()).with_context(|| format!("cannot write {}", path.display()))
    }
}

impl Panel {
    fn points(&self) -> impl Iterator<Item = (f64, f64)> {
        self.series.iter().flat_map(Series::valid_points)
    }
}

impl Series {
    #[must_use]
    pub fn new(name: &str, points: Vec<(f64, f64)>) -> Self {
        Self { name: name.to_owned(), points }
    }

    fn valid_points(&self) -> impl Iterator<Item = (f64, f64)> {
        let is_valid = |value: f64| value.is_finite() && value >= 0.0;
        self.points.iter().copied().filter(move |(x, y)| is_valid(*x) && is_valid(*y))
    }
}

/// An axis from 0 in steps of 1, 2 or 5 times a power of ten.
#[derive(Clone, Copy, Debug, PartialEq)]
struct Axis {
    step: f64,
    steps: u32,
}

impl Axis {
    fn covering(values: impl Iterator<Item = f64>) -> Self {
        let greatest = values.fold(0.0, f64::max);
        let greatest = if greatest > 0.0 { greatest } else { 1.0 };
        let least_step = greatest / STEPS_MAX;
        let power = 10_f64.powf(least_step.log10().floor());
        let factor = [1.0, 2.0, 5.0].into_iter().find(|factor| factor * power >= least_step);
        let step = factor.unwrap_or(10.0) * power;
        Self { step, steps: (greatest / step).ceil() as u32 }
    }

    /// Returns the place of `value` on the axis, from 0 to 1.
    fn share(self, value: f64) -> f64 {
        value / (self.step * f64::from(self.steps))
    }

    /// Returns the value and the label of each step.
    fn ticks(self) -> impl Iterator<Item = (f64, String)> {
        let decimals = (-self.step.log10().floor()).max(0.0) as usize;
        (0..=self.steps).map(move |number| {
            let value = self.step * f64::from(number);
            (value, format!("{value:.decimals$}"))
        })
    }
}

/// Place and scale of a panel's plot.
struct Plot {
    top: f64,
    x_axis: Axis,
    y_axis: Axis,
}

impl Plot {
    fn x(&self, value: f64) -> f64 {
        LEFT + (RIGHT - LEFT) * self.x_axis.share(value)
    }

    fn y(&self, value: f64) -> f64 {
        self.top + PLOT_HEIGHT * (1.0 - self.y_axis.share(value))
    }

    fn draw_axes(&self, y_title: &str, lines: &mut Vec<String>) {
        for (value, label) in self.y_axis.ticks() {
            let y = self.y(value);
            lines.push(format!(r##"<path d="M{LEFT} {y:.1}H{RIGHT}" stroke="#ddd"/>"##));
            lines.push(text(LEFT - 8.0, y + 4.0, r#"text-anchor="end""#, &label));
        }
        for (value, label) in self.x_axis.ticks() {
            lines.push(text(self.x(value), self.y(0.0) + 18.0, r#"text-anchor="middle""#, &label));
        }
        let middle = self.top + PLOT_HEIGHT / 2.0;
        lines.push(text(-middle, 18.0, r#"text-anchor="middle" transform="rotate(-90)""#, y_title));
    }

    /// Draws each series, and its name in the legend.
    fn draw_series(&self, all: &[Series], lines: &mut Vec<String>) {
        let mut legend_x = LEFT;
        let legend_y = self.top - 14.0;
        for (series, colour) in all.iter().zip(COLOURS.iter().cycle()) {
            let stroke = format!(r#"fill="none" stroke="{colour}" stroke-width="2""#);
            lines.push(format!(r#"<path d="M{legend_x} {legend_y}h18" {stroke}/>"#));
            lines.push(text(legend_x + 24.0, legend_y + 4.0, r#"text-anchor="start""#, &series.name));
            legend_x += 44.0 + LETTER_WIDTH * series.name.chars().count() as f64;

            let places: Vec<_> = series.valid_points().map(|(x, y)| (self.x(x), self.y(y))).collect();
            let points: Vec<_> = places.iter().map(|(x, y)| format!("{x:.1},{y:.1}")).collect();
            lines.push(format!(r#"<polyline points="{}" {stroke}/>"#, points.join(" ")));
            if places.len() <= DOTS_MAX {
                for (x, y) in places {
                    lines.push(format!(r#"<circle cx="{x:.1}" cy="{y:.1}" r="3" fill="{colour}"/>"#));
                }
            }
        }
    }
}

fn text(x: f64, y: f64, attributes: &str, words: &str) -> String {
    format!(r#"<text x="{x:.1}" y="{y:.1}" {attributes}>{}</text>"#, escape(words))
}

fn escape(words: &str) -> String {
    words.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn labels(greatest: f64) -> String {
        let labels: Vec<_> = Axis::covering([greatest].into_iter()).ticks().map(|(_, label)| label).collect();
        labels.join(" ")
    }

    #[test]
    fn axis_covers_the_greatest_value_in_round_steps() {
        assert_eq!(labels(5.0), "0 1 2 3 4 5");
        assert_eq!(labels(74_752.0), "0 20000 40000 60000 80000");
        assert_eq!(labels(0.13), "0.00 0.05 0.10 0.15");
        assert_eq!(labels(0.0), labels(1.0));
    }

    #[test]
    fn chart_places_valid_points_and_escapes_words() {
        let points = vec![(0.0, 0.0), (2.0, f64::NAN), (5.0, 5.0)];
        let series = vec![Series::new("a < b", points), Series::new("empty", Vec::new())];
        let panels = vec![Panel { y_title: "y".to_owned(), series }];
        let svg = Chart { title: "R&D".to_owned(), x_title: "x".to_owned(), panels }.to_svg();
        assert!(svg.contains(r#"<polyline points="76.0,258.0 692.0,68.0""#), "{svg}");
        assert!(svg.contains(">a &lt; b<") && svg.contains(">R&amp;D<") && !svg.contains("NaN"), "{svg}");
    }
}
