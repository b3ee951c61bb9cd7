package rules_test

import (
	"encoding/base64"
	"fmt"
	"slices"
	"strings"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/fakemodel"
	"ticketing/test/testutil/testserver"
)

// uncertain is a text that only its toxicity score holds.
const uncertain = "You are a stupid idiot"

// A modelFixture has the space game, which stores images and sends all content to a fake model.
type modelFixture struct {
	site  *testserver.Site
	game  *client.Client // of the operator
	fake  *fakemodel.Server
	items int // that the model has answered about
}

func connectModel(s *testserver.Site, format string) *modelFixture {
	model := &modelFixture{site: s, game: s.In("game", s.Operator), fake: fakemodel.Start(s.T)}
	must(s.Operator.CreateSpace(s.Ctx, "game", "Game"))
	must(s.Operator.ChangeSpace(s.Ctx, "game", domain.SpaceChange{ImageUploads: new(true)}))

	settings := client.ModelChange{
		Name:           "vision",
		Enabled:        new(true),
		Format:         &format,
		URL:            &model.fake.URL,
		Spaces:         &[]string{"game"},
		SamplePercent:  new(100),
		TimeoutSeconds: new(domain.MaxModelTimeout),
		MaxWaitSeconds: new(domain.MaxModelWait),
	}
	if format == domain.ModelFormatChat {
		settings.Model = new("eyes")
		settings.Policy = new("No wide pictures.")
	}
	must(s.Operator.CreateModel(s.Ctx, settings))
	return model
}

func (m *modelFixture) change(to client.ModelChange) {
	to.Name = "vision"
	must(m.site.Operator.ChangeModel(m.site.Ctx, to))
}

// send stores an item, and returns the decision that has the model's answer.
func (m *modelFixture) send(text string, images ...client.JudgedImage) domain.Decision {
	id := fmt.Sprint(m.items)
	must(m.site.Operator.Judge(m.site.Ctx, "game", client.JudgedText{
		ID:     id,
		Author: client.Writer{ID: id},
		Text:   text,
		Keep:   true,
		Images: images,
	}))
	return m.awaitAnswer()
}

// awaitAnswer waits for the decision about a new item that has the model's answer.
func (m *modelFixture) awaitAnswer() (d domain.Decision) {
	m.items++
	m.site.Until("the model has answered", func() bool {
		all := must(m.game.DecisionLog(m.site.Ctx, domain.DecisionFilter{Space: "game"}, client.Page{})).Items
		if all = slices.DeleteFunc(all, func(d domain.Decision) bool { return d.Model == nil }); len(all) < m.items {
			return false
		}
		d = all[0]
		return true
	})
	return d
}

// received returns the files that the model has received so far.
func (m *modelFixture) received() (files [][]byte) {
	for _, r := range m.fake.Requests() {
		for _, url := range r.Images {
			files = append(files, fileOf(url))
		}
	}
	return files
}

func fileOf(url string) []byte {
	return must(base64.StdEncoding.DecodeString(strings.TrimPrefix(url, "data:image/jpeg;base64,")))
}
