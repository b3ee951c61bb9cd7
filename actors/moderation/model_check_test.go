package moderation

import (
	"testing"

	"ticketing/domain"
)

func useLocalModel(s *domain.ModelSettings) {
	s.Format = domain.ModelFormatLocal
	s.AllSpaces = true
}

func (w *world) verdictAbout(c domain.JudgeText) domain.Verdict {
	return ok(w.Judge(w.t.Context(), domain.Meta{At: w.at}, []domain.JudgeText{c}))[0]
}

func TestStatelessCheckWithImagesGoesToTheLocalModelIfItHasText(t *testing.T) {
	w := newModelWorld(t, func(s *domain.ModelSettings) {
		useLocalModel(s)
		s.SamplePercent = 100
	})

	for _, tc := range []struct {
		title, text string
		want        bool
	}{{"", "Hello.", true}, {"Hello.", "", true}, {"", "", false}} {
		c := outsideText("1", false)
		c.Text.Title = tc.title
		c.Text.Text = tc.text
		c.Text.Images = &domain.Images{List: []domain.Image{{SHA256: domain.Digest{1}}}}

		if v := w.verdictAbout(c); (v.ModelCheck != nil) != tc.want {
			t.Errorf("title %q and text %q: the model check is %+v", tc.title, tc.text, v.ModelCheck)
		}
	}
}
