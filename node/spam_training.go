package node

import (
	"context"
	"encoding/json"
	"slices"
	"sync"
	"time"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/internal/rules/ruleconfig"
	"ticketing/plugins/trainer/spam"
)

// Limits of one training run.
const (
	maxTrainingDecisions = 2_000
	maxTrainingTickets   = 20_000 // closed tickets that are read to find the decisions
	maxTrainingSamples   = 10     // of the gains, and of the losses
	trainingSampleBytes  = 200
)

// spamTraining implements [edge.SpamTrainer].
type spamTraining struct {
	node    *Node
	running sync.Mutex
}

// TrainSpam implements [edge.SpamTrainer].
func (s *spamTraining) TrainSpam(ctx context.Context) (out edge.TrainedSpam, err error) {
	if !s.running.TryLock() {
		return out, domain.Errorf(domain.Conflict, "Training is already running. Try again in a minute.")
	}
	defer s.running.Unlock()
	rule, trainedUntil, err := s.activeRule(ctx)
	if err != nil {
		return out, err
	}
	if out.Config, err = withSpamModel(rule.Config); err != nil {
		return out, err
	}
	set := trainingSet{node: s.node, trainedUntil: trainedUntil, seen: map[revisionID]bool{}}
	if err := set.collect(ctx); err != nil {
		return out, err
	}
	if err := set.collectTrials(ctx); err != nil {
		return out, err
	}
	active := domain.Rule{Name: rule.Name, Active: rule.Active, Config: rule.Config, Limits: rule.Limits}
	result, err := spam.Retrain(ctx, s.node.host, active, out.Config, set.examples)
	if err != nil {
		return out, err
	}
	out.Report = trainingReport(result, set.unused)
	out.Module = result.Module
	out.RuleChanged = rule.Changed
	return out, nil
}

// activeRule returns the server-wide spam rule, and the time until which it may have been trained on decisions.
func (s *spamTraining) activeRule(ctx context.Context) (rule domain.Rule, trainedUntil time.Time, err error) {
	set, err := s.node.rules.RuleSet(ctx)
	if err != nil {
		return rule, trainedUntil, err
	}
	i := slices.IndexFunc(set.Rules, func(r domain.Rule) bool { return r.Name == spam.Rule && !r.Active.IsZero() })
	if i < 0 {
		return rule, trainedUntil, domain.Errorf(domain.Conflict, "The spam rule is off. Turn it on before you train it.")
	}
	versions, err := s.node.rules.Plugins(ctx)
	for _, v := range versions {
		if v.Name == spam.Rule && v.Digest == set.Rules[i].Active && !v.Builtin {
			trainedUntil = v.UploadedAt
		}
	}
	return set.Rules[i], trainedUntil, err
}

// withSpamModel turns the model on, with its default points, in a configuration that has it off.
func withSpamModel(config []byte) ([]byte, error) {
	points := func(config []byte) json.Number {
		var c struct{ Points struct{ Model json.Number } }
		_ = json.Unmarshal(config, &c) // another plugin's configuration has no such setting
		return c.Points.Model
	}
	if p := points(config); p != "" && p != "0" {
		return config, nil
	}
	return ruleconfig.Set(config, "points.model", []byte(points(spam.Builtin().Config)))
}

func trainingReport(r *spam.Result, unused int) api.Training {
	report := api.Training{
		Spam:       r.Spam,
		Legitimate: r.Legitimate,
		Unused:     unused,
		Before:     r.Before,
		After:      r.After,
		Better:     r.Better(),
	}
	report.Gains.Samples = []api.TrainingSample{}
	report.Losses.Samples = []api.TrainingSample{}
	for _, c := range r.Changes {
		to := &report.Losses
		if c.Stopped == c.Spam {
			to = &report.Gains
		}
		to.Count++
		if to.Count <= maxTrainingSamples {
			to.Samples = append(to.Samples, api.TrainingSample{Text: c.Item.Excerpt(trainingSampleBytes), Spam: c.Spam})
		}
	}
	return report
}

type revisionID struct {
	subject domain.ID
	rev     uint32
}

// trainingSet collects examples from closed tickets, newest first.
type trainingSet struct {
	node         *Node
	trainedUntil time.Time
	seen         map[revisionID]bool
	examples     []spam.Example
	unused       int
}

func (s *trainingSet) collect(ctx context.Context) error {
	filter := domain.TicketFilter{State: domain.TicketClosed, NoRules: true}
	page := domain.Page{Limit: domain.MaxLimit}
	for range maxTrainingTickets / domain.MaxLimit {
		found, err := s.node.readModel.Tickets(ctx, filter, page)
		for i := 0; err == nil && i < len(found.Tickets) && len(s.seen) < maxTrainingDecisions; i++ {
			err = s.add(ctx, &found.Tickets[i])
		}
		if page.After = found.Next; err != nil || page.After == "" || len(s.seen) == maxTrainingDecisions {
			return err
		}
	}
	return nil
}

// collectTrials adds the decisions that callers reported during trials, as if each had a ticket.
func (s *trainingSet) collectTrials(ctx context.Context) error {
	labels, err := s.node.moderation.TrialLabels(ctx)
	for i := 0; err == nil && i < len(labels) && len(s.seen) < maxTrainingDecisions; i++ {
		d := &labels[i]
		outcome := domain.OutcomeApprove
		if d.Status == domain.Rejected {
			outcome = domain.OutcomeReject
		}
		err = s.add(ctx, &domain.Ticket{
			Subject:   d.Subject,
			Rev:       d.Rev,
			Author:    d.Author,
			Outcome:   outcome,
			Note:      d.Reason,
			DecidedBy: d.By,
			ClosedAt:  d.At,
		})
	}
	return err
}

// add takes the revision that a ticket is about as an example, unless a newer ticket has decided about it.
func (s *trainingSet) add(ctx context.Context, t *domain.Ticket) error {
	id := revisionID{t.Subject, t.Rev}
	author := t.Author
	if t.Raid != nil {
		id = revisionID{t.Raid.Example.Subject, t.Raid.Example.Rev}
		author = t.Raid.Example.Author
	}
	rejected := t.Outcome == domain.OutcomeReject
	if (!rejected && t.Outcome != domain.OutcomeApprove) || t.DecidedBy.IsZero() || id.subject.IsZero() || s.seen[id] ||
		(rejected && t.Kind == domain.TicketAppeal) { // the original ticket has the reason
		return nil
	}
	s.seen[id] = true
	decisions, err := s.node.moderation.Decisions(ctx, author, id.subject)
	first := slices.IndexFunc(decisions, func(d domain.Decision) bool { return d.Rev == id.rev && !d.ByPerson() })
	if err != nil || first < 0 || decisions[first].Event { // an event has no text to learn from
		return err
	}
	review := spam.Review{Rejected: rejected, Reason: t.Note, Rules: decisions[first].Rules}
	if review.Reason == "" && !t.Opener.IsZero() {
		review.Reason = t.Text
	}
	isSpam, ok := review.Label(s.node.site.Site().Choices())
	if !ok {
		s.unused++
		return nil
	}
	item, err := s.node.moderation.Seen(ctx, decisions[first].ID)
	if err == nil && !item.Roles.Moderates() {
		s.examples = append(s.examples,
			spam.Example{Item: &item, Spam: isSpam, Known: t.ClosedAt.Before(s.trainedUntil)})
	}
	if domain.KindOf(err) == domain.NotFound { // the content was deleted
		return nil
	}
	return err
}
