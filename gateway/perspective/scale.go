package perspective

import (
	_ "embed"
	"encoding/json"
	"maps"
	"math"
	"slices"
	"sync"
	"unicode/utf8"

	"ticketing/domain"
)

// releasedModules are the toxicity modules of earlier releases that have the same English model as the built-in one. A
// rule with a custom configuration keeps its module after an upgrade.
var releasedModules = []string{
	"sha256:d689a3509a2281984e3d68b2095748b7521473a0e4ff9bcd68a80aed874f9d40", // 8bd709b0
	"sha256:ecc1f79ea5a63b5cb9db3a79e9b6823f8c396abc5cea2fa6d1b41b32fc682ec3", // 1b88f14d
	"sha256:9801fb857b109fec31a2be74004dd9f0464817d65cb332db865415dc3dc1139a", // c0643456
}

// isCalibrated reports whether scale.json fits a module. A retrained module has another digest.
func (g *Handlers) isCalibrated(module domain.Digest) bool {
	return module == g.Config.ToxicityModule || slices.Contains(releasedModules, module.String())
}

// scaleFile is written by "make perspective". plugins/trainer/scorecard/perspective_fit.py describes the method.
//
//go:embed scale.json
var scaleFile []byte

// The features of a text start with the rule's logits for the standard attributes. These are the other offsets.
const (
	modelFeatures      = len(standardAttributes) // the local model's logits
	lengthFeature      = 2 * modelFeatures       // the logarithm of the length
	interactionFeature = lengthFeature + 1       // that logarithm times the rule's logit for the mapped attribute
)

type features [interactionFeature + 1]float64

// A scoreMap converts features to Google's score for one attribute.
type scoreMap struct {
	Weights features     `json:"weights"`
	Curve   [][2]float64 `json:"curve"` // increasing points of the weighted sum and the score
}

// scales has the maps for the texts that only the rule has scored, and for those that the local model has scored too.
type scales struct {
	Rule  [len(standardAttributes)]scoreMap `json:"rule"`
	Model [len(standardAttributes)]scoreMap `json:"model"`
}

var googleScales = sync.OnceValue(func() *scales {
	s := new(scales)
	if err := json.Unmarshal(scaleFile, s); err != nil {
		panic("perspective: " + err.Error())
	}
	return s
})

// toGoogleScale replaces the rule's scores of an English text, so that a threshold selects about the share of texts
// that it did with Google's scores in 2025. model may be nil. Its other attributes are added unchanged.
func toGoogleScale(scores, model textScores, text string) {
	var f features
	for i, attribute := range standardAttributes {
		f[i] = logit(scores[attribute])
		f[modelFeatures+i] = logit(model[attribute])
	}

	// The bounds on the length limit what an author gains by padding.
	length := min(max(utf8.RuneCountInString(text), 20), 500)
	f[lengthFeature] = math.Log(float64(length) / 100)

	// The rule gives a fixed score to a threat that only its patterns recognize, which the map would rank too low.
	directThreat := scores.has("THREAT_PHRASE") && scores["THREAT"] >= 0.9 && length <= 100

	scale := &googleScales().Rule
	if model != nil {
		scale = &googleScales().Model
		maps.Copy(scores, model)
	}

	for i, attribute := range standardAttributes {
		f[interactionFeature] = f[lengthFeature] * f[i]
		scores[attribute] = math.Round(scale[i].apply(&f)*domain.FullScore) / domain.FullScore
	}

	if directThreat {
		scores["THREAT"] = max(scores["THREAT"], 0.81)
	}

	// Most clients request only TOXICITY, and must not miss an insult or a threat.
	scores["TOXICITY"] = max(scores["TOXICITY"], scores["INSULT"], scores["THREAT"])
}

func (m *scoreMap) apply(f *features) float64 {
	sum := 0.0
	for i, weight := range m.Weights {
		sum += weight * f[i]
	}

	from := m.Curve[0]
	for _, to := range m.Curve[1:] {
		if sum < to[0] {
			return from[1] + (to[1]-from[1])*max(sum-from[0], 0)/(to[0]-from[0])
		}
		from = to
	}
	return from[1]
}

func logit(score float64) float64 {
	score = min(max(score, 0.0001), 0.9999)
	return math.Log(score / (1 - score))
}
