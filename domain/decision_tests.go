package domain

// A RuleInput is everything that one rule had when it took part in a decision.
type RuleInput struct {
	Item     Item
	Outcome  RuleOutcome
	Config   []byte
	Reads    []byte        // see [Judgement]
	Outcomes []RuleOutcome // of the rules that ran before it
	// Failed is the version that failed first, if Outcome is that of a fallback and the rule's history still has it.
	Failed *Candidate
}

// A DecisionTest is a golden test that reproduces one rule's part in a decision. It contains a member's text.
type DecisionTest struct {
	// Test has no expected verdict, so it fails only if the rule does.
	Test GoldenTest `json:"test"`
	// Outcome is the recorded outcome. After a fallback, it is the failure that caused the fallback.
	Outcome RuleOutcome `json:"outcome"`
	// Reproduced reports whether that version has the same verdict or failure in the test.
	Reproduced bool `json:"reproduced"`
	// Replaced and Kept name the identifiers that the test no longer has, and those that it still has.
	Replaced []string `json:"replaced,omitempty"`
	Kept     []string `json:"kept,omitempty"`
}
