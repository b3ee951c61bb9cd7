package content_test

import (
	"testing"

	"ticketing/client"
)

func TestMutedViewerGetsTheAppealLink(t *testing.T) {
	t.Parallel()
	s := newEmbedSite(t)
	ada, page := s.member("ada"), at("/hello")
	before := s.thread(ada, page).Viewer
	s.equal("the link before the mute", before.SanctionURL, "")
	mute := must(s.operator.CreateSanction(s.ctx, "blog",
		client.NewSanction{User: before.Author.ID, Kind: "mute", Reason: "Insults."}))
	s.equal("the mute shows", s.thread(ada, page).Closed != "", true)
	path := "/sanctions/" + mute.ID.String()
	s.equal("the link", s.thread(ada, page).Viewer.SanctionURL, s.URL+path)
	s.contains(s.request(ada, "GET", path, "").Body, "Insults.", path+"/appeal")
}
