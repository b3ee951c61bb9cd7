// Package tuning chooses hold thresholds that fit a review budget.
//
// A history is split into an earlier and a later period. The queue that a choice of thresholds produces is counted
// exactly, because every item has scores. Violations are estimated, because only some items have a human judgment: see
// weigh. The earlier period gives each score a probability of being a violation, and the proposal is the choice that
// holds the most expected violations within the budget. All reported figures come from the later period.
package tuning
