package node

import (
	"context"

	"ticketing/actors/moderation"
	"ticketing/domain"
	"ticketing/node/explanations"
	"ticketing/node/investigations"
	"ticketing/node/learner"
	"ticketing/node/rollout"
	"ticketing/node/tuner"
	"ticketing/node/workers"
)

// createAnalysis creates the services that evaluate stored content again. Previews, searches and reports on overturned
// decisions share one pool of workers.
func (n *Node) createAnalysis() {
	clock := workers.Clock{Now: n.opts.Now, Pause: n.opts.rest}
	shared := workers.NewPool(clock, workers.Interactive())
	n.cancelable.Broadcast = n.cancelOnAll
	n.searchIndex = n.moderation.NewSearchIndex(n.opts.Memory.maxSearchIndex())
	n.searchIndex.IncludeQuotes(n.storedComment)
	n.previews = rollout.NewPreviews(n.rules, shared, &n.cancelable)
	n.deployments = rollout.NewDeployments(n.spaces, n.host, shared, &n.cancelable)
	n.explanations = explanations.New(n.moderation, shared, &n.cancelable)
	n.searches = n.newInvestigations(shared, n.searchIndex)
	n.tuner = n.newTuner(workers.NewPool(clock, tuner.Limits()))
	n.learner = learner.New(learner.Options{
		Control:     n.control,
		Moderation:  n.moderation,
		Spaces:      n.spaces,
		Rules:       n.rules,
		Console:     n.host,
		Site:        n.site.Site,
		System:      rollout.System,
		Embedder:    n.embedder,
		Training:    workers.NewPool(clock, learner.Limits()),
		Interactive: shared,
	})
}

func (n *Node) embedder(ctx context.Context, space string) func(*domain.Item) ([]byte, error) {
	return n.models.Service.Embedder(ctx, space)
}

func (n *Node) newInvestigations(pool *workers.Pool, index *moderation.SearchIndex) *investigations.Service {
	return investigations.New(investigations.Options{
		Moderation:     n.moderation,
		Index:          index,
		Comment:        n.resolvedComment,
		Drafts:         rollout.NewEditor(n.spaces),
		Spaces:         n.spaces,
		Console:        n.host,
		HashLists:      n.hashLists,
		Accounts:       n.readAccount,
		Users:          n.users,
		Pool:           pool,
		Requests:       &n.cancelable,
		BorrowedQuotes: n.borrowedQuotes,

		IsPage:           n.isPage,
		CommentsByOthers: func(post domain.ID) (int, error) { return n.readModel.CommentsByOthers(post) },
	})
}

func (n *Node) newTuner(pool *workers.Pool) *tuner.Tuner {
	return tuner.New(tuner.Options{
		Control:    n.control,
		Moderation: n.moderation,
		Spaces:     n.spaces,
		Console:    n.host,
		Accounts:   n.readAccount,
		Pool:       pool,
		Requests:   &n.cancelable,
	})
}

// readAccount reads an account from the read model, which opens after the rules.
func (n *Node) readAccount(ctx context.Context, id domain.ID) (domain.User, error) {
	return n.readModel.User(ctx, id)
}

// isPage tells searches and predictions which topics stand for a blog's page, so that they leave out the same ones.
func (n *Node) isPage(post domain.ID) bool { return n.readModel.IsPage(post, n.site.Site().Purpose) }
