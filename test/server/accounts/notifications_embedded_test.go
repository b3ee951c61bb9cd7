package accounts_test

import (
	"testing"
	"time"

	"ticketing/client"
	"ticketing/domain"
)

func TestEmailsLinkToThePageThatEmbedsTheThread(t *testing.T) {
	t.Parallel()
	f := newForum(t)
	must(f.Operator.SetEmbedSettings(f.ctx, domain.EmbedSettings{Origins: []string{"https://blog.example"}}))
	must(f.Operator.LinkPage(f.ctx, f.post, client.EmbedPage{URL: "http://blog.example/bicycles/?utm_source=feed"}))
	id := f.comment(f.bob, f.post, top, "Wide tires.")
	mails := f.expect("ann: Bob replied to you · Bicycles")
	f.contains(mails[0].Text, "\nhttps://blog.example/bicycles/#ticketing-comment-"+id.String())

	must(f.Operator.LinkPage(f.ctx, f.post, client.EmbedPage{URL: "https://blog.example/app/#/bicycles"}))
	id = f.comment(f.bob, f.post, top, "And mudguards.")
	mails = f.expect("ann: Bob replied to you · Bicycles")
	f.contains(mails[0].Text, "\nhttps://blog.example/app/?ticketing-comment="+id.String()+"#/bicycles")
}

func TestAPagesFirstCommentNotifiesOnce(t *testing.T) {
	t.Parallel()
	f := newForum(t)
	must(f.Operator.SetEmbedSettings(f.ctx, domain.EmbedSettings{Origins: []string{"https://blog.example"}}))
	f.skipped.Add(int64(time.Second))
	f.followSpace(f.ann, "-")
	f.set(f.ann, client.EmailSettings{Spaces: "immediate"})
	f.Do(t, f.bob.Token(), "POST", "/api/embed/comments", `{"url":"https://blog.example/a","title":"Tents","text":"Light."}`)
	f.notices(f.ann, "space")
	f.expect("ann: Bob wrote a new comment · Tents",
		"ann: "+must(f.Operator.Me(f.ctx)).Name+" wrote a new comment · Markers")
}
