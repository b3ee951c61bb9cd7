package spam

import (
	"path"
	"regexp"
	"slices"
	"strings"

	"ticketing/domain"
)

// A Review is a moderator's decision about one revision.
type Review struct {
	Rejected bool
	Reason   string               // the moderator's, or else the reporter's
	Rules    []domain.RuleOutcome // of the automatic decision
}

// floodCode is the rule's reason code for content that it held only because of the author's rate.
const floodCode = 9

var (
	mentionsSpam = regexp.MustCompile(`(?i)spam|advertis|scam|werbung`)
	deniesSpam   = regexp.MustCompile(`(?i)(\bnot|n['’]t|\bno|\bkeine?) (spam|advertis|scam|werbung)`)
)

// Label says whether a decision marks the content as spam or as legitimate. ok is false if it says neither, because
// content is also rejected for abuse and for being off topic. choices are the reasons that the site's forms offer.
//
// An approval is legitimate. A rejection is spam if its reason says so. A rejection without one of the choices is also
// spam if the spam rule, and no other, had stopped the content.
func (r Review) Label(choices []string) (spam, ok bool) {
	if !r.Rejected {
		return false, true
	}
	if i := slices.IndexFunc(choices, func(c string) bool { return strings.HasPrefix(r.Reason, c) }); i >= 0 {
		r.Reason, r.Rules = choices[i], nil // the choice alone decides
	}
	if deniesSpam.MatchString(r.Reason) {
		return false, false
	}
	spam = mentionsSpam.MatchString(r.Reason) || r.stoppedOnlyAsSpam()
	return spam, spam
}

func (r Review) stoppedOnlyAsSpam() (stopped bool) {
	for i := range r.Rules {
		if o := &r.Rules[i]; o.Catches() {
			if path.Base(o.Rule) != Rule || o.Failure != "" || o.Code == floodCode {
				return false
			}
			stopped = true
		}
	}
	return stopped
}
