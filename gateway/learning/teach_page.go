package learning

import (
	"cmp"
	"fmt"
	"net/http"
	"net/url"
	"strings"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

const (
	answersWanted = 50
	eachWanted    = domain.MinLearningViolations // of yes and of no
	// hintUntil is the number of yes answers from which the model can pick items without the hint.
	hintUntil = 3
)

// teachView asks about the first item of a lesson.
type teachView struct {
	domain.Lesson
	Policy                *domain.Policy
	Hint                  string
	Pending               string // the IDs of Items
	Back                  string // asks about the previous item again
	Wanted, Each, MaxHint int
}

// Progress counts the answers toward Wanted, which it reaches only with enough of both kinds.
func (v *teachView) Progress() int {
	return min(v.Yes+v.No, answersWanted-max(eachWanted-v.Yes, 0)-max(eachWanted-v.No, 0))
}

// hintHelps reports whether the hint should choose the next items. It stays for as long as it finds mostly violations,
// until there are enough to train on, because a model of a few answers finds only more of the same.
func (v *teachView) hintHelps() bool {
	return v.Yes < hintUntil || (v.Yes < eachWanted && v.Yes >= v.No)
}

// parseIDs reads IDs that are separated by spaces.
func parseIDs(list string) (ids []domain.ID, _ error) {
	for text := range strings.FieldsSeq(list) {
		id, err := domain.ParseID(text)
		if err != nil {
			return nil, domain.Errorf(domain.Invalid, "This is not a valid ID.")
		}
		ids = append(ids, id)
	}
	return ids, nil
}

func joinIDs(ids []domain.ID) string { return strings.Trim(fmt.Sprint(ids), "[]") }

func teachURL(k domain.LearningKey, hint, items, last string) string {
	query := url.Values{"hint": {hint}, "items": {items}, "last": {last}}
	return web.LearningURL(k.Space, k.Policy, "teach") + "&" + query.Encode()
}

// TeachPage asks whether a past item violates the policy. Choosing a lesson is slow, so ?items= carries the rest of the
// current one. ?last= is the item that was just answered.
func (g *Handlers) TeachPage(c *edge.Call) error {
	p, err := g.policy(c)
	if err != nil {
		return err
	}
	v := &teachView{Policy: p, Wanted: answersWanted, Each: eachWanted, MaxHint: domain.MaxLearningHint}
	show := func(status int, f *web.FormErrors) error {
		return g.render(c, status, "learning_teach.html", web.View{Title: "Teach a policy", Errors: f, Data: v})
	}
	if err := g.loadLesson(c, keyOf(c, p), v); err != nil {
		return g.RedisplayForm(c, domain.Wrap("learning.TeachPage", err), show)
	}
	return show(http.StatusOK, nil)
}

func (g *Handlers) loadLesson(c *edge.Call, key domain.LearningKey, v *teachView) (err error) {
	hint, hintErr := queryHint(c)
	items, itemsErr := c.Query("items")
	last, lastErr := c.Query("last")
	ids, idsErr := parseIDs(items)

	// Load the lesson even if a parameter is invalid, because the page shows it together with the error.
	v.Lesson, err = g.Services.Learning.LessonOf(c.Context(), key, ids)
	if last == "" || v.hintHelps() { // a hint that was just entered always applies
		v.Hint = hint
	}
	if err = cmp.Or(err, hintErr, itemsErr, lastErr, idsErr); err == nil && len(v.Items) == 0 {
		v.Lesson, err = g.Services.Learning.NextLesson(c.Context(), key, v.Hint)
	}
	if err == nil && len(v.Items) == 0 && last != "" && v.Hint != "" && v.Yes >= hintUntil { // the hint is used up
		v.Hint = ""
		v.Lesson, err = g.Services.Learning.NextLesson(c.Context(), key, "")
	}
	for _, item := range v.Items {
		v.Pending += " " + item.Decision.String()
	}
	if last != "" {
		v.Back = teachURL(key, hint, last+v.Pending, "")
	}
	return err
}

// AnswerForm records the answer about the first item of a lesson, and moves on to the next.
func (g *Handlers) AnswerForm(c *edge.Call, form *edge.Form) error {
	cmd, err := g.command(c)
	ids, idsErr := parseIDs(form.Get("items"))
	if err := cmp.Or(err, idsErr); err != nil {
		return err
	}
	cmd.Meta = c.FreshMeta() // after the browser's Back button, the same form may send a corrected answer
	answered := ids[:min(len(ids), 1)]
	err = g.teach(c, cmd, api.LearningAnswer{Decisions: answered, Answer: form.Get("answer")})
	if err != nil && domain.KindOf(err) != domain.NotFound { // the item may have been deleted since it was shown
		return err
	}
	return c.SeeOther(teachURL(cmd.LearningKey, form.Get("hint"), joinIDs(ids[1:]), joinIDs(answered)))
}
