package review_test

import (
	"fmt"
	"regexp"
	"strings"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

const buyersQuestion = "Hi, is this still available? I am interested and can pick it up today."

// A crowd sends each text from another newcomer.
type crowd struct {
	site *testserver.Site
	sent int
}

// sendCopies sends a text a number of times, and returns how many of the copies are held in the end.
func (c *crowd) sendCopies(space, text string, copies int) int {
	s := c.site
	items := make([]client.JudgedText, copies)
	for i := range items {
		c.sent++
		items[i] = byNewcomer(c.sent, text)
		items[i].Parent.ID = fmt.Sprint("listing-", c.sent)
	}

	must(s.Operator.JudgeMany(s.Ctx, space, items))
	return countHeld(must(s.Operator.JudgeMany(s.Ctx, space, items)))
}

func countHeld(verdicts []client.Verdict) (n int) {
	for _, v := range verdicts {
		if v.Action == "hold" {
			n++
		}
	}
	return n
}

func TestAllowedTextIsNoRaid(t *testing.T) {
	t.Parallel()
	const (
		page = "/moderation/lockdown?space=chess"
		list = "/api/allowed-texts?space=chess"
	)
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	c := crowd{site: s}
	mo := s.MemberOf("moe", "moderator", "chess")
	golfer := s.MemberOf("gus", "moderator", "golf")

	assert.Equal(t, "before", c.sendCopies("chess", buyersQuestion, 5), 5)
	ticket := s.Ticket(func(t client.Ticket) bool { return t.Raid != nil }).ID.String()
	s.Get(mo.Token(), "/queue/"+ticket).Want(200, "always allow this text")
	s.Do(golfer.Token(), "POST", "/api/allowed-texts?space=golf", `{"ticket":"`+ticket+`"}`).Want(404)
	s.Do(mo.Token(), "POST", "/queue/"+ticket+"/allow", "decision="+ticket).Want(412)
	s.Do(mo.Token(), "POST", "/queue/"+ticket+"/allow", "").WantRedirect()
	s.Get(mo.Token(), page).Want(200, buyersQuestion)

	s.Do(mo.Token(), "POST", "/queue/"+ticket+"/undo", "").WantRedirect()
	s.Get(mo.Token(), list).Want(200, `"items":[]`)
	s.Do(mo.Token(), "POST", list, `{"ticket":"`+ticket+`"}`).Want(200, buyersQuestion)
	s.Get(mo.Token(), "/api/tickets/"+ticket).Want(200, `"outcome":"approve"`)

	assert.Equal(t, "with a contact", c.sendCopies("chess", buyersQuestion+" 415 555 0134", 5), 5)
	assert.Equal(t, "with a link", c.sendCopies("chess", buyersQuestion+" https://kayaks.example/a", 5), 5)
	assert.Equal(t, "allowed", c.sendCopies("chess", strings.ToLower(buyersQuestion)+"!", 20), 0)
	assert.Equal(t, "another space", c.sendCopies("golf", buyersQuestion, 5), 5)

	const suggested = "The tournament bracket shows the wrong opponent for my second round."
	added := s.Do(mo.Token(), "POST", list, `{"text":"`+suggested+`"}`).Want(200).Body
	assert.Equal(t, "allowed in advance", c.sendCopies("chess", suggested, 5), 0)
	id := regexp.MustCompile(`[0-9a-z]{26}`).FindString(added)
	s.Do(mo.Token(), "POST", "/moderation/lockdown/texts?space=chess", "withdraw="+id).WantRedirect()
	assert.Equal(t, "withdrawn", c.sendCopies("chess", suggested, 5), 5)
	s.Do(mo.Token(), "POST", "/moderation/lockdown/texts?space=chess", "text=+").Want(400)
}

func TestClassifiedsExpectRepetition(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	c := crowd{site: s}
	must(s.Operator.ApplyPreset(s.Ctx, "chess", "classifieds"))

	assert.Equal(t, "buyers", c.sendCopies("chess", buyersQuestion, 20), 0)
	assert.Equal(t, "a raid", c.sendCopies("chess", buyersQuestion+" Text me on 415 555 0134.", 5), 5)
	assert.Equal(t, "buyers during the raid", c.sendCopies("chess", buyersQuestion, 5), 0)

	upload := func(author client.Writer, text func(i int) string) int {
		items := make([]client.JudgedText, 50)
		for i := range items {
			items[i] = client.JudgedText{ID: fmt.Sprint(i), Text: text(i), Author: author}
		}
		return countHeld(must(s.Operator.JudgeMany(s.Ctx, "chess", items)))
	}

	listing := func(i int) string { return fmt.Sprintf("Oak table, %d cm wide, in good condition.", 80+i) }
	assert.Equal(t, "a dealer", upload(client.Writer{ID: "dealer"}, listing), 0)
	flooder := client.Writer{ID: "flooder", CreatedAt: time.Now()}
	assert.Equal(t, "a flood", upload(flooder, func(int) string { return listing(0) }) >= 25, true)

	must(s.Operator.ApplyPreset(s.Ctx, "chess", "forum"))
	assert.Equal(t, "with another preset", c.sendCopies("chess", buyersQuestion, 5), 5)
}
