package domain

import (
	"testing"
	"time"
)

func TestMentionsAreCappedOverAllRevisions(t *testing.T) {
	users := func(from, to byte) *Mentions {
		m := new(Mentions)
		for i := from; i < to; i++ {
			m.List = append(m.List, Mention{User: ID{0, i}})
		}
		return m
	}
	c := Content{Rev: 1}
	c.Mention(users(0, 6), time.Time{})
	c.Publish()
	c.Edit(time.Time{})
	c.Mention(users(4, 30), time.Time{})
	all := c.Mentions.All()
	if len(all) != MaxMentions || all[5].Rev != 1 || all[6] != (Mention{User: ID{0, 6}, Rev: 2}) {
		t.Errorf("after an edit: %v", all)
	}
	c.Edit(time.Time{})
	if c.Mention(nil, time.Time{}); len(c.Mentions.All()) != 6 {
		t.Errorf("the mentions of an unpublished revision remain: %v", c.Mentions.All())
	}
}
