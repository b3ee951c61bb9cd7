package upload

import (
	"cmp"
	"slices"
	"strings"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/internal/pages/pageurl"
)

// UnshownThread is an imported thread that no page will show by its URL.
type UnshownThread struct {
	File   string    `json:"file"`
	Line   int       `json:"line"`
	Title  string    `json:"title,omitempty"`
	Link   string    `json:"link,omitempty"`
	Post   domain.ID `json:"post,omitzero"` // zero in a dry run, unless the post exists
	Reason string    `json:"reason"`        // see [api.RowResult.Unshown]
}

// pageSurvey is what the posts of all files say about their pages. It holds hashes, to keep large imports small.
type pageSurvey struct {
	titles   map[uint64][]uint64 // by link, as it is written; at most one more than pageurl.MaxTitles
	occupied map[uint64]bool     // by address: pages with comments, and those that are sent without any
}

func addressHash(link string) uint64 {
	page, _ := pageurl.Parse(link)
	return hashOf(cmp.Or(page.Address, link))
}

func (st *staging) surveyPages() error {
	st.pages = pageSurvey{map[uint64][]uint64{}, map[uint64]bool{}}
	for _, one := range st.spool.byType["post"] {
		r, err := st.spool.read(one)
		if err != nil {
			return err
		}
		if r.Link == "" || (st.options.Pages && st.spool.isEmptyThread(r.Row)) {
			continue
		}
		page := addressHash(r.Link)
		st.pages.occupied[page] = true
		st.spool.thread(one.key).page = page
		titles := st.pages.titles[hashOf(r.Link)]
		title := hashOf(r.Title)
		if len(titles) <= pageurl.MaxTitles && !slices.Contains(titles, title) {
			st.pages.titles[hashOf(r.Link)] = append(titles, title)
		}
	}
	return nil
}

// applyPageOptions changes a post's link and lock after its keys were derived, so that a repeated import finds the
// post whatever the options are.
func (o *Options) applyPageOptions(r *api.Row) {
	if r.Type == "post" {
		r.Link = o.MapURL.Apply(r.Link)
		r.Locked = r.Locked && !o.IgnoreClosed
	}
}

// keepsApart reports whether a post must not be merged with others that have its link.
func (s *pageSurvey) keepsApart(r api.Row) bool {
	return r.Type == "post" && r.Link != "" && (r.Body != "" || len(s.titles[hashOf(r.Link)]) > pageurl.MaxTitles)
}

// claimEmpty reports whether a page without comments is sent. It needs a thread only to stay closed.
func (s *pageSurvey) claimEmpty(r api.Row) bool {
	if !r.Locked || r.Link == "" || s.occupied[addressHash(r.Link)] {
		return false
	}
	s.occupied[addressHash(r.Link)] = true
	return true
}

// notePage adds what became of a post's page to the summary.
func (im *Uploader) notePage(r sourced, res api.RowResult) {
	s := &im.summary
	if s.DryRun && res.Page != "" && !res.PageTaken && !res.Merged { // the server knows nothing of earlier batches
		page := addressHash(res.Page)
		if im.previewed[page] && res.Created {
			res.Merged = !r.Separate
			res.PageTaken = r.Separate
			if res.PageTaken {
				res.Unshown = api.UnshownPageTaken
			}
		}
		im.previewed[page] = true
	}
	for counter, happened := range map[*int]bool{
		&s.Merged:    res.Merged,
		&s.Locked:    res.Locked,
		&s.PageTaken: res.PageTaken,
		&s.Unshown:   res.Unshown != "" && !r.Empty,
	} {
		if happened {
			*counter++
		}
	}
	if res.Unshown == "" && !r.Empty && !s.DryRun {
		s.ExamplePage = cmp.Or(s.ExamplePage, res.Page)
	}
	if res.Unshown == "" || r.Empty || len(s.UnshownThreads) >= im.maxUnshown {
		return
	}
	thread := UnshownThread{
		File:   r.file,
		Line:   r.line,
		Title:  excerpt(r.Title, r.Format),
		Reason: res.Unshown,
		Link:   excerpt(cmp.Or(res.Page, strings.TrimSpace(r.Link)), ""),
	}
	if !s.DryRun || !res.Created {
		thread.Post = res.ID
	}
	s.UnshownThreads = append(s.UnshownThreads, thread)
}

// UnshownGroup holds the threads that no page shows for one reason.
type UnshownGroup struct {
	Reason  string
	Threads []UnshownThread
}

// UnshownGroups groups the listed threads by reason, each group in the order of the files.
func (s *Summary) UnshownGroups() (groups []UnshownGroup) {
	for _, t := range slices.SortedFunc(slices.Values(s.UnshownThreads), func(a, b UnshownThread) int {
		return cmp.Or(cmp.Compare(a.Reason, b.Reason), cmp.Compare(a.File, b.File), cmp.Compare(a.Line, b.Line))
	}) {
		if len(groups) == 0 || groups[len(groups)-1].Reason != t.Reason {
			groups = append(groups, UnshownGroup{Reason: t.Reason})
		}
		last := &groups[len(groups)-1]
		last.Threads = append(last.Threads, t)
	}
	return groups
}
