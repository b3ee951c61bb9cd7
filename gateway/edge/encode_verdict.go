package edge

import (
	"encoding/json/jsontext"
	"encoding/json/v2"
	"strconv"

	"ticketing/api"
	"ticketing/domain"
)

// AppendVerdicts writes the response to a batch request of the Moderation API.
func AppendVerdicts(b []byte, all []api.Verdict) []byte {
	return append(appendList(append(b, `{"items":`...), all, AppendVerdict), '}')
}

// AppendVerdict writes the verdict on one item of external content.
func AppendVerdict(b []byte, v *api.Verdict) []byte {
	b = append(b, '{')
	if v.ID != "" {
		b = append(appendString(append(b, `"id":`...), v.ID), ',')
	}
	b = appendString(append(b, `"action":`...), v.Action)
	b = appendList(append(b, `,"labels":`...), v.Labels, appendLabel)
	if len(v.Hits) > 0 {
		b = appendList(append(b, `,"hits":`...), v.Hits, func(b []byte, s *string) []byte { return appendString(b, *s) })
	}
	if len(v.Places) > 0 {
		b = appendList(append(b, `,"places":`...), v.Places, appendPlace)
	}
	if v.Reason != "" {
		b = appendString(append(b, `,"reason":`...), v.Reason)
	}
	if !v.Decision.IsZero() {
		b = appendID(append(b, `,"decision":`...), v.Decision)
	}
	if v.Appeal != "" {
		b = appendString(append(b, `,"appeal":`...), v.Appeal)
	}
	if v.TimedOut {
		b = append(b, `,"timedOut":true`...)
	}
	if v.By != "" {
		b = appendString(append(b, `,"by":`...), v.By)
	}
	if len(v.Images) > 0 {
		images, _ := json.Marshal(v.Images, jsontext.AllowInvalidUTF8(true)) // cannot fail for this type
		b = append(append(b, `,"images":`...), images...)
	}
	if !v.Sanction.IsZero() {
		b = appendID(append(b, `,"sanction":`...), v.Sanction)
	}
	if v.Superseded {
		b = append(b, `,"superseded":true`...)
	}
	if v.ModelResult != "" {
		b = appendString(append(b, `,"modelResult":`...), v.ModelResult)
	}
	if v.Helpline != "" {
		b = appendString(append(b, `,"helpline":`...), v.Helpline)
	}
	if v.Trial {
		b = append(b, `,"trial":true`...)
	}
	if len(v.Messages) > 0 {
		b = append(b, `,"messages":`...)
		b = appendList(b, v.Messages, func(b []byte, s *string) []byte { return appendString(b, *s) })
	}
	if v.Error != nil {
		b = appendItemError(append(b, `,"error":`...), v.Error)
	}
	return append(b, '}')
}

func appendItemError(b []byte, e *api.ItemError) []byte {
	b = strconv.AppendInt(append(b, `{"status":`...), int64(e.Status), 10)
	b = appendString(append(b, `,"code":`...), string(e.Code))
	return append(appendString(append(b, `,"detail":`...), e.Detail), '}')
}

func appendLabel(b []byte, l *api.VerdictLabel) []byte {
	b = appendString(append(b, `{"name":`...), l.Name)
	return append(appendScore(append(b, `,"score":`...), l.Score), '}')
}

// appendScore writes the shortest decimal form of a score. Rules score in steps of 0.0001, which need no search for it.
func appendScore(b []byte, score float64) []byte {
	steps := int(score*domain.FullScore + 0.5)
	if steps <= 0 || steps >= domain.FullScore || float64(steps)/domain.FullScore != score {
		return strconv.AppendFloat(b, score, 'f', -1, 64)
	}

	b = append(b, "0."...)
	for place := domain.FullScore / 10; steps > 0; place /= 10 {
		b = append(b, byte('0'+steps/place))
		steps %= place
	}
	return b
}

func appendPlace(b []byte, p *api.Place) []byte {
	b = appendString(append(b, `{"field":`...), p.Field)
	b = strconv.AppendInt(append(b, `,"start":`...), int64(p.Start), 10)
	return append(strconv.AppendInt(append(b, `,"end":`...), int64(p.End), 10), '}')
}
