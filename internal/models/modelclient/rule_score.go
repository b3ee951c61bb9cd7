package modelclient

import "math"

// The toxicity rule's n-gram models know slang and spellings that the local model lacks, and the local model knows
// context, so their errors differ. These constants were chosen on the n-gram models' validation sources.
const (
	neutralRuleScore = 0.5 // leaves the local model's scores as they are
	ruleScoreWeight  = 4   // logits per unit of the rule's score
)

// ruleShift returns the logits that a [Text.RuleScore] adds to the local model's.
func ruleShift(ruleScore float64) float64 {
	if ruleScore == 0 {
		return 0
	}
	return ruleScoreWeight * (ruleScore - neutralRuleScore)
}

// shifted applies a shift to the labels that n-grams are evidence for. Threats, hate and spam need no offensive word.
func shifted(label string, score, shift float64) float64 {
	if shift == 0 || (label != "toxicity" && label != "insult") {
		return score
	}

	weighted := score * math.Exp(shift)
	return weighted / (weighted + (1 - score))
}
