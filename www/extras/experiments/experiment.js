// The types that describe an experiment as data. The page derives the runs, chart, table, findings and link from it.

/** The user's settings, by the keys of the controls. @typedef {Record<string, number | string>} Settings */

/**
 * A setting that the user can change: a number within limits, or one of several choices.
 * @typedef {object} Control
 * @property {string} key its name in links
 * @property {string} label
 * @property {number | string} initial
 * @property {string} [unit]
 * @property {number} [least]
 * @property {number} [most]
 * @property {number} [step] the number must be a multiple of this; the default is 1
 * @property {[value: string, label: string][]} [choices]
 * @property {(settings: Settings) => boolean} [matters] whether the control has an effect with these settings; if not,
 *   the page hides it
 * @property {(value: string, settings: Settings) => boolean} [fits] whether a choice is compatible with the other
 *   settings; if not, the page hides it
 */

/**
 * A line of the chart, or a row of a matrix.
 * @typedef {object} Series
 * @property {string} key
 * @property {string} name
 * @property {string} protocol the protocol that it simulates
 */

/**
 * The measurements of one run, by the keys of the measures; null for a missing value.
 * @typedef {Record<string, number | null>} Figures
 */

/**
 * A quantity that the chart can show.
 * @typedef {object} Measure
 * @property {string} key
 * @property {string} label
 * @property {string} [unit]
 * @property {string} [missing] explains why a run may have no value for this measure
 * @property {boolean} [log] whether the axis is logarithmic
 * @property {boolean} [matrix] whether the chart is a matrix of verdicts instead of lines
 * @property {"median" | "mean" | "sum" | "maximum"} [of] how to combine the runs with different seeds; the default is
 *   the median
 * @property {boolean} [needsAll] whether a point needs a value from every run, because leaving out some would bias it
 * @property {boolean} [higherIsBetter] a mean or a sum links to its worst run; by default that is the run with the
 *   highest value
 */

/** The x axis of a chart. @typedef {{ label: string, unit?: string, log?: boolean }} Axis */

/**
 * A theoretical curve, drawn beside the measured points.
 * @typedef {object} Form
 * @property {string} series the key of the series that it predicts
 * @property {string} label the formula
 * @property {(x: number) => number} at
 */

/**
 * The content of a matrix cell: a mark, a label and a rating. The tone `open` means that some runs are unfinished.
 * @typedef {{ mark: string, words: string, tone: "good" | "warn" | "bad" | "open" }} Verdict
 */

/**
 * The results that a finding can read. Each query throws `Unmeasured` if a run that it needs is unfinished or has
 * failed.
 * @typedef {object} Measured
 * @property {(series: string, x: number, measure: string) => number} value
 * @property {(series: string, x: number, measure: string) => [low: number, high: number]} spread the lowest and the highest value of the runs
 * @property {(series: string, x: number) => Verdict} verdict
 * @property {(series: string) => number[]} xs the x values at which the series has runs
 * @property {(series: string, measure: string) => [first: number, last: number]} range the first and the last x that
 *   have a value
 */

/**
 * @typedef {object} Experiment
 * @property {string} id its name in links
 * @property {string} question
 * @property {string} teaser one short sentence for the list of questions
 * @property {string} about describes the method
 * @property {Control[]} controls
 * @property {(settings: Settings) => Axis} x
 * @property {Measure[]} measures the first is the default
 * @property {Record<string, string>} [columns] names for CSV columns, by the keys of figures. The default is the
 *   measure's label, or else the key
 * @property {number} seeds the number of runs for each point, each with another seed
 * @property {(settings: Settings) => Series[]} series
 * @property {(settings: Settings, series: string) => number[]} xs in ascending order
 * @property {(settings: Settings, series: string, x: number, seed: number) => Scenario} scenario `scenarioOf` adds
 *   the version and the seed
 * @property {(run: Simulation, settings: Settings, series: string) => Figures} figures measures a finished run
 * @property {(settings: Settings, measure: string) => Form[]} [forms]
 * @property {(figures: Figures, settings: Settings, series: string, x: number) => Verdict} [verdict] rates a matrix
 *   cell from the sums of its runs. A cell may be good only if the protocol guarantees the result
 * @property {string} [marks] the legend for the marks of a matrix
 * @property {(measured: Measured, settings: Settings, measure: string) => string} answer answers the question in one
 *   sentence, from the results; `measure` is the key of the measure that the chart shows
 * @property {(settings: Settings) => [series: string, x: number]} featured the point whose run the page offers first
 * @property {((measured: Measured, settings: Settings) => string)[]} findings each returns a sentence about the
 *   results, or "" if it does not apply
 * @property {string[]} practice practical advice
 * @property {{ label: string, href: string }[]} [further] links to scenarios that add to the chart
 */

/** One run of an experiment. @typedef {{ series: string, x: number, seed: number }} Spot */

export {};
