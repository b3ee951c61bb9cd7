package content

import (
	"context"
	"strings"

	"ticketing/domain"
	"ticketing/internal/pages/pageurl"
)

// maxMergeChain ends the search for a thread's root if concurrent merges have formed a cycle.
const maxMergeChain = 16

// An Attachment asks for an imported thread to appear on its page.
type Attachment struct {
	Space    string
	Thread   domain.ID
	URL, Key string // unusable values are ignored; the key is one that the site may use, such as a Disqus identifier
	Separate bool   // the thread must not be merged into another
	DryRun   bool   // nothing is written
}

// A PageOutcome is the result of linking an [Attachment]'s URL.
type PageOutcome uint8

const (
	PageShown  PageOutcome = iota // the page shows the thread, or there is no usable URL
	PageMerged                    // the thread was merged into the one that the page had
	PageTaken                     // the page keeps another thread
)

// AttachPage makes a page show an imported thread. A thread that visitors have started on the page is merged into the
// imported one, which in turn is merged into a thread that an import or a moderator has linked to the page. Threads
// that a moderator has merged or separated stay as they are.
func (g *Handlers) AttachPage(ctx context.Context, a Attachment) (outcome PageOutcome, err error) {
	page, invalid := pageurl.Parse(a.URL)
	link := domain.PageLink{Thread: a.Thread, URL: page.URL(), Trusted: true}
	if invalid == nil {
		link.Name = domain.PageName{Space: a.Space, Address: page.Address}
		outcome, err = g.attachLink(ctx, a, link)
	}
	if key := strings.TrimSpace(a.Key); err == nil && key != "" && domain.CheckPageKey(key) == nil && !a.DryRun {
		link.Name = domain.PageName{Space: a.Space, Key: key}
		a.Separate = true
		_, err = g.attachLink(ctx, a, link)
	}
	return outcome, domain.Wrap("gateway.AttachPage", err)
}

func (g *Handlers) attachLink(ctx context.Context, a Attachment, want domain.PageLink) (_ PageOutcome, err error) {
	var link domain.PageLink
	if a.DryRun {
		link, err = g.Services.PageLinks.PageLink(ctx, want.Name)
	} else {
		link, _, err = g.LinkPage(ctx, domain.LinkPage{Link: want})
	}
	if err != nil || link.Thread.IsZero() || link.Thread == a.Thread {
		return PageShown, err
	}
	theirs, err := g.mergeState(ctx, link.Thread)
	if err != nil || theirs.gone {
		return PageShown, err
	}
	ours, err := g.mergeState(ctx, a.Thread)
	switch {
	case err != nil || ours.root == theirs.root:
		return PageShown, err
	case !theirs.published:
		return PageTaken, nil
	case !link.Trusted && !theirs.decided:
		return PageShown, g.mergeImported(ctx, a, theirs.root, ours.root)
	case a.Separate || ours.decided || (!link.Trusted && theirs.root == link.Thread):
		return PageTaken, nil
	}
	return PageMerged, g.mergeImported(ctx, a, a.Thread, theirs.root)
}

func (g *Handlers) mergeImported(ctx context.Context, a Attachment, thread, into domain.ID) error {
	if a.DryRun {
		return nil
	}
	_, err := g.Services.PageLinks.MergeThread(ctx, domain.MergeThread{Meta: g.newMeta(), Thread: thread, Into: into})
	return err
}

// mergeState is a post's place among merged threads.
type mergeState struct {
	root      domain.ID
	gone      bool // the post does not exist, or is deleted
	published bool // the root is published
	decided   bool // the post is merged, or a moderator has undone its merge
}

// mergeState reads from the shards' leaders, because an import acts on merges that it has only just made.
func (g *Handlers) mergeState(ctx context.Context, id domain.ID) (mergeState, error) {
	state := mergeState{root: id, gone: true}
	for next, hops := id, 0; !next.IsZero() && hops < maxMergeChain; hops++ {
		post, err := g.Services.Posts.Post(ctx, next)
		if domain.KindOf(err) == domain.NotFound || post.Deleted {
			break
		} else if err != nil {
			return state, err
		}
		merge, err := g.storedMerge(ctx, next)
		if err != nil {
			return state, err
		}
		separated := merge.Thread == id && merge.Into.IsZero()
		state = mergeState{root: next, published: post.Visible(), decided: next != id || separated}
		next = merge.Into
	}
	return state, nil
}

func (g *Handlers) storedMerge(ctx context.Context, id domain.ID) (domain.ThreadMerged, error) {
	return g.Services.PageLinks.StoredMerge(ctx, id)
}
