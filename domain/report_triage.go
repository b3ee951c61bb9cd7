package domain

import (
	"strings"
	"time"
	"unicode"
)

// ReporterStanding says how much a reporter's word counts.
type ReporterStanding uint8

// The standings, as [ReporterRecord.Standing] assigns them.
const (
	ReporterNew ReporterStanding = iota
	ReporterUnreliable
	ReporterEstablished
	ReporterTrusted
)

const (
	// ReporterHistory is the number of recent decided reports in a track record.
	ReporterHistory = 50
	// reporterMinimum is the number of decided reports from which a track record counts.
	reporterMinimum = 3
)

// A ReporterRecord is a reporter's track record in one space.
type ReporterRecord struct {
	Age       time.Duration // of the account, or of an external reporter's first report
	Upheld    int           // reports whose content a moderator removed
	Dismissed int           // reports whose content a moderator kept
}

// Standing classifies the reporter. Trust needs age as well as upheld reports, because new accounts could earn those by
// reporting each other's spam.
func (r ReporterRecord) Standing() ReporterStanding {
	switch {
	case r.Dismissed >= reporterMinimum && r.Dismissed > 2*r.Upheld:
		return ReporterUnreliable
	case r.Age < NewcomerAge:
		return ReporterNew
	case r.Upheld >= reporterMinimum && r.Upheld >= 2*r.Dismissed:
		return ReporterTrusted
	}
	return ReporterEstablished
}

// ReportFacts are the inputs to the ranking of one report, besides its policy and its text.
type ReportFacts struct {
	Unpublished bool             `cbor:"1,keyasint,omitempty"` // the public cannot see the content
	Standing    ReporterStanding `cbor:"2,keyasint,omitempty"` // of the reporter; the [TicketService] fills it in
}

// Rank ranks a single report. It is urgent if its policy or its text is about severe harm, and otherwise normal. It
// drops one band if the content is unpublished, and one if the reporter is unreliable.
func (f ReportFacts) Rank(severity PolicySeverity, text string, at time.Time) TicketRank {
	if severity != 0 { // the policy's severity counts in place of its stock sentence
		for _, sentence := range defaultReasons {
			text = strings.TrimPrefix(text, sentence)
		}
	}

	r := TicketRank{Priority: PriorityNormal, Cause: CausePolicy, Since: at}
	if severity != PolicyHigh {
		r.Cause = reportConcern(text)
	}
	if r.Cause != "" {
		r.Priority = PriorityUrgent
	}
	if f.Unpublished {
		r.Priority--
	}
	if f.Standing == ReporterUnreliable {
		r.Priority = max(r.Priority-1, PriorityLow)
	}
	r.Unverified = r.Priority == PriorityUrgent && f.Standing == ReporterNew
	return r
}

// Phrases in English and German that make a report severe. They match at the start of a word, and a trailing space
// requires the word to end. The stock reasons for private information and danger contain one each.
const (
	privatePhrases = "private information|personal information|private info |personal info |personal data|" +
		"personal details|private data|home address|my address|his address|her address|their address|s address|" +
		"street address|private address|where i live|where he lives|where she lives|where they live|phone number|" +
		"credit card|social security|dox|revenge porn|nudes |private informationen|persönliche daten|" +
		"private daten|privatadresse|wohnadresse|meine adresse|anschrift|telefonnummer|handynummer"
	dangerPhrases = "in danger|endanger|threat|suicid|self harm|kill me |kill him|kill her|kill them|kill my|" +
		"kill you|bomb |terroris|child abuse|child porn|csam |stalk|swatting|in gefahr|drohung|droht |bedroh|" +
		"morddrohung|suizid|selbstmord|umbringen|umzubringen|kindesmissbrauch"
)

// reportConcern returns the severe harm that a report's text describes, or "".
func reportConcern(text string) PriorityCause {
	words := strings.FieldsFunc(strings.ToLower(text), func(r rune) bool { return !unicode.IsLetter(r) })
	text = " " + strings.Join(words, " ") + " "
	mentions := func(phrases string) bool {
		for phrase := range strings.SplitSeq(phrases, "|") {
			if strings.Contains(text, " "+phrase) {
				return true
			}
		}
		return false
	}
	switch {
	case mentions(dangerPhrases):
		return CauseDanger
	case mentions(privatePhrases):
		return CausePrivateInformation
	}
	return ""
}

// A ReportTally counts the credible reporters of a ticket.
type ReportTally struct {
	Established uint32 `cbor:"1,keyasint,omitempty"` // including the trusted ones
	Trusted     uint32 `cbor:"2,keyasint,omitempty"`
	// Hide asks the moderation service to hide the content until it is reviewed.
	Hide bool `cbor:"3,keyasint,omitempty"`
}

// HiddenByReportsReason is the message of [ReasonHiddenByReports].
const HiddenByReportsReason = "It was reported by trusted members, so it is hidden until a moderator has reviewed it."
