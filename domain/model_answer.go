package domain

// ModelRule is the name of the outcome that an external model's answer adds to a decision, and the name under which
// plugins read that answer. A plugin cannot be uploaded under it.
const ModelRule = "external-model"

// LabelUnsupportedLanguage is the label of a rule that could not score a text because of its language.
const LabelUnsupportedLanguage = "unsupported_language"

// LabelLimitedLanguage accompanies [LabelUnsupportedLanguage] if the rule has a simpler model for the language, which
// scores only toxicity.
const LabelLimitedLanguage = "limited_language"

// Values of [ModelAnswer.Verdict].
const (
	ModelViolation = "violation"
	ModelClean     = "clean"
	ModelUnknown   = "unknown" // the answer was malformed, or there was none
)

// Values of [ModelAnswer.Failure].
const (
	ModelFailedTimeout     = "timeout"          // the call took too long
	ModelFailedError       = "error"            // the endpoint was unreachable or returned an error
	ModelFailedExpired     = "expired"          // the request waited too long in the queue
	ModelFailedQueueFull   = "queue_full"       // the request was never queued
	ModelFailedBudget      = "budget_exhausted" // today's calls, or the author's share of them, are used up
	ModelFailedCircuitOpen = "circuit_open"     // calls are suspended after repeated failures
	ModelFailedDisabled    = "disabled"         // the endpoint was disabled or deleted, or no longer covers the space
	// ModelFailedImage means that the file of an image is missing, or that the image store did not respond.
	ModelFailedImage = "image_unavailable"
)

// ModelDropped counts, in [ModelStatus.Results], requests whose content was edited, deleted or decided in the meantime.
const ModelDropped = "dropped"

// Values of [ModelAnswer.Trigger].
const (
	ModelTriggerScore    = "score"
	ModelTriggerLanguage = "language"
	ModelTriggerReport   = "report"
	ModelTriggerSample   = "sample"
	ModelTriggerImage    = "image"
)

// A ModelAnswer is what an external model said about one revision, or why it said nothing. It is stored with the
// evidence, in [Signals.Model].
type ModelAnswer struct {
	Endpoint string   `cbor:"1,keyasint" json:"endpoint"`
	Model    string   `cbor:"2,keyasint,omitempty" json:"model,omitempty"`
	Policy   Digest   `cbor:"3,keyasint,omitzero" json:"policy,omitzero"`
	Trigger  string   `cbor:"4,keyasint,omitempty" json:"trigger,omitempty"` // the condition that selected the content
	Verdict  string   `cbor:"5,keyasint" json:"verdict"`
	Score    uint16   `cbor:"6,keyasint,omitempty" json:"score"` // 0 to FullScore
	Labels   []Scored `cbor:"7,keyasint,omitempty" json:"labels,omitempty"`
	// Rationale is untrusted text for moderators. It may quote the content, so it is erased with the content, and
	// neither rules nor authors see it.
	Rationale string `cbor:"8,keyasint,omitempty" json:"rationale,omitempty"`
	Failure   string `cbor:"9,keyasint,omitempty" json:"failure,omitempty"`
	Millis    uint32 `cbor:"10,keyasint,omitempty" json:"millis,omitzero"` // the call's duration
	// Refused marks an unknown verdict about a text that the endpoint declined to process.
	Refused bool `cbor:"11,keyasint,omitempty" json:"refused,omitzero"`
	// CheckedImages counts the images to which the model applied all its categories, and UncheckedImages the content's
	// other images. An answer with unchecked images lifts no hold other than [ReasonModelWait].
	CheckedImages   uint8 `cbor:"260,keyasint,omitempty" json:"checkedImages,omitzero"`
	UncheckedImages uint8 `cbor:"261,keyasint,omitempty" json:"uncheckedImages,omitzero"`
	// Embedding is the local model's vector for the text, as signed bytes, if [LearnedRule] has asked for it. Like
	// Rationale, it is stored only with the evidence.
	Embedding []byte `cbor:"300,keyasint,omitempty" json:"-"`
}

// Result returns the answer's key in [ModelStatus.Results].
func (a *ModelAnswer) Result() string {
	if a.Failure != "" {
		return a.Failure
	}
	return a.Verdict
}

// ModelAnswer returns the external model's answer about the item, or nil.
func (it *Item) ModelAnswer() *ModelAnswer {
	if it.Signals == nil {
		return nil
	}
	return it.Signals.Model
}
