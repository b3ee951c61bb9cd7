package domain

// ModelFormatLocal is the format of the model that runs inside the server. It has no URL.
const ModelFormatLocal = "local"

// LocalModelName is [ModelAnswer.Model] in the local model's answers.
const LocalModelName = "multilingual-1"

// ModelTriggerNewcomer is the [ModelAnswer.Trigger] of content whose author has few approved items.
const ModelTriggerNewcomer = "newcomer"

// ModelTriggerLearning is the [ModelAnswer.Trigger] of content whose embedding a learned model needed.
const ModelTriggerLearning = "learning"

// ModelNewcomerItems is the number of approved items from which an author is no newcomer to a model.
const ModelNewcomerItems = 3

// DefaultLocalModelSettings returns the settings with which a server registers its local model.
func DefaultLocalModelSettings() ModelSettings {
	s := DefaultModelSettings()
	s.Enabled = true
	s.Format = ModelFormatLocal
	s.AllSpaces = true
	s.Newcomers = true
	s.DailyBudget = MaxModelBudget
	// The spam band ends below that rule's hold threshold, so the model releases nothing that the spam rule holds.
	s.ScoreBands = []ScoreBand{{Plugin: "toxicity", Min: 30, Max: 100}, {Plugin: "spam", Min: 12, Max: 29}}
	return s
}

// A ModelCheck asks the node that serves a stateless check to consult the local model before it responds.
type ModelCheck struct {
	Endpoint string `cbor:"1,keyasint"`
	Trigger  string `cbor:"2,keyasint"`
	// Released is the verdict if the model finds no violation. It is nil if that changes nothing.
	Released *Verdict `cbor:"3,keyasint,omitempty"`
}
